package import Evidence
package import Foundation

/// How long each phase of one case took, read from its journal.
package struct DrillPhases: Sendable, Equatable {
    /// Seconds until the fault was injected: by then the lab is healthy, every client has an acknowledged write, and
    /// the fault is prepared.
    package let steady: Double
    /// Seconds from the injection until the fault was confirmed.
    package let confirm: Double
    /// Seconds of the section's steps.
    package let section: Double
    /// Seconds from the last step until everything was whole again.
    package let settle: Double
    /// Seconds until every write was read back.
    package let ledger: Double
    /// Seconds until the verdict: the second survey, a quiet run, the next backup and the restart.
    package let afterwards: Double
    /// Seconds of the fault and of the steps themselves, without what the drill reads between the two.
    package let played: Double

    /// All phases together, without the restore before them.
    package var total: Double { steady + confirm + section + settle + ledger + afterwards }

    /// Reads the journal of a case; nil if the case ended before its writes were read back.
    ///
    /// - Throws: `EvidenceError` if the journal cannot be read.
    package init?(journal: URL) throws {
        var moments: [JournalEntry.Kind: Double] = [:]
        for event in try Journal.read(journal).events {
            // A second recovery, as on a bad night, is part of what comes afterwards.
            if moments[.ledger] != nil, event.entry.kind != .verdict { continue }
            // A fault that strikes again belongs to the recovery from the first one.
            if [.inject, .confirmed, .stepStarted].contains(event.entry.kind),
                moments[event.entry.kind] != nil
            {
                continue
            }
            moments[event.entry.kind] = event.at
        }
        guard let injected = moments[.inject], let confirmed = moments[.confirmed],
            let stepped = moments[.stepFinished], let whole = moments[.whole], let read = moments[.ledger]
        else { return nil }
        steady = injected
        confirm = confirmed - injected
        section = stepped - confirmed
        played = confirm + stepped - moments[.stepStarted, default: confirmed]
        settle = whole - stepped
        ledger = read - whole
        afterwards = moments[.verdict, default: read] - read
    }

    /// The newest phases of each case whose writes were read back, by drill and by the case's folder.
    ///
    /// - Throws: `EvidenceError` if a journal cannot be read.
    package static func newest(in store: EvidenceStore) throws -> [String: [String: DrillPhases]] {
        var newest: [String: [String: DrillPhases]] = [:]
        for run in try store.runs() {
            let files = FileManager.default.enumerator(
                at: try store.runFolder(run), includingPropertiesForKeys: nil)
            while let file = files?.nextObject() as? URL {
                guard file.lastPathComponent == CaseFiles.journal, let phases = try DrillPhases(journal: file)
                else { continue }
                let one = file.deletingLastPathComponent()
                let drill = one.deletingLastPathComponent().lastPathComponent
                newest[drill, default: [:]][one.lastPathComponent] = phases
            }
        }
        return newest
    }
}
