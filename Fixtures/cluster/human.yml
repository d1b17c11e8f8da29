# What the simulated operator does for each [HUMAN] item of the runbook, and how many minutes a person takes for it.
# docs/reference/runbooks.md explains the keys.
- item: "[HUMAN] Go to the machines: switch on each one that is dark, and plug in each network cable that is out."
  minutes: 4
  does: bring-back
- item: "[HUMAN] Put a new disk with the image into the machine, and switch it on."
  minutes: 15
  does: replace
