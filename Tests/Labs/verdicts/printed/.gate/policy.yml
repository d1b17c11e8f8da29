maxAgeDays: 40
grants: []
emptySectionMustFail: false
checks: {sandbox: {ansible: []}}
