import Basics
import Evidence
import Runbooks

/// The result of matching a change against the rules.
struct Classification: Sendable {
    /// A change class that a file touches, with the reason.
    struct Touch: Sendable, Hashable {
        let changeClass: ChangeClass
        let path: String
        let why: String
    }

    private typealias CompiledRule = (rule: Rules.Rule, search: ContentSearch?)

    /// The classes that each file touches, in the order of the files and rules.
    private(set) var touches: [Touch] = []
    /// One message for each file that the gate cannot judge, and therefore refuses even with evidence.
    private(set) var problems: [String] = []
    /// The paths that need a person's approval, in the order of the files.
    private(set) var pathsToApprove: [String] = []
    /// Those of ``pathsToApprove`` that are there because the rules cannot search them.
    private(set) var unsearchablePaths: [String] = []
    /// For each changed path, the profiles that own it; empty for a file that all profiles share.
    private var owners: [String: Set<String>] = [:]
    /// The lines in `rules.yml` of the rules whose search has exceeded its limit.
    private var stoppedRules: Set<Int> = []

    /// An edit that `drillctl map update` has written needs no drill, so it is ignored.
    init(of change: ChangeDiff, by configuration: GateConfiguration) {
        self.init(of: change, by: configuration.rules.rules, of: configuration)
    }

    /// Finds only ``pathsToApprove``, which few of the rules need to be searched for.
    static func pathsToApprove(in change: ChangeDiff, by configuration: GateConfiguration) -> [String] {
        let rules = configuration.rules.rules.filter(\.needsApproval)
        return Classification(of: change, by: rules, of: configuration).pathsToApprove
    }

    private init(of change: ChangeDiff, by rules: [Rules.Rule], of configuration: GateConfiguration) {
        // The expressions are compiled here, so that they are not compiled again for each file.
        let compiled = rules.map { (rule: $0, search: $0.content.flatMap(ContentSearch.init)) }
        for file in change.files where !configuration.map.isWrittenByDrills(file) {
            owners[file.path] = configuration.owners(of: file.path)
            classify(file, by: compiled, of: configuration)
        }
        touches = touches.distinct
        pathsToApprove = pathsToApprove.distinct
    }

    var classes: Set<ChangeClass> { Set(touches.map(\.changeClass)) }

    /// Returns the profiles to which the changed files of this class belong.
    ///
    /// Only the labs of these profiles use those files, so only they can test the change.
    func profiles(touching changeClass: ChangeClass) -> Set<String> {
        let paths = touches.filter { $0.changeClass == changeClass }.map(\.path)
        return Set(paths.flatMap { owners[$0] ?? [] })
    }

    /// Whether a changed file of this class is shared by all profiles.
    func sharedFileTouches(_ changeClass: ChangeClass) -> Bool {
        touches.contains { $0.changeClass == changeClass && owners[$0.path, default: []].isEmpty }
    }

    private mutating func classify(
        _ file: ChangedFile, by rules: [CompiledRule], of configuration: GateConfiguration
    ) {
        let path = file.path
        if let problem = PathProblem.of(path) {
            problems.append("\(path.debugDescription) \(problem)")
            return
        }
        let rulesForPath = rules.filter { $0.rule.matches(path: path) }
        let matchingRules = rulesForPath.filter { matches($0, contentOf: file) }.map(\.rule)
        addClasses(of: path, from: matchingRules, under: configuration)

        let needsApproval =
            matchingRules.contains(where: \.needsApproval) || configuration.judgesChanges(path)
        if needsApproval { pathsToApprove.append(path) }

        if let problem = file.modeProblem {
            problems.append("\(path) \(problem)")
        } else if matchingRules.isEmpty {
            problems.append("no rule of \(GateConfiguration.rulesFile) matches \(path)")
        }
        handleIfUnsearchable(file, under: configuration)
    }

