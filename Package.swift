// swift-tools-version: 6.2
import Foundation
import PackageDescription

/// Ends SwiftPM's command with one sentence, and without the backtrace of a crash.
func stop(_ sentence: String) -> Never {
    FileHandle.standardError.write(Data("\n\(sentence)\n".utf8))
    exit(1)
}

// The first line admits Swift 6.2, so that it can get this advice. Its Testing lacks `Test.cancel`.
#if compiler(>=6.3)
    let isSwiftTooOld = false
#else
    let isSwiftTooOld = true
#endif

/// Only this project's CI sets the variable, so that a warning of a newer compiler stops no user's build.
let warnings: [SwiftSetting] =
    Context.environment["SWIFT_WARNINGS_AS_ERRORS"] == "1" ? [.treatAllWarnings(as: .error)] : []

/// Shortens a debug build: the compiler does not check its own output, and writes only the lines of a crash's backtrace.
///
/// Remove `-gline-tables-only` to see variables in a debugger. Another compiler may not know these options, and a package
/// that is a dependency must not have unsafe ones.
var quickBuild: [SwiftSetting] {
    #if os(Linux) && compiler(>=6.3) && !compiler(>=6.4)
        guard !Context.packageDirectory.contains("/checkouts/") else { return [] }
        let options = [
            "-gline-tables-only", "-disable-llvm-verify", "-sil-verify-none",
            "-disable-incremental-llvm-codegen",
        ]
        return [.unsafeFlags(options.flatMap { ["-Xfrontend", $0] }, .when(configuration: .debug))]
    #else
        return []
    #endif
}

let strict: [SwiftSetting] =
    warnings + quickBuild + [
        .enableUpcomingFeature("ExistentialAny"),
        .enableUpcomingFeature("InternalImportsByDefault"),
        .enableUpcomingFeature("MemberImportVisibility"),
        .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
    ]

let subprocess = Target.Dependency.product(name: "Subprocess", package: "swift-subprocess")
let mustache = Target.Dependency.product(name: "Mustache", package: "swift-mustache")
let system = Target.Dependency.product(name: "SystemPackage", package: "swift-system")
let yams = Target.Dependency.product(name: "Yams", package: "Yams")
let argumentParser = Target.Dependency.product(name: "ArgumentParser", package: "swift-argument-parser")

/// Links Swift's library into `ledger-client`: the sandbox that it runs in shows only `/usr`, and no Swift toolchain.
///
/// No target may depend on `ledger-client`, because the flag would apply to that target too, and a test bundle does not
/// link with it.
let selfContained = SwiftSetting.unsafeFlags(["-static-stdlib"], .when(platforms: [.linux]))
let selfContainedLink = LinkerSetting.unsafeFlags(["-static-stdlib"], .when(platforms: [.linux]))

/// A library target in its layer, with exactly the modules that it imports; `make lint` checks both.
///
/// Its files are embedded in the program itself, which is copied about without a folder of resources beside it. Embed only
/// small files in this way, because each kilobyte costs the compiler a twentieth of a second.
func module(_ name: String, in layer: String, _ imports: [Target.Dependency], embedding files: [String] = [])
    -> Target
{
    .target(
        name: name, dependencies: imports, path: "Sources/\(layer)/\(name)",
        resources: files.map { .embedInCode($0) },
        swiftSettings: strict)
}

func program(_ name: String, _ imports: [Target.Dependency]) -> Target {
    .executableTarget(
        name: name, dependencies: imports, path: "Sources/Programs/\(name)", swiftSettings: strict)
}

/// A C library of the host.
func library(_ name: String, pkgConfig: String, apt: [String]) -> Target {
    .systemLibrary(
        name: name, path: "Sources/Support/\(name)", pkgConfig: pkgConfig,
        providers: [.apt(apt)])
}

/// The tests of one module.
func tests(_ module: String, _ imports: [Target.Dependency] = [], exclude: [String] = []) -> Target {
    .testTarget(
        name: module + "Tests", dependencies: [.target(name: module), "TestSupport"] + imports,
        path: "Tests/Swift/" + module,
        exclude: exclude, swiftSettings: strict)
}

