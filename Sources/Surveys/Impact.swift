import Foundation

/// What is known of a case besides its two surveys.
package struct CaseHistory: Codable, Sendable {
    /// The traces of the files just before the fault, and once it was confirmed, on each machine that answered.
    package var beforeFault = LabSurvey()
    package var afterFault = LabSurvey()
    /// The machines whose disks the fault has destroyed.
    package var destroyed: Set<String> = []
    /// The text of the fault's commands and of the section.
    package var commands = ""

    package init() {}
}

/// What the fault and the section have hit, as opposed to what the lab's programs have changed by themselves.
struct Impact {
    private let history: CaseHistory
    private let churn: Churn
    private let first: [String: LabSurvey.Item]
    private let beforeFault: [String: LabSurvey.Item]
    private let afterFault: [String: LabSurvey.Item]
    private let last: [String: LabSurvey.Item]
    /// The labels of the servers whose files were hit.
    private var servers: Set<String> = []

    init(
        of history: CaseHistory, from first: [String: LabSurvey.Item], to last: [String: LabSurvey.Item],
        churn: Churn
    ) {
        (self.history, self.churn, self.first, self.last) = (history, churn, first, last)
        (beforeFault, afterFault) = (history.beforeFault.itemsByID, history.afterFault.itemsByID)
        servers = Set(first.values.filter { $0.isWhole && hasHit($0) }.compactMap(\.server))
    }

    /// Whether an item of the first survey was deleted, replaced or overwritten, or is in something that was.
    func hasHit(_ item: LabSurvey.Item) -> Bool {
        if item.kind == .server {
            // A statement leaves no trace in the files of a busy server.
            let clients = item.about["clients"]?.split(separator: " ") ?? []
            return servers.contains(item.label) || isDestroyed(item)
                || history.commands.split { $0.isWhitespace || "/'\"(;|&".contains($0) }.contains(
                    where: clients.contains)
        }
        guard let origin = origin(of: item) else {
            return (item.server ?? item.parentID).flatMap { first[$0] }.map(hasHit) == true
        }
        guard !wasHitByFault(item), let now = last[item.id]?.trace else { return true }
        if origin.isReplaced(by: now), !churn.replaced.contains(item.id) { return true }
        guard item.isWhole || isWrittenByItself(item) else { return origin.written != now.written }
        return (!item.isWhole && origin.isCutDown(in: now))
            || item.about["path"].map { isNamed($0) && origin.written != now.written } == true
    }

    /// Whether the fault has done that, before the section began.
    func wasHitByFault(_ item: LabSurvey.Item) -> Bool {
        guard !isDestroyed(item) else { return true }
        guard let origin = origin(of: item), hasAnswered(for: item, in: afterFault) else { return false }
        guard let now = afterFault[item.id]?.trace, !origin.isCutDown(in: now) else { return true }
        if origin.isReplaced(by: now), !churn.replaced.contains(item.id) { return true }
        return origin.written != now.written && !isWrittenByItself(item)
    }

    /// Whether it is written in a healthy lab too.
    func isWrittenByItself(_ item: LabSurvey.Item) -> Bool {
        churn.written.contains(item.id) || item.trace?.isOpen == true || hasChangedBeforeFault(item)
    }

    /// Whether the clients, the backup or a preparation have changed it, so that the first survey is out of date.
    func hasChangedBeforeFault(_ item: LabSurvey.Item) -> Bool {
        guard let trace = item.trace, hasAnswered(for: item, in: beforeFault) else { return false }
        guard let later = beforeFault[item.id]?.trace else { return true }
        // A backup that makes a hard link to a file has not changed it.
        return trace.modified == nil ? later.written != trace.written : later.modified != trace.modified
    }

    /// Whether it need not come back: it was gone before the fault.
    ///
    /// Of a destroyed machine, only what belongs to that which ran there must come back. Its identity does not, and
    /// neither does the folder of a service that is masked.
    func excuses(_ item: LabSurvey.Item) -> Bool {
        guard item.isExtra, item.trace != nil else { return false }
        return (hasAnswered(for: item, in: beforeFault) && beforeFault[item.id] == nil)
            || (isDestroyed(item) && item.about["identity"] ?? root(of: item).about["masked"] != nil)
    }

    /// Whether a file's own program may have changed or deleted it, which it did not do while that was learned.
    ///
    /// Programs do not change their configuration, and what they write has a new time.
    func mayBeByProgram(_ item: LabSurvey.Item) -> Bool {
        guard item.isExtra, item.trace != nil, item.kind != .database, !wasHitByFault(item),
            !item.isConfiguration, !isNamed(root(of: item).about["path"] ?? item.name)
        else { return false }
        guard let new = last[item.id] else { return true }
        let began = first[machineID(of: item)]?.about["time"].flatMap { Int($0) } ?? 0
        return new.trace?.modified ?? began >= began && new.facts["owner"] == item.facts["owner"]
    }

    func isDestroyed(_ item: LabSurvey.Item) -> Bool { history.destroyed.contains(machine(of: item)) }

    /// Whether the machine of an item has booted between the two surveys.
    func hasBooted(under item: LabSurvey.Item) -> Bool {
        first[machineID(of: item)]?.about["boot"] != last[machineID(of: item)]?.about["boot"]
    }

    private func isNamed(_ path: String) -> Bool { history.commands.contains(path) }

    private func origin(of item: LabSurvey.Item) -> Trace? { beforeFault[item.id]?.trace ?? item.trace }

    private func root(of item: LabSurvey.Item) -> LabSurvey.Item {
        item.parentID.flatMap { first[$0] } ?? item
    }

    private func machine(of item: LabSurvey.Item) -> String { root(of: item).about["machine"] ?? item.place }

    private func machineID(of item: LabSurvey.Item) -> String {
        LabSurvey.Item(.machine, machine(of: item), in: machine(of: item)).id
    }

    private func hasAnswered(for item: LabSurvey.Item, in traces: [String: LabSurvey.Item]) -> Bool {
        traces[machineID(of: item)] != nil
    }
}
