import Foundation
import Testing

@testable import Evidence

@Suite struct EvidenceStoreTests {
    private let scratch: Scratch
    private let store: EvidenceStore
    private var folder: URL { scratch.folder }

    init() throws {
        scratch = try Scratch()
        store = EvidenceStore(root: scratch.folder)
    }

    @Test func `uses the folder that the environment names`() {
        #expect(EvidenceStore.standard(environment: ["DRILL_EVIDENCE": "/e"]).root.path == "/e")
        let here = FileManager.default.currentDirectoryPath
        for environment in [[:], ["DRILL_EVIDENCE": ""]] {
            #expect(EvidenceStore.standard(environment: environment).root.path == here + "/evidence")
        }
    }

    @Test func `opens a run, writes its record and points latest at it`() throws {
        let root = folder.appending(path: "not/yet/there")
        let store = EvidenceStore(root: root)
        let run = try store.openRun(RunRecord(started: Timestamp(milliseconds: 1_782_187_506_789)))
        #expect(run.id.wholeMatch(of: /20260623T040506Z-[0-9a-f]{4}/) != nil)
        #expect(try store.runFolder().path == root.appending(path: run.id).path)
        let data = try Data(contentsOf: run.folder.appending(path: "run.json"))
        #expect(try EvidenceJSON.decoder.decode(RunRecord.self, from: data) == run.record)
        let later = try store.openRun(RunRecord())
        #expect(try store.runFolder().lastPathComponent == later.id)
        #expect(try store.runFolder(run.id).lastPathComponent == run.id)
    }

    @Test func `gives runs that open at the same moment a folder each`() async throws {
        let record = RunRecord()
        let ids = try await withThrowingTaskGroup { group in
            for _ in 0..<60 { group.addTask { try store.openRun(record).id } }
            return try await group.reduce(into: Set<String>()) { $0.insert($1) }
        }
        #expect(ids.count == 60)
        #expect(ids.contains(try store.runFolder().lastPathComponent))
        let left = try FileManager.default.contentsOfDirectory(atPath: folder.path)
        #expect(left.count == 61, "60 runs, latest, and no litter")
    }

    @Test func `writes what is learnt of a run as it is learnt`() throws {
        let run = try store.openRun(RunRecord())
        try run.update {
            $0.accelerator = Acceleration(
                name: "tcg", tried: ["kvm: guest kernel silent for 5 s"],
                reason: "kvm does not start a guest")
            $0.observed = [
                ParityObservation(component: "k3s", prod: "v1.34.3+k3s1", expected: nil, observed: nil),
                ParityObservation(component: "vault", prod: "1.20", expected: "2.7.2", observed: "2.7.1"),
            ]
            $0.boundary = [
                BoundaryCheck(check: "connect", ok: true, seen: "Network is unreachable", seconds: 0.01)
            ]
        }
        let data = try Data(contentsOf: run.folder.appending(path: "run.json"))
        var read = try EvidenceJSON.decoder.decode(RunRecord.self, from: data)
        // What is not the declared version is only a command's output.
        #expect(read.observed[1].observed == "[withheld]")
        read.observed[1].observed = "2.7.1"
        #expect(read == run.record && read.id == run.id)
        #expect(read.observed.map(\.comparison) == [.ok, .drift])
        #expect(read.host.cores > 0 && read.host.memoryBytes > 0 && !read.host.kernel.isEmpty)
    }

    @Test func `says what stands in the way`() throws {
        let file = folder.appending(path: "evidence")
        try Data().write(to: file)
        let error = #expect(throws: EvidenceError.self) {
            try EvidenceStore(root: file).openRun(RunRecord())
        }
        #expect(
            error?.description
                == "cannot make the folder \(file.path): Not a directory; move away the file or folder that is in the way, or set DRILL_EVIDENCE to another folder"
        )
    }

    @Test(arguments: ["../outside", "..", ".hidden", "latest/../../x", "nosuch"])
    func `finds no run beyond its folder`(id: String) throws {
        let error = #expect(throws: EvidenceError.self) { try store.runFolder(id) }
        #expect(error?.code == .noRun)
    }

    @Test func `knows of a run only what could be written`() throws {
        let run = try store.openRun(RunRecord())
        try FileManager.default.removeItem(at: run.folder)
        #expect(throws: EvidenceError.self) { try run.update { $0.wallLowered = true } }
        #expect(!run.record.wallLowered)
    }

    @Test func `finds the newest run that is left where latest leads to none`() throws {
        let run = try store.openRun(RunRecord(started: Timestamp(milliseconds: 1_782_187_506_789)))
        try FileManager.default.removeItem(at: store.openRun(RunRecord()).folder)
        #expect(try store.runFolder().lastPathComponent == run.id)
    }

    @Test func `takes a copy of latest for no run of its own`() throws {
        let run = try store.openRun(RunRecord())
        let latest = folder.appending(path: "latest")
        try FileManager.default.removeItem(at: latest)
        try FileManager.default.copyItem(at: run.folder, to: latest)
        #expect(try store.runs() == [run.id])
        #expect(try store.runFolder().lastPathComponent == run.id)
    }
}