let package = Package(
    name: "recovery-drills",
    platforms: [.macOS(.v15)],
    products: [
        .executable(name: "drillctl", targets: ["drillctl"]),
        .executable(name: "drill-gate", targets: ["drill-gate"]),
        .executable(name: "ledger-client", targets: ["ledger-client"]),
        .executable(name: "keyless", targets: ["keyless"]),
        .library(name: "DrillTesting", targets: ["DrillTesting", "DrillKit"]),
    ],
    // A build takes only fixes of the tested releases.
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", .upToNextMinor(from: "1.8.2")),
        .package(url: "https://github.com/apple/swift-system", .upToNextMinor(from: "1.8.1")),
        .package(url: "https://github.com/swiftlang/swift-subprocess", .upToNextMinor(from: "1.0.2")),
        .package(url: "https://github.com/jpsim/Yams", .upToNextMinor(from: "6.2.2")),
        .package(url: "https://github.com/hummingbird-project/swift-mustache", .upToNextMinor(from: "2.1.1")),
    ],
    targets: [
        library("CCurl", pkgConfig: "libcurl", apt: ["libcurl4-openssl-dev"]),
        library(
            "CCMark", pkgConfig: "libcmark-gfm", apt: ["libcmark-gfm-dev", "libcmark-gfm-extensions-dev"]),
        library("CPQ", pkgConfig: "libpq", apt: ["libpq-dev"]),
        library("CCrypto", pkgConfig: "libcrypto", apt: ["libssl-dev"]),
        .plugin(
            name: "EmbedPython", capability: .buildTool(), path: "Sources/Support/EmbedPython",
            exclude: ["embed.sh"]),
        module("Basics", in: "Support", ["CCrypto"]),
        module("StrictYAML", in: "Support", [yams]),
        .target(
            name: "EmbeddedPython", path: "Sources/Python", exclude: ["gitops"], swiftSettings: strict,
            plugins: ["EmbedPython"]),

        module(
            "Runbooks", in: "Formats", ["Basics", "CCMark", "StrictYAML"],
            embedding: ["Words/languages.yml", "Check/operator-programs.txt"]),
        module("DrillManifest", in: "Formats", ["Basics", "Runbooks", "StrictYAML"]),
        module("Ledger", in: "Formats", []),
        module("Evidence", in: "Formats", ["Basics", "CCrypto", "Ledger", "StrictYAML"]),

        module("Findings", in: "Judging", []),
        module("Surveys", in: "Judging", ["Basics", "EmbeddedPython", "Findings"]),
        module("Questions", in: "Judging", ["Basics", "EmbeddedPython", "Findings", "Surveys"]),
        module(
            "Judges", in: "Judging",
            ["Basics", "DrillManifest", "Evidence", "Findings", "Ledger", "Questions", "Runbooks", "Surveys"]),
        module(
            "DNSRules", in: "Judging",
            ["Basics", "CCrypto", "DrillManifest", "Evidence", "Findings", "Judges", "StrictYAML"]),
        module(
            "Gate", in: "Judging",
            ["Basics", "DrillManifest", "Evidence", "Runbooks", "StrictYAML", argumentParser]),
        module(
            "Report", in: "Judging", ["Evidence", "Ledger", mustache],
            embedding: ["page", "run", "case", "timeline", "transcript", "trend"].map {
                "Templates/\($0).mustache"
            } + ["Templates/style.css"]),

        module("Boundary", in: "Sandbox", ["Basics", "CCurl", "EmbeddedPython", subprocess, system]),
        module("Machines", in: "Sandbox", ["Basics", "Boundary", subprocess]),
        module(
            "ContainerProvider", in: "Sandbox", ["Boundary", "EmbeddedPython", "Machines"],
            embedding: ["image", "customize", "layer", "mirror", "packages", "user", "server", "offers"].map {
                "Scripts/\($0).sh"
            }),
        module(
            "QEMUProvider", in: "Sandbox", ["Boundary", "ContainerProvider", "EmbeddedPython", "Machines"],
            embedding: ["Scripts/kernel.sh", "Scripts/pack.sh"]),
        module(
            "Operator", in: "Sandbox", ["Basics", "Boundary", "Runbooks", "StrictYAML", subprocess, system],
            embedding: ["driver.sh"]),
        .executableTarget(
            name: "ledger-client", dependencies: ["CCurl", "CPQ", "Ledger"],
            path: "Sources/Sandbox/ledger-client", swiftSettings: strict + [selfContained],
            linkerSettings: [selfContainedLink]),
        // Starts whatever runs inside a sandbox.
        .executableTarget(name: "keyless", path: "Sources/Sandbox/keyless"),

        module(
            "PinnedTools", in: "Lab",
            ["Basics", "Boundary", "DrillManifest", "EmbeddedPython", "Machines", "StrictYAML", subprocess]),
        module(
            "Provisioning", in: "Lab",
            [
                "Basics", "Boundary", "DrillManifest", "EmbeddedPython", "Evidence", "Judges", "Machines",
                "PinnedTools", "Runbooks", "StrictYAML", yams,
            ],
            embedding: [
                "Downloads/resolver.sh", "Downloads/haproxy.cfg", "Downloads/tunnel.lua",
                "Downloads/proxy.sh", "Buckets/buckets.sh", "Buckets/trust.sh", "Operator/introduce.sh",
            ]),
        module(
            "FaultsAndProbes", in: "Lab",
            [
                "Basics", "Boundary", "DrillManifest", "EmbeddedPython", "Evidence", "Ledger", "Machines",
                "Operator", "Provisioning", "Runbooks", "StrictYAML",
            ]),
        module(
            "DrillLab", in: "Lab",
            [
                "Basics", "Boundary", "DNSRules", "DrillManifest", "EmbeddedPython", "Evidence",
                "FaultsAndProbes", "Judges", "Ledger", "Machines", "Operator", "PinnedTools", "Provisioning",
                "Questions", "Runbooks", "StrictYAML", "Surveys",
            ], embedding: ["Provisioning/loop_disk.sh", "OpenTofu/plan.sh"]),
        module(
            "JobWatching", in: "Lab",
            [
                "Basics", "Boundary", "DrillLab", "DrillManifest", "EmbeddedPython", "Evidence",
                "FaultsAndProbes", "Ledger", "Machines", "Provisioning", "Runbooks", "StrictYAML",
                "Surveys",
            ]),
        module(
            "HostDoctor", in: "Lab",
            [
                "Basics", "Boundary", "ContainerProvider", "DrillLab", "DrillManifest", "Machines",
                "PinnedTools",
            ]),

        module(
            "DrillEngine", in: "Engine",
            [
                "Basics", "Boundary", "ContainerProvider", "DNSRules", "DrillLab", "DrillManifest",
                "Evidence", "FaultsAndProbes", "Findings", "HostDoctor", "JobWatching", "Judges", "Ledger",
                "Machines", "Operator", "Provisioning", "QEMUProvider", "Questions", "Runbooks", "StrictYAML",
                "Surveys",
            ]),

        module(
            "Apply", in: "Features",
            [
                "Basics", "Boundary", "ContainerProvider", "DrillEngine", "DrillManifest", "EmbeddedPython",
                "Evidence", "JobWatching", "Judges", "FaultsAndProbes", "Provisioning", "PinnedTools",
                "Ledger", "Machines", "DrillLab", "Questions", "Runbooks", "StrictYAML", "Surveys",
            ]),
        module(
            "DrillRunner", in: "Features",
            [
                "Apply", "Basics", "DrillEngine", "DrillLab", "DrillManifest", "Evidence", "Machines",
                "Provisioning",
            ]),
        module(
            "ProjectSetup", in: "Features",
            [
                "Basics", "Boundary", "DrillEngine", "DrillManifest", "EmbeddedPython", "Evidence",
                "JobWatching", "FaultsAndProbes", "Provisioning", "Ledger", "Machines", "DrillLab",
                "Runbooks", "StrictYAML", "Surveys",
            ]),
        module(
            "Watch", in: "Features",
            [
                "Apply", "Basics", "Boundary", "DrillEngine", "DrillManifest", "DrillRunner", "Evidence",
                "FaultsAndProbes", "Provisioning", "Machines", "DrillLab", "Questions", "Runbooks", "Surveys",
            ]),
        module(
            "Forward", in: "Features",
            ["Boundary", "DrillEngine", "DrillManifest", "Machines", "DrillLab", subprocess, system]),
        module(
            "GameDay", in: "Features",
            [
                "Basics", "DrillEngine", "DrillLab", "DrillManifest", "Evidence", "Machines", "Report",
                "Runbooks",
            ]),
        module(
            "GatePlanning", in: "Features",
            [
                "Apply", "DrillEngine", "DrillLab", "DrillManifest", "DrillRunner", "Evidence", "Gate",
                "Machines", "Provisioning",
            ]),

        module("DrillKit", in: "Programs", ["Basics", "DrillEngine", "DrillLab"]),
        module(
            "DrillTesting", in: "Programs",
            [
                "Apply", "DrillEngine", "DrillKit", "DrillLab", "DrillManifest", "DrillRunner", "Evidence",
                "Machines", "Provisioning",
            ]),
        program("prefetch", ["ContainerProvider", "DrillManifest", "PinnedTools", "Machines"]),
        program("prebuild", ["DrillEngine", "DrillManifest", "DrillRunner", "keyless"]),
        program("drill-gate", ["Basics", "Gate", argumentParser]),
        program(
            "drillctl",
            [
                "Apply", "Basics", "Boundary", "ContainerProvider", "DNSRules", "DrillEngine", "DrillLab",
                "DrillManifest", "DrillRunner", "Evidence", "Forward", "GameDay", "Gate", "GatePlanning",
                "HostDoctor", "Judges", "Ledger", "Machines", "Operator", "ProjectSetup", "Provisioning",
                "Report", "Runbooks", "StrictYAML", "Watch", "keyless", subprocess, system, argumentParser,
            ]),

        .testTarget(
            name: "Drills", dependencies: ["DrillKit", "DrillTesting"], path: "Drills", swiftSettings: strict),
        .target(name: "TestSupport", path: "Tests/Support/TestSupport", swiftSettings: strict),
        // Lets the tests of the readers ask the product what a reading has lost.
        .executableTarget(
            name: "compare-surveys", dependencies: ["Surveys"], path: "Tests/Support/compare-surveys",
            swiftSettings: strict),
        // The same for the tests that read the routes of a real Traefik.
        .executableTarget(
            name: "compare-answers", dependencies: ["Questions"], path: "Tests/Support/compare-answers",
            swiftSettings: strict),
        // Makes the hostile suite's attempts inside an arena, where a stand-in for prod can be reached.
        .executableTarget(
            name: "wall-trial", dependencies: ["Boundary", "Operator", "Runbooks"],
            path: "Tests/Support/wall-trial", swiftSettings: strict),
        tests("Basics"),
        tests("StrictYAML"),
        tests("Runbooks", ["Basics", "StrictYAML"]),
        tests("Ledger"),
        tests("Evidence", ["Ledger", "StrictYAML"]),
        tests("Surveys", ["compare-surveys"]),
        tests("Questions", ["Findings", "Surveys", "compare-answers"]),
        tests(
            "Judges",
            [
                "Basics", "DrillManifest", "Evidence", "Ledger", "Questions", "Runbooks", "Surveys",
                subprocess, yams,
            ], exclude: ["Golden"]),
        tests("DNSRules", ["Basics", "Evidence"]),
        tests(
            "Gate", ["Basics", "DrillManifest", "Evidence", "Runbooks", "StrictYAML"],
            exclude: ["Corpus", "Law"]),
        tests("Report", ["Evidence", subprocess, system], exclude: ["Fixtures"]),
        tests("Boundary", ["Runbooks", "wall-trial"], exclude: ["Traces", "Hostile/COUPLINGS.md"]),
        tests("Machines", ["Boundary", "ContainerProvider"]),
        tests("ContainerProvider", ["Boundary", "Machines", "QEMUProvider"]),
        tests("QEMUProvider", ["Boundary", "Machines"]),
        tests("Operator", ["Boundary", "Runbooks", "StrictYAML"]),
        .testTarget(
            name: "LedgerClientTests", dependencies: ["Boundary", "Ledger", "TestSupport"],
            path: "Tests/Swift/ledger-client", exclude: ["stores.py", "gits.py", "database.py"],
            swiftSettings: strict),
        tests(
            "DrillEngine",
            [
                "Boundary", "DrillLab", "DrillManifest", "Evidence", "Judges", "Ledger", "Machines",
                "Operator", "Provisioning", "Questions", "Runbooks", "Surveys",
            ]),
        tests(
            "DrillLab",
            [
                "Basics", "Boundary", "ContainerProvider", "DNSRules", "DrillEngine", "DrillManifest",
                "DrillRunner",
                "Evidence", "FaultsAndProbes", "Provisioning", "PinnedTools", "Machines", "Runbooks",
                "StrictYAML",
            ]),
        tests("HostDoctor", ["Machines"]),
        tests("Apply", ["Basics", "DrillEngine", "Evidence", "Judges", "DrillLab", "Surveys"]),
        tests(
            "ProjectSetup",
            [
                "Apply", "Basics", "Boundary", "ContainerProvider", "DrillEngine", "DrillManifest",
                "Evidence", "Gate",
                "JobWatching", "FaultsAndProbes", "Provisioning", "Machines", "DrillLab",
                "Runbooks", "StrictYAML", "Surveys",
            ]),
        tests(
            "GameDay",
            ["DrillEngine", "DrillLab", "DrillManifest", "Evidence", "Machines", "Report", "Runbooks"]),
        tests(
            "drillctl",
            [
                "Boundary", "DrillEngine", "DrillLab", "DrillManifest", "DrillRunner", "Evidence", "Ledger",
                "Machines", "QEMUProvider", "Questions", "Runbooks", "StrictYAML", "Surveys", "Watch",
                "drill-gate", subprocess, system, argumentParser,
            ], exclude: ["Golden"]),
    ],
    swiftLanguageModes: [.v6]
)

