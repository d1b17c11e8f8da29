import Runbooks

/// Which change classes a change touches, and which problems no evidence can make up for.
struct Classification: Sendable, Equatable {
    /// Why a class is touched.
    struct Touch: Sendable, Hashable {
        let changeClass: ChangeClass
        let path: String
        let why: String
    }

    /// Every touch, in the order of the files and rules.
    private(set) var touches: [Touch] = []
    /// What cannot be judged at all, each with its path.
    private(set) var problems: [String] = []
    /// The paths that need a person's decision, in the order of the files.
    private(set) var toDecide: [String] = []

    /// The classes that are touched.
    var classes: Set<ChangeClass> { Set(touches.map(\.changeClass)) }

    /// The profiles that each changed file belongs to; none for a shared file.
    private var owners: [String: Set<String>] = [:]

    /// The profiles whose own files touch a class; only their own labs can show the effect.
    func profiles(touching changeClass: ChangeClass) -> Set<String> {
        Set(touches.filter { $0.changeClass == changeClass }.flatMap { owners[$0.path] ?? [] })
    }

    /// Whether a file that belongs to no one profile touches a class.
    func sharedFileTouches(_ changeClass: ChangeClass) -> Bool {
        touches.contains { $0.changeClass == changeClass && owners[$0.path, default: []].isEmpty }
    }

    init(of change: Change, by configuration: GateConfiguration) {
        // Compiled once for all files.
        let rules = configuration.rules.rules.map { (rule: $0, expression: $0.expression) }
        for file in change.files where !configuration.map.isWrittenByDrills(file) {
            owners[file.path] = configuration.owners(of: file.path)
            classify(file, by: rules, of: configuration)
        }
    }

    private mutating func classify(
        _ file: ChangedFile, by rules: [(rule: Rules.Rule, expression: Regex<AnyRegexOutput>?)],
        of configuration: GateConfiguration
    ) {
        let path = file.path
        if let problem = PathProblem.of(path) {
            problems.append("\(path.debugDescription) \(problem)")
            return
        }
        let about = rules.filter { $0.rule.isAbout(path) }
        let matching = about.filter {
            $0.rule.content == nil || file.contains($0.expression, anywhere: $0.rule.readsWholeFile)
        }.map(\.rule)
        for rule in matching {
            for changeClass in rule.classes { touch(changeClass, path, rule.why) }
        }
        let byPath = matching.filter { $0.content == nil }
        if !byPath.isEmpty, byPath.allSatisfy(\.classes.isEmpty), configuration.bindsVerdicts(to: path) {
            // Nothing says whether the plays or the runbook read it.
            for changeClass in [ChangeClass.ansible, .recovery] {
                touch(changeClass, path, "verdicts are bound to it, so it is not harmless")
            }
        }
        if matching.contains(where: \.needsDecision) || configuration.judgesChanges(path),
            !toDecide.contains(path)
        {
            toDecide.append(path)
        }
        if let problem = file.modeProblem {
            problems.append("\(path) \(problem)")
        } else if matching.isEmpty {
            problems.append("no rule of \(GateConfiguration.rulesFile) matches \(path)")
        }
        if !file.isDeleted, file.isUnseen, about.contains(where: { $0.rule.content != nil }) {
            problems.append("the diff does not show the contents of \(path), so it may be of any class")
            for changeClass in ChangeClass.allCases { touch(changeClass, path, "cannot be seen") }
        }
    }

    private mutating func touch(_ changeClass: ChangeClass, _ path: String, _ why: String) {
        let touch = Touch(changeClass: changeClass, path: path, why: why)
        if !touches.contains(touch) { touches.append(touch) }
    }
}

extension ChangedFile {
    /// Whether an expression matches one of the changed lines, or with `anywhere` any line.
    fileprivate func contains(_ expression: Regex<AnyRegexOutput>?, anywhere: Bool) -> Bool {
        guard let expression else { return false }
        return (removed + added + (anywhere ? unchanged : [])).contains { $0.contains(expression) }
    }
}

extension RecoveryMap {
    /// Whether a change to this map is only in the columns that `drillctl map update` writes.
    func isWrittenByDrills(_ file: ChangedFile) -> Bool {
        guard file.path == GateConfiguration.mapFile, !file.isNew, !file.isDeleted, !file.isUnseen,
            file.oldMode == file.newMode, !file.added.isEmpty,
            // The line numbers must agree, because a row that is moved out of its table is no longer a row.
            file.removedAt == file.addedAt
        else { return false }
        return zip(file.removed, file.added).allSatisfy(differOnlyInWrittenColumns)
    }
}

extension Set<ChangeClass> {
    /// The classes in the order of their declaration.
    func sorted() -> [ChangeClass] { ChangeClass.allCases.filter(contains) }
}
