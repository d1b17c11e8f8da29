import Surveys

/// Uses surveys to find out whether a step of the runbook changes the lab.
///
/// If a step changes nothing, starting over after it tests the same as starting over before it. So the variant
/// "started over" can leave out that repetition, and save time.
actor StepWatch {
    /// In a section with fewer steps than this, the operator starts over after every step, even if that is slow.
    static let fewestSteps = 5
    /// If repeating the finished steps takes at most this many seconds, it is cheaper than taking surveys.
    private static let slowPass = 20.0

    /// Takes a survey of the lab.
    ///
    /// It returns nil until ``learn(since:read:)`` is called. Until then, every step is assumed to change the
    /// lab.
    private var read: @Sendable () async -> LabSurvey? = { nil }
    /// The names of the changes that the clients cause by themselves, without any step.
    private var usual: Set<String> = []
    /// The parts of the lab that even the first survey could not read.
    private var unread: [LabSurvey.Unread] = []
    /// The survey from before the current step; nil if none was taken.
    private var last: LabSurvey?

    /// Surveys the healthy lab again, and records the changes since the first survey as caused by the clients.
    func learn(since first: LabSurvey, read: @escaping @Sendable () async -> LabSurvey?) async {
        let second = await read() ?? first
        // The clients may go on writing to the items that they have added.
        let added = Set(Self.byName(second).keys).subtracting(Self.byName(first).keys)
        usual = Self.changes(from: first, to: second).union(added)
        self.read = read
        unread = first.unread
    }

    /// Surveys the lab before a step, but only if the survey can save time.
    ///
    /// - Parameter seconds: The time that it takes to repeat the finished steps.
    func begin(ifWorth seconds: Double) async {
        last = seconds > Self.slowPass ? await read() : nil
    }

    /// Surveys the lab again, and returns whether only the clients have changed it since the last survey.
    ///
    /// The answer is false if a survey failed or could not read the same parts as the first one.
    func seesNoChange() async -> Bool {
        guard let before = last.take(), before.unread == unread, let after = await read() else {
            return false
        }
        last = after
        return after.unread == unread && Self.changes(from: before, to: after).isSubset(of: usual)
    }

    private static func byName(_ survey: LabSurvey) -> [String: [LabSurvey.Item]] {
        Dictionary(grouping: survey.items) { "\($0.label) in \($0.within)" }
    }

    /// Returns a name for each item that was added, changed or removed between two surveys.
    ///
    /// An added item is named after its container, such as its folder, because the clients add different items
    /// each time.
    private static func changes(from before: LabSurvey, to after: LabSurvey) -> Set<String> {
        let old = byName(before)
        let new = byName(after)
        var changes: Set<String> = []
        for (name, items) in new where old[name] == nil {
            for item in items { changes.insert("new \(item.kind) in \(item.place): \(item.within)") }
        }
        for (name, items) in old where new[name] != items {
            let wasRemoved = new[name] == nil
            changes.insert(wasRemoved ? "no \(name)" : name)
        }
        return changes
    }
}