// `swift test` compiles every target, and the project's own tests are a third of that. So they are there only with
// DRILLS_ONLY=0, which `make test` sets.
if Context.environment["DRILLS_ONLY"] != "0" {
    package.targets.removeAll { $0.path?.hasPrefix("Tests/") == true }
}

#if os(macOS)
    // A user's own package has this one as a dependency, and its tests may use all of the Linux modules.
    if Context.packageDirectory.split(separator: "/").suffix(3).starts(with: [".build", "checkouts"]) {
        stop("On a Mac, run your drills with `drillctl run`, which uses a Linux VM (docs/reference/mac.md).")
    }
    /// The developer folder that is selected; nil if the Mac does not say.
    ///
    /// The SDK does not show it: `xcrun` may take that of the Command Line Tools although Xcode is selected.
    func developerFolder() -> String? {
        let question = Process()
        let answer = Pipe()
        question.executableURL = URL(fileURLWithPath: "/usr/bin/env")
        question.arguments = ["xcode-select", "--print-path"]
        question.standardOutput = answer
        question.standardError = FileHandle.nullDevice
        guard (try? question.run()) != nil else { return nil }
        return String(data: answer.fileHandleForReading.readDataToEndOfFile(), encoding: .utf8)
    }
    // With only the Command Line Tools, SwiftPM does not find Testing. Search paths in this file would not reach the
    // test runner that SwiftPM generates, and that would then succeed without any test.
    let lacksXcode = developerFolder()?.contains("/CommandLineTools") == true
    if lacksXcode || isSwiftTooOld {
        stop(
            "`swift test` needs Xcode 26.4 or newer: install and select it, or run `make drill`, which does not."
        )
    }
    // A lab needs Linux. So the same suites are built with two small modules that have them run in the VM.
    package.dependencies = []
    package.products = []
    package.targets.removeAll { $0.name != "Drills" }
    package.targets += [
        .target(name: "DrillKit", path: "Sources/Mac/DrillKit", swiftSettings: strict),
        .target(
            name: "DrillTesting", dependencies: ["DrillKit"], path: "Sources/Mac/DrillTesting",
            swiftSettings: strict),
    ]
#else
    if isSwiftTooOld { stop("This package needs Swift 6.3 or newer: https://www.swift.org/install/linux/") }
    // Every program needs these headers, and few hosts have them by chance. Without this check, a first `swift test` would
    // compile for a minute, and end with errors that name no remedy.
    let hasHeaders = ["/usr", "/usr/local"].contains {
        FileManager.default.fileExists(atPath: "\($0)/include/cmark-gfm-core-extensions.h")
    }
    if !hasHeaders, Context.environment["PKG_CONFIG_PATH"] == nil {
        stop("This host is not set up: run `make setup` in a clone of recovery-drills.")
    }
#endif
