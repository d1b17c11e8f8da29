# This one is applied in the root repository, although its edit is in that of the app.
charts-selector: {lab: charts, change: selector, from: fleet, result: failed, begins: ["spec.selector", "field is immutable"]}
charts-non-root: {lab: charts, change: non-root, result: failed, begins: ["go.acme.test/api/ answers 500"]}
