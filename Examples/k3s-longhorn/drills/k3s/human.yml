# What the simulated operator does for each [HUMAN] item of the runbook, and how many minutes a person takes for it.
- item: "[HUMAN] Go to the machines, and switch on each one that is dark."
  minutes: 4
  does: bring-back
- item: "[HUMAN] Put a new disk with Debian and your SSH key into pi1, switch it on, and accept its new host key."
  minutes: 20
  does: replace
