/// One reading of the services and the data of a running lab (docs/survey.md).
///
/// It contains names, counts and checksums, and never a row's or a file's content.
package struct LabSurvey: Codable, Sendable, Equatable {
    /// Something that a reader has found and could not read.
    package struct Unread: Codable, Sendable, Equatable, CustomStringConvertible {
        package var place: String
        package var what: String
        /// The kinds of item that may be missing in that place because of this failure.
        ///
        /// An empty list means no kind on a machine, and all kinds in another place, such as `vault`.
        package var kinds: [Kind]
        package var reason: String
        /// True if the reader only ran out of time.
        package var isTimeout: Bool?
        /// For a program whose dump has failed, the folders and files whose data the dump should have checked.
        var paths: [String]?

        package init(place: String, what: String, kinds: [Kind], reason: String) {
            self.place = place
            self.what = what
            self.kinds = kinds
            self.reason = reason
        }

        package static func timeout(of what: String, in place: String) -> Self {
            var failure = Unread(place: place, what: what, kinds: [], reason: "it gave no answer in time")
            failure.isTimeout = true
            return failure
        }

        package var description: String { "\(place): \(what) (\(reason))" }
    }

    package var items: [Item]
    package var unread: [Unread] = []
    /// Descriptions of the services that are still starting, so that a later survey may find more items.
    package var starting: [String] = []

    package init(items: [Item] = []) { self.items = items }

    /// Joins the surveys of several places, and keeps only the first item with each id.
    package init(joining parts: [LabSurvey]) {
        var seenIDs: Set<String> = []
        items = parts.flatMap(\.items).filter { seenIDs.insert($0.id).inserted }
        unread = parts.flatMap(\.unread)
        starting = parts.flatMap(\.starting)
    }

    /// Whether a machine, a unit, a container or a pod was restarted between this survey and a later one.
    package func hasRestarted(by later: LabSurvey) -> Bool {
        let laterItems = later.itemsByID
        return items.contains { old in
            guard old.about["pid"] != nil else { return false }
            let new = laterItems[old.id]
            return old.about["pid"] != new?.about["pid"] || old.about["boot"] != new?.about["boot"]
        }
    }

    /// Whether a machine has booted between this survey and a later one.
    package func hasBooted(by later: LabSurvey) -> Bool { machineBootIDs != later.machineBootIDs }

    private var machineBootIDs: Set<String?> { Set(items(.machine).map { $0.about["boot"] }) }

    /// Returns the items of one kind.
    package func items(_ kind: Kind) -> [Item] { items.filter { $0.kind == kind } }

    /// Adds an entry to ``unread`` for data that the lab evidently has, but that no reader has read.
    ///
    /// A reader is the code that reads one kind of program, such as PostgreSQL. For example, MongoDB has no reader. If
    /// it has an open port, then the lab has a database that was not read.
    package mutating func nameWhatNoReaderReached() {
        markUnmountedClaimsAsUnread()
        markServersWithoutReaderAsUnread()
    }

    private mutating func markUnmountedClaimsAsUnread() {
        let volumeNames = Set(items(.volume).map(\.name))
        for (index, claim) in items.enumerated() where claim.kind == .claim {
            guard !claim.about.isEmpty, !volumeNames.contains("of claim \(claim.name)") else { continue }
            let reason = "no machine has it mounted"
            items[index].doubt = reason
            unread.append(
                Unread(place: claim.place, what: "claim \(claim.name)", kinds: [.volume], reason: reason))
        }
    }

    private mutating func markServersWithoutReaderAsUnread() {
        var reasonsByProgram = ["mongod": "the survey has no reader for it"]
        let isVaultRead = items(.server).contains { $0.place == "vault" }
        if !isVaultRead {
            for program in ["vault", "bao"] { reasonsByProgram[program] = "`operator.env` has no VAULT_ADDR" }
        }
        for port in items(.port) {
            guard let program = port.about["program"], let reason = reasonsByProgram[program] else {
                continue
            }
            unread.append(
                Unread(place: port.place, what: "the data of \(program)", kinds: [], reason: reason))
        }
    }

    /// The items by their ids; if two items have the same id, the first is kept.
    var itemsByID: [String: Item] {
        Dictionary(items.map { ($0.id, $0) }, uniquingKeysWith: { first, _ in first })
    }

    /// Whether this survey may lack an item only because the item could not be read.
    ///
    /// A failure to read does not count if the earlier survey had the same failure.
    func mayLack(_ item: Item, unlike earlier: LabSurvey) -> Bool {
        unread.contains { failure in
            guard mayHide(item, failure: failure) else { return false }
            let hasFailedBefore = earlier.unread.contains { old in
                old.place == failure.place && old.what == failure.what
            }
            return !hasFailedBefore
        }
    }

    /// Whether a reader's failure concerns the place and the kind of an item.
    private func mayHide(_ item: Item, failure: Unread) -> Bool {
        guard failure.place == item.place else { return false }
        guard failure.kinds.isEmpty else { return failure.kinds.contains(item.kind) }
        // A failure that lists no kinds hides no item on a machine. In another place, such as `vault`, it hides all items.
        let isOnMachine = items(.machine).contains { $0.name == failure.place }
        return !isOnMachine
    }
}
