# What the simulated operator does for each [HUMAN] item of the runbook; he does nothing else. `item` is the item's text
# without Markdown's marks, and `minutes` is how long a person takes for it, which counts towards the recovery time.
# `does` is his manual work: bring-back switches on dark machines, plugs in loose network cables and power-cycles hanging
# machines; power-cycle does so with machines whose disk light stays on; replace puts new machines in place of dark ones;
# fetch-disk and take-disk-back carry the off-site disk to the laptop and back; tell-box gives the off-site box the host keys
# that the laptop knows. Secrets are named here, never written out.
- item: "[HUMAN] Unseal each sealed node: three holders type three different shares."
  minutes: 3
  answers:
    - prompt: "Unseal Key (will be hidden):"
      type: [share-1, share-2, share-3]
- item: "[HUMAN] Unseal each node that joined anew: three holders type three different shares."
  minutes: 3
  answers:
    - prompt: "Unseal Key (will be hidden):"
      type: [share-1, share-2, share-3]
- item: "[HUMAN] Go to the machines that are down: switch on each one whose light is off, put in each network cable that is out, and switch off and on again each one that has light and cable and answers nobody all the same."
  minutes: 4
  does: bring-back
- item: "[HUMAN] Go to the machines that step 1 calls slow or stuck: switch off each one whose disk's light stays on, count to ten, and switch it on again."
  minutes: 4
  does: power-cycle
- item: "[HUMAN] Log in with your own token."
  minutes: 0.5
  answers:
    - prompt: "Vault token:"
      type: [operator-token]
- item: "[HUMAN] Put a new machine in the place of the lost one: the lab's image on a blank disk, your key in it. Note the host key that its screen shows in place of the old one's."
  minutes: 15
  does: replace
- item: "[HUMAN] If it was pi3, tell the off-site box the new host key: put this laptop's /safe/known_hosts in place of the box's known_hosts. Until then it copies nothing but Vault."
  minutes: 5
  does: tell-box
- item: "[HUMAN] Put new machines in the place of the lost ones: the lab's image on blank disks, your key in them. Note the host keys that their screens show in place of the old ones'."
  minutes: 25
  does: replace
- item: "[HUMAN] Take the disk out of the off-site box and plug it into your laptop. It stays out of its box until the lab is whole: a copy of a lab that is being rebuilt is worth nothing."
  minutes: 20
  does: fetch-disk
- item: "[HUMAN] Take the disk back to the off-site box, and tell the box the machines' new host keys."
  minutes: 10
  does: take-disk-back
