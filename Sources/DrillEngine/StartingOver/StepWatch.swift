import Surveys

/// Sees whether a step changes the lab; if it does not, a break after it is the same as the break before it.
actor StepWatch {
    /// A shorter section gets all its breaks, however slow it is.
    static let fewestSteps = 5
    /// A break that repeats fewer seconds of work is cheaper than the surveys that might save it.
    private static let slowPass = 20.0

    /// Until it has learned the usual changes, it reads nothing, and so each step may have changed the lab.
    private var read: @Sendable () async -> LabSurvey? = { nil }
    /// What changes while clients write, without any step; they may go on writing to what they have added.
    private var usual: Set<String> = []
    private var unread: [LabSurvey.Unread] = []
    private var last: LabSurvey?

    /// Reads a healthy lab whose clients have written since its first survey.
    func learn(since first: LabSurvey, read: @escaping @Sendable () async -> LabSurvey?) async {
        let second = await read() ?? first
        let added = Set(Self.byName(second).keys).subtracting(Self.byName(first).keys)
        usual = Self.changes(from: first, to: second).union(added)
        self.read = read
        unread = first.unread
    }

    /// Surveys the lab before a step, but only if a break after it would repeat enough `seconds` of work to be worth it.
    func begin(ifWorth seconds: Double) async {
        last = seconds > Self.slowPass ? await read() : nil
    }

    /// Whether the lab is as it was last read; what could not be read may have changed.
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

    /// Names the differences; a new item is named by its container, because the clients add other items each time.
    private static func changes(from before: LabSurvey, to after: LabSurvey) -> Set<String> {
        let old = byName(before)
        let new = byName(after)
        let added = new.filter { old[$0.key] == nil }.flatMap(\.value).map { item in
            "new \(item.kind) in \(item.place): \(item.within)"
        }
        let changed = old.keys.filter { name in old[name] != new[name] }
        let changedOrRemoved = changed.map { name in new[name] == nil ? "no \(name)" : name }
        return Set(added + changedOrRemoved)
    }
}
