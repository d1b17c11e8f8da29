/// One reading of a running lab: what runs in it, and what data it has (docs/survey.md).
///
/// It contains names, counts and checksums, and never a row's or a file's content.
package struct LabSurvey: Codable, Sendable, Equatable {
    /// Something that a reader has found and could not read.
    package struct Unread: Codable, Sendable, Equatable, CustomStringConvertible {
        package var place: String
        package var what: String
        /// The kinds of item that may be missing in that place because of it; in a place that is no machine, all if empty.
        package var kinds: [Kind]
        package var reason: String
        /// True if the reader only ran out of time.
        package var isTimeout: Bool?
        /// For a program whose dump has failed, the folders and files that it would have answered for.
        var paths: [String]?

        package init(place: String, what: String, kinds: [Kind], reason: String) {
            self.place = place
            self.what = what
            self.kinds = kinds
            self.reason = reason
        }

        package static func timeout(of what: String, in place: String) -> Self {
            var late = Unread(place: place, what: what, kinds: [], reason: "it gave no answer in time")
            late.isTimeout = true
            return late
        }

        package var description: String { "\(place): \(what) (\(reason))" }
    }

    package var items: [Item]
    package var unread: [Unread] = []
    /// What is still starting, in words, so that a later reading may find more.
    package var starting: [String] = []

    package init(items: [Item] = []) { self.items = items }

    /// Joins the readings of several places, which may have seen the same item.
    package init(joining parts: [LabSurvey]) {
        var seen: Set<String> = []
        items = parts.flatMap(\.items).filter { seen.insert($0.id).inserted }
        unread = parts.flatMap(\.unread)
        starting = parts.flatMap(\.starting)
    }

    /// Whether a machine, a unit, a container or a pod was started again by the time of a later survey.
    package func hasRestarted(by later: LabSurvey) -> Bool {
        let now = later.itemsByID
        return items.contains { old in
            old.about["pid"] != nil && ["pid", "boot"].contains { old.about[$0] != now[old.id]?.about[$0] }
        }
    }

    /// Whether a machine has booted by the time of a later survey.
    package func hasBooted(by later: LabSurvey) -> Bool {
        Set(items(.machine).map { $0.about["boot"] }) != Set(later.items(.machine).map { $0.about["boot"] })
    }

    /// Its items of one kind.
    package func items(_ kind: Kind) -> [Item] { items.filter { $0.kind == kind } }

    /// Adds to ``unread`` the data of which it shows only a sign, such as the port of a server without a reader.
    package mutating func nameWhatNoReaderReached() {
        let volumes = Set(items(.volume).map(\.name))
        for (index, claim) in items.enumerated()
        where claim.kind == .claim && !claim.about.isEmpty && !volumes.contains("of claim \(claim.name)") {
            let reason = "no machine has it mounted"
            items[index].doubt = reason
            unread.append(
                Unread(place: claim.place, what: "claim \(claim.name)", kinds: [.volume], reason: reason))
        }
        var reasons = ["mongod": "the survey has no reader for it"]
        if !items(.server).contains(where: { $0.place == "vault" }) {
            for program in ["vault", "bao"] { reasons[program] = "`operator.env` has no VAULT_ADDR" }
        }
        for port in items(.port) {
            guard let program = port.about["program"], let reason = reasons[program] else { continue }
            unread.append(
                Unread(place: port.place, what: "the data of \(program)", kinds: [], reason: reason))
        }
    }

    var itemsByID: [String: Item] { Dictionary(items.map { ($0.id, $0) }) { first, _ in first } }
}
