public import Evidence
import Foundation
public import Machines
import Runbooks

/// Everything a drill needs from this host: the profile, the caches, and sandboxes made of them.
public struct Workshop: Sendable {
    /// The checkout that the drills run from.
    public let checkout: Checkout
    /// The profile's folder.
    public let folder: ProfileFolder
    /// Where image, provisioned disks and checkpoints are kept.
    public let cache: Cache
    /// Where sandboxes live while they run.
    public let runs: RunFolders
    /// Turns the profile into a checkpoint and restores it.
    public let builder: CheckpointBuilder

    /// Finds the checkout, the profile and the tools on this host; nothing is built or started yet.
    ///
    /// - Throws: ``DrillError`` if one of them is missing.
    public init(
        profile name: String = ProfileFolder.chosen,
        say: @escaping @Sendable (String) -> Void = Workshop.announce
    ) throws {
        checkout = try Checkout()
        folder = try ProfileFolder(name: name, checkout: checkout.path)
        cache = try Cache.standard()
        runs = try RunFolders.open()
        builder = CheckpointBuilder(
            profile: ServicesProfile(folder: folder), cache: cache, runs: runs,
            tools: try checkout.tools(in: cache),
            programs: LedgerProgram.built,
            progress: BringUp(timings: cache.timings, say: say))
    }

    /// Writes a line, marked with `drill:`, to the file that DRILL_PROGRESS names, or else to standard error.
    ///
    /// If its output is not a terminal, `swift test` holds back what tests print until they end, so `Scripts/drill.sh`
    /// shows that file.
    public static func announce(_ line: String) {
        let named = ProcessInfo.processInfo.environment["DRILL_PROGRESS"]
        let file = named.map { open($0, O_WRONLY | O_APPEND) } ?? -1
        let handle = file < 0 ? .standardError : FileHandle(fileDescriptor: file, closeOnDealloc: true)
        try? handle.write(contentsOf: Data("drill: \(line)\n".utf8))
    }

    /// The plan of one case of a drill, from the runbook, the map and the human's table.
    ///
    /// - Throws: An error that names the file and line of what is missing.
    public func plan(drill: String, case name: String) throws -> DrillPlan {
        let map = try RecoveryMap(contentsOf: checkout.recoveryMap)
        let row = try map.row(profile: folder.name, drill: drill)
        let section = try folder.runbook().section(titled: row.section)
        var plan = DrillPlan(
            drill: drill, caseName: name, section: section, row: row, bindings: folder.bindings,
            human: try folder.human(), stepDeadline: try Experiment.named(drill).stepDeadline)
        plan.drillSHA256 = try? SourceDigest.of(
            ["Drills/\(drill).swift", "Sources/DrillKit/Experiments/\(drill)Cases.swift"], in: checkout.path)
        return plan
    }

    /// Opens the evidence of one run: host, accelerator, provider, commit and digests are written at once.
    ///
    /// Evidence of controls and of recoveries by hand is kept apart from verdicts of the runbook. The run's name goes
    /// into the file that DRILL_RUN_NOTE names, for the script that started it: `latest` may soon be another run.
    func openRun(with checkpoint: Checkpoint, on shelf: EvidenceShelf) async throws -> EvidenceRun {
        let commit = await Commit(of: checkout)
        let acceleration = checkpoint.acceleration
        var record = RunRecord()
        record.provider = checkpoint.description.provider
        record.profile = folder.name
        record.wallLowered = try WallOrder().isLowered
        record.shelf = shelf
        record.accelerator = .init(
            name: acceleration.accelerator.rawValue, tried: acceleration.tried, reason: acceleration.reason)
        record.commit = commit.id
        let newer = BuildAge.own.newerSource(in: checkout.path)
        let isCurrent = try builder.isCurrent(checkpoint)
        for trouble in [
            newer.map { "this program is older than \($0)" },
            isCurrent ? nil : "image or plays were edited since this lab was built",
        ] {
            guard let trouble else { continue }
            Self.announce("\(trouble), so its evidence counts as that of a dirty tree; next: make drill")
        }
        record.dirty = commit.dirty || newer != nil || !isCurrent
        record.gameDay = ProcessInfo.processInfo.environment["DRILL_GAMEDAY"].flatMap {
            $0.isEmpty ? nil : $0
        }
        let digests = checkpoint.description.digests
        record.digests = .init(
            plays: try SourceDigest.of(SourceDigest.provisioning, in: folder.path),
            image: digests["image"],
            parity: try FileDigest.sha256(of: "\(folder.path)/parity.yml"),
            runbook: try FileDigest.sha256(of: folder.runbookPath), checkpoint: digests["checkpoint"],
            harness: try? SourceDigest.of(SourceDigest.harness, in: checkout.path))
        let store =
            shelf == .verdicts ? evidence : EvidenceStore(root: evidence.root.appending(path: shelf.rawValue))
        let run = try store.openRun(record)
        if let note = ProcessInfo.processInfo.environment["DRILL_RUN_NOTE"] {
            try run.record.id.write(toFile: note, atomically: false, encoding: .utf8)
        }
        return run
    }

    /// Where verdicts go: `evidence/` in the checkout, or the folder that DRILL_EVIDENCE names.
    public var evidence: EvidenceStore { .standard(in: checkout.path) }
}