    /// A rule that calls a file harmless is overruled if a verdict depends on the file.
    private mutating func addClasses(
        of path: String, from matchingRules: [Rules.Rule], under configuration: GateConfiguration
    ) {
        for rule in matchingRules { addTouches(of: rule.classes, path: path, why: rule.why) }
        guard Self.declareHarmless(matchingRules), configuration.bindsVerdicts(to: path) else { return }
        if let classes = configuration.classesAsSourceOfImage(of: path) {
            addTouches(of: classes, path: path, why: "the build of an image gets it")
        } else {
            // A playbook might read this file, and so might the runbook.
            addTouches(
                of: [.ansible, .recovery], path: path, why: "verdicts are bound to it, so it is not harmless")
        }
    }

    /// A binary file or a file in Git LFS cannot be searched, so its class is unknown and it gets all classes.
    ///
    /// An app has such files, for example its logo. There, a person decides whether the classes of the path are enough.
    private mutating func handleIfUnsearchable(_ file: ChangedFile, under configuration: GateConfiguration) {
        guard file.isContentHidden, !file.isDeleted,
            configuration.rules.rules.contains(where: { $0.content != nil && $0.matches(path: file.path) })
        else { return }
        if configuration.clone != nil || configuration.classesAsSourceOfImage(of: file.path) != nil {
            pathsToApprove.append(file.path)
            unsearchablePaths.append(file.path)
            return
        }
        problems.append(
            "the diff does not show the contents of \(file.path), so it may be of any class; the gate cannot search a "
                + "file that is binary, in LFS, or larger than \(LabFiles.largestTextInMegabytes) MB")
        addTouches(of: ChangeClass.allCases, path: file.path, why: "cannot be seen")
    }

    /// A rule whose search was stopped counts as matching, and the change is refused.
    ///
    /// It is no error, because the change that corrects the rule must still get the digest for its approval.
    private mutating func matches(_ compiled: CompiledRule, contentOf file: ChangedFile) -> Bool {
        let rule = compiled.rule
        guard let search = compiled.search, !stoppedRules.contains(rule.line) else { return true }
        var parts = [(file.removed, file.removedAt), (file.added, file.addedAt)]
        if rule.readsWholeFile { parts.append((file.unchanged, file.unchangedAt)) }
        for (lines, numbers) in parts {
            let result = search.search(lines, numbered: numbers)
            if case .exceeded(let line) = result {
                stoppedRules.insert(rule.line)
                problems.append(
                    "\(GateConfiguration.rulesFile):\(rule.line): this rule's `content` has exceeded its limit at "
                        + "\(file.path):\(line) (\(ContentSearch.limit)); simplify it, and avoid a repetition inside "
                        + "another, such as `(a+)+`")
            }
            if result != .notFound { return true }
        }
        return false
    }

    private static func declareHarmless(_ rules: [Rules.Rule]) -> Bool {
        let pathRules = rules.filter { $0.content == nil }
        return !pathRules.isEmpty && pathRules.allSatisfy(\.isHarmless)
    }

    private mutating func addTouches(of classes: [ChangeClass], path: String, why: String) {
        touches += classes.map { Touch(changeClass: $0, path: path, why: why) }
    }
}

extension RecoveryMap {
    /// Whether the file is `RECOVERY_MAP.md`, and has changed only in the columns that `drillctl map update` writes.
    func isWrittenByDrills(_ file: ChangedFile) -> Bool {
        guard file.path == GateConfiguration.mapFile else { return false }
        let keepsFileAndMode = !file.isNew && !file.isDeleted && file.oldMode == file.newMode
        let showsNewLines = !file.isContentHidden && !file.added.isEmpty
        // Each new line must replace an old line at the same position. Otherwise a change could disable a row of the
        // map unnoticed, by moving it out of the table.
        let keepsLineNumbers = file.removedAt == file.addedAt
        guard keepsFileAndMode, showsNewLines, keepsLineNumbers else { return false }
        return zip(file.removed, file.added).allSatisfy(differOnlyInWrittenColumns)
    }
}

extension Set<ChangeClass> {
    /// The classes in the order of their declaration.
    func sorted() -> [ChangeClass] { ChangeClass.allCases.filter(contains) }
}
