# What the simulated operator does for each [HUMAN] item of the runbook, and how many minutes a person takes for it.
- item: "[HUMAN] Go to the machines, and switch on each one that is dark."
  minutes: 4
  does: bring-back
- item: "[HUMAN] Go to the dead machine, and make sure that it is switched off."
  minutes: 2
