/// One reading of the services and the data of a running lab (docs/reference/survey.md).
///
/// It contains names, counts and checksums, and never a row's or a file's content.
package struct LabSurvey: Codable, Sendable, Equatable {
    /// Something that the survey has found but could not read, such as a database that refuses the login.
    package struct Unread: Codable, Sendable, Equatable, CustomStringConvertible {
        package var place: String
        package var what: String
        /// The kinds of item that may be missing from the survey because of this failure, such as `[.volume]`.
        ///
        /// An empty list has a special meaning if the failure happened in Vault or Kubernetes: items of any kind may be
        /// missing there.
        package var kinds: [Kind]
        package var reason: String
        /// True if the reader only ran out of time.
        package var isTimeout: Bool?
        /// If a command that dumps a program's data has failed, the paths where that program keeps the data.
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
    /// Describes each service that is still starting.
    package var starting: [String] = []

    /// The marks of forms that its databases have.
    package var marks: [String]?

    /// The containers of Docker, Podman and pods that are meant to keep running.
    var containers: [Container]?
    /// What each running container sees, by its id.
    var views: [String: ContainerView]?
    /// What the accounts, keys and bindings may do.
    var rights: [Right]?
    /// The names of the lab's secrets, by their places; only a search for them fills this.
    package var secretPlaces: [String: Set<String>]?

    package init(items: [Item] = []) { self.items = items }

    /// Joins the surveys of several places, and keeps only the first item with each id.
    package init(joining parts: [LabSurvey]) {
        var seenIDs: Set<String> = []
        items = parts.flatMap(\.items).filter { seenIDs.insert($0.id).inserted }
        unread = parts.flatMap(\.unread)
        starting = parts.flatMap(\.starting)
        marks = parts.flatMap { $0.marks ?? [] }
        rights = parts.flatMap { $0.rights ?? [] }
        secretPlaces = Dictionary(parts.flatMap { $0.secretPlaces ?? [:] }) { $0.union($1) }
        var containerIDs: Set<String> = []
        containers = parts.flatMap { $0.containers ?? [] }.filter { containerIDs.insert($0.id).inserted }
        views = Dictionary(parts.flatMap { $0.views ?? [:] }) { first, _ in first }
        markQuotes()
    }

    /// Whether a machine, a unit, a container or a pod was restarted between this survey and a later one.
    package func hasRestarted(by later: LabSurvey) -> Bool {
        let laterItems = later.itemsByID
        return items.contains { old in
            let hasProcess = old.about["pid"] != nil
            guard hasProcess else { return false }
            let new = laterItems[old.id]
            return old.about["pid"] != new?.about["pid"] || old.about["boot"] != new?.about["boot"]
        }
    }

    package func hasBooted(by later: LabSurvey) -> Bool { machineBootIDs != later.machineBootIDs }

    private var machineBootIDs: Set<String?> { Set(items(.machine).map { $0.about["boot"] }) }

    package func items(_ kind: Kind) -> [Item] { items.filter { $0.kind == kind } }

    /// Adds the data that the survey could not reach to ``unread``.
    ///
    /// For example, an open MongoDB port shows that there is a database, but the survey cannot read MongoDB.
    package mutating func nameWhatNoReaderReached() {
        markUnmountedClaimsAsUnread()
        markServersWithoutReaderAsUnread()
    }

    private mutating func markUnmountedClaimsAsUnread() {
        let volumeNames = Set(items(.volume).map(\.name))
        for (index, claim) in items.enumerated() where claim.kind == .claim {
            let hasVolume = !claim.about.isEmpty
            let isVolumeRead = volumeNames.contains("of claim \(claim.name)")
            guard hasVolume, !isVolumeRead else { continue }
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

    /// Whether a new read failure may be the reason why `item` is missing from this survey.
    ///
    /// A failure is new if `earlier` does not have it.
    func mayLack(_ item: Item, unlike earlier: LabSurvey) -> Bool {
        unread.contains { failure in
            guard mayHide(item, failure: failure) else { return false }
            let hasFailedBefore = earlier.unread.contains { old in
                old.place == failure.place && old.what == failure.what
            }
            return !hasFailedBefore
        }
    }

    private func mayHide(_ item: Item, failure: Unread) -> Bool {
        guard failure.place == item.place else { return false }
        let affectedKinds = failure.kinds
        if !affectedKinds.isEmpty { return affectedKinds.contains(item.kind) }
        // Without a list of affected kinds, a failure in Vault or Kubernetes may hide any item there. On a machine that
        // has answered the survey, such a failure hides no item.
        let hasMachineAnswered = items(.machine).contains { $0.name == failure.place }
        return !hasMachineAnswered
    }
}
