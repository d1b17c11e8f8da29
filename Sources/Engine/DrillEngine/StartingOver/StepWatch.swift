import Surveys

/// Uses surveys to find out whether a step of the runbook changes the lab.
///
/// In the variant "started over", the operator begins the section again after each step, which can be slow. If step 3
/// changes nothing, starting over after step 3 tests the same as starting over after step 2. So it can be left out.
actor StepWatch {
    /// The minimum length of a section, in steps, for which the drill checks whether each step changes the lab.
    static let fewestSteps = 5
    private static let slowPassSeconds = 20.0

    /// Takes a survey of the lab.
    ///
    /// This closure returns nil until ``learn(since:read:)`` sets it. Until then, every step is assumed to change the
    /// lab.
    private var read: @Sendable () async -> LabSurvey? = { nil }
    /// The changes that the ledger's clients cause, such as a new file in a store's folder.
    private var changesByClients: Set<String> = []
    /// What the case's first survey could not read, such as a volume.
    private var unread: [LabSurvey.Unread] = []
    /// The survey from before the current step; nil if none was taken.
    private var previousSurvey: LabSurvey?

    /// Learns which changes the ledger's clients cause, by comparing a new survey of the healthy lab with `first`.
    ///
    /// - Parameters:
    ///   - first: The survey from before the clients began to write.
    ///   - read: Takes a new survey, or returns nil if that fails.
    func learn(since first: LabSurvey, read: @escaping @Sendable () async -> LabSurvey?) async {
        let second = await read() ?? first
        // If a client has added a file, it may write to that file again later. So those files count as changed too.
        let added = Set(Self.byName(second).keys).subtracting(Self.byName(first).keys)
        changesByClients = Self.changes(from: first, to: second).union(added)
        self.read = read
        unread = first.unread
    }

    /// Takes the survey that ``seesNoChange()`` needs, but only if repeating the earlier steps was slow.
    func surveyIfSlow(secondsOfRepeating: Double) async {
        // If repeating the steps is quick, a survey could cost more time than it saves.
        previousSurvey = secondsOfRepeating > Self.slowPassSeconds ? await read() : nil
    }

    /// Takes a new survey, and returns whether the lab is unchanged since the previous one.
    ///
    /// Changes by the ledger's clients are ignored. If either survey is missing, the answer is false.
    func seesNoChange() async -> Bool {
        // A change could hide in data that a survey failed to read.
        guard let before = previousSurvey.take(), before.unread == unread, let after = await read() else {
            return false
        }
        previousSurvey = after
        return after.unread == unread && Self.changes(from: before, to: after).isSubset(of: changesByClients)
    }

    /// Groups the items of a survey by a name that includes their machine and their parent, such as a database.
    private static func byName(_ survey: LabSurvey) -> [String: [LabSurvey.Item]] {
        Dictionary(grouping: survey.items) { "\($0.label) in \($0.within)" }
    }

    private static func changes(from before: LabSurvey, to after: LabSurvey) -> Set<String> {
        let old = byName(before)
        let new = byName(after)
        var changes: Set<String> = []
        for (name, items) in new where old[name] == nil {
            // The text omits the item's own name, so that all new files in one folder count as the same change.
            for item in items { changes.insert("new \(item.kind) in \(item.place): \(item.within)") }
        }
        for (name, items) in old where new[name] != items {
            let wasRemoved = new[name] == nil
            changes.insert(wasRemoved ? "no \(name)" : name)
        }
        return changes
    }
}
