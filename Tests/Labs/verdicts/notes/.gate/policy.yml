maxAgeDays: 40
grants: []
