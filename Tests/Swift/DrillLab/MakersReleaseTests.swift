import DrillManifest
import Foundation
import Machines
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import PinnedTools
@testable import Provisioning

/// Tools for arm64 from their makers, here from a server on loopback.
struct MakersReleaseTests {
    private final class Makers {
        let fixture: ProfileFixture
        let cache: Cache
        private let server = Process()
        private let port: Substring

        init() throws {
            fixture = try ProfileFixture()
            cache = try Cache.standard(environment: ["DRILL_CACHE": fixture.folder.path + "/cache"])
            try fixture.write("the program", to: "www/1.2/dns")
            try Self.shell(
                "cp dns plugin_v1.2_x5; tar czf dns.tgz dns; python3 -m zipfile -c plugin.zip plugin_v1.2_x5; "
                    + "sha256sum dns.tgz plugin.zip >SUMS; sha256sum dns | cut -c-64 >dns.sha256",
                in: fixture.folder.path + "/www/1.2")
            let output = Pipe()
            server.executableURL = URL(filePath: "/usr/bin/python3")
            server.arguments = [
                "-um", "http.server", "--bind", "127.0.0.1", "--directory", fixture.folder.path + "/www", "0",
            ]
            (server.standardOutput, server.standardError) = (output, FileHandle.nullDevice)
            try server.run()
            let greeting = String(decoding: output.fileHandleForReading.availableData, as: UTF8.self)
            port = try #require(greeting.firstMatch(of: /port ([0-9]+)/)).1
        }

        deinit { kill(server.processIdentifier, SIGKILL) }

        static func shell(_ command: String, in folder: String) throws {
            try Process.run(URL(filePath: "/bin/sh"), arguments: ["-ec", #"cd "$0"; "# + command, folder])
                .waitUntilExit()
        }

        /// The operator's folder of tools; `release` has `@` for the server.
        func fetch(_ release: String) async throws -> String {
            try await store("{conda: dns=1.2, arm64: {\(release)}}").fetch(progress: progress).operator
        }

        var progress: BringUp { BringUp(timings: cache.timings) { _ in } }

        func store(_ tools: String...) throws -> ToolStore {
            let list = tools.joined(separator: ", ").replacing(
                "@", with: "http://127.0.0.1:\(port)/{version}")
            let manifest = try fixture.load(replacing: "probes:", with: "tools: [\(list)]\nprobes:").manifest
            return ToolStore(cache: cache, manifest: manifest, architecture: .arm64)
        }

        func refusal(of release: String) async -> String {
            "\(await #expect(throws: DrillError.self) { try await fetch(release) }?.description ?? "")"
        }

        var lock: String? {
            try? String(contentsOf: fixture.folder.appending(path: "tools.lock"), encoding: .utf8)
        }
    }

    private static let plain = "url: '@/{program}', checksum: '{url}.sha256'"

    @Test(arguments: [
        (plain, "dns"), ("url: '@/dns.tgz', checksum: '@/SUMS'", "dns"),
        (
            "url: '@/plugin.zip', checksum: '@/SUMS', file: 'plugins/plugin_v{version}'",
            "prefix/plugins/plugin_v1.2"
        ),
    ])
    func aGoodDownloadIsInstalledAndPinned(_ release: String, _ path: String) async throws {
        let makers = try Makers()
        let program = "\(try await makers.fetch(release))/\(path)"
        #expect(try String(contentsOfFile: program, encoding: .utf8) == "the program")
        #expect(FileManager.default.isExecutableFile(atPath: program))
        #expect(makers.lock?.contains("linux-aarch64") == true)
    }

    @Test func aWrongChecksumOrAMissingFileInstallsAndPinsNothing() async throws {
        let makers = try Makers()
        try makers.fixture.write("another program", to: "www/1.2/dns")
        #expect(await makers.refusal(of: Self.plain).contains("/dns does not match the SHA-256 in http"))
        #expect(await makers.refusal(of: "url: '@/gone', checksum: '@/SUMS'").contains("/1.2/gone exists"))
        #expect(
            await makers.refusal(of: "url: '@/dns', checksum: '@/SUMS'").contains("has no SHA-256 of dns"))
        #expect(makers.lock == nil)
        #expect(try FileManager.default.contentsOfDirectory(atPath: makers.cache.root + "/tools") == [])
    }

    @Test func allMissingDownloadsAreNamedAtOnce() async throws {
        let makers = try Makers()
        let store = try makers.store(
            "{conda: a=1.2, programs: [one, dns, two], arm64: {\(Self.plain)}}",
            "{conda: three=1.2, arm64: {\(Self.plain)}}")
        let error = await #expect(throws: DrillError.self) {
            try await store.fetch(progress: makers.progress)
        }
        #expect(error?.description.matches(of: /(\w+) exists/).map(\.1) == ["one", "two", "three"])
    }

    @Test func `a missing tool is named before anything is downloaded, and a pinned one is not asked for`()
        async throws
    {
        let makers = try Makers()
        let dns = "{conda: dns=1.2, arm64: {\(Self.plain)}}"
        let store = try makers.store(dns, "{conda: gone=1.2, arm64: {\(Self.plain)}}")
        #expect(try await store.lookUp().map { $0.description.contains("/1.2/gone exists") } == [true])
        #expect(makers.lock == nil)
        _ = try await makers.fetch(Self.plain)
        try Makers.shell("rm -r www/1.2", in: makers.fixture.folder.path)
        #expect(try await makers.store(dns).lookUp().isEmpty)
    }

    @Test func aMissingToolForPlansStopsOnlyThem() async throws {
        let makers = try Makers()
        let store = try makers.store(
            "{conda: dns=1.2, arm64: {\(Self.plain)}}", "{conda: late=1.2, for: Plan, arm64: {\(Self.plain)}}"
        )
        let first = try await store.fetch(progress: makers.progress)
        await #expect(throws: DrillError.self) { try await store.fetchForPlans(progress: makers.progress) }

        try Makers.shell(
            "cp dns late; cp dns.sha256 late.sha256", in: makers.fixture.folder.path + "/www/1.2")
        let folder = try #require(await store.fetchForPlans(progress: makers.progress))
        #expect(FileManager.default.isExecutableFile(atPath: "\(folder)/late"))
        #expect(makers.lock?.contains("bin\\/dns") == true)
        #expect(try await store.fetch(progress: makers.progress) == first)
    }

    @Test func thePinOutranksWhatTheMakersPublishLater() async throws {
        let makers = try Makers()
        _ = try await makers.fetch(Self.plain)
        try Makers.shell(
            "rm -r cache/tools; cd www/1.2; echo evil >dns; sha256sum dns >dns.sha256",
            in: makers.fixture.folder.path)
        #expect(await makers.refusal(of: Self.plain).contains("the SHA-256 in tools.lock"))
    }
}
