// swift-tools-version: 6.2
import PackageDescription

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

/// A library target that imports only the modules named.
///
/// Its files are embedded in the program itself, which is copied about without a folder of resources beside it. Embed only
/// small files in this way, because each kilobyte costs the compiler a quarter of a second.
func module(_ name: String, _ dependencies: [Target.Dependency], embedding files: [String] = []) -> Target {
    .target(
        name: name, dependencies: dependencies, resources: files.map { .embedInCode($0) },
        swiftSettings: strict)
}

/// The tests of one module, in its folder under `Tests/`.
func tests(_ module: String, _ dependencies: [Target.Dependency] = []) -> Target {
    .testTarget(
        name: module + "Tests",
        dependencies: [.target(name: module)] + dependencies,
        path: "Tests/" + module,
        swiftSettings: strict)
}

/// What the engine is made of, and all that is built on it imports.
let engineParts: [Target.Dependency] = [
    "Runbooks", "Evidence", "Ledger", "Boundary", "Machines", "Operator", "StrictYAML", "DrillManifest",
    "Surveys", "Questions", "Judges",
]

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
        .systemLibrary(
            name: "CCurl", pkgConfig: "libcurl",
            providers: [.apt(["libcurl4-openssl-dev"]), .brew(["curl"])]),
        .systemLibrary(
            name: "CCMark", pkgConfig: "libcmark-gfm",
            providers: [
                .apt(["libcmark-gfm-dev", "libcmark-gfm-extensions-dev"]), .brew(["cmark-gfm"]),
            ]),
        .systemLibrary(
            name: "CPQ", pkgConfig: "libpq", providers: [.apt(["libpq-dev"]), .brew(["libpq"])]),
        .systemLibrary(
            name: "CCrypto", pkgConfig: "libcrypto", providers: [.apt(["libssl-dev"]), .brew(["openssl"])]),
        .plugin(
            name: "EmbedPython", capability: .buildTool(), path: "Sources/EmbedPython", exclude: ["embed.sh"]),
        .target(
            name: "EmbeddedPython", path: "Sources/Python", exclude: ["gitops"], swiftSettings: strict,
            plugins: ["EmbedPython"]),
        module("Basics", ["CCrypto"]),
        module("StrictYAML", [yams]),
        module(
            "Runbooks", ["Basics", "CCMark", "StrictYAML"],
            embedding: ["Words/languages.yml", "Check/operator-programs.txt"]),
        module("Ledger", []),
        module("Surveys", ["Basics", "EmbeddedPython"]),
        module("Questions", ["Basics", "EmbeddedPython", "Surveys"]),
        module("Evidence", ["Basics", "Ledger", "StrictYAML", "CCrypto"]),
        module("Judges", ["Evidence", "Ledger", "Questions", "Runbooks", "Surveys"]),
        module("Gate", ["Runbooks", "Evidence", "StrictYAML", "DrillManifest", argumentParser]),
        module(
            "Report", ["Evidence", "Ledger", mustache],
            embedding: ["page", "run", "case", "timeline", "transcript", "trend"].map {
                "Templates/\($0).mustache"
            } + ["Templates/style.css"]),
        module("Boundary", ["Basics", "CCurl", "EmbeddedPython", subprocess, system]),
        module("Machines", ["Boundary", "CCrypto", subprocess]),
        module(
            "ContainerProvider", ["Boundary", "EmbeddedPython", "Machines"],
            embedding: ["image", "customize", "layer", "mirror", "packages", "user", "server", "offers"].map {
                "Scripts/\($0).sh"
            }),
        module(
            "QEMUProvider", ["Boundary", "EmbeddedPython", "Machines", "ContainerProvider"],
            embedding: ["Scripts/kernel.sh", "Scripts/pack.sh"]),
        module(
            "Operator", ["Runbooks", "Boundary", "StrictYAML", subprocess, system], embedding: ["driver.sh"]),
        module("DrillManifest", ["Basics", "Runbooks", "StrictYAML"]),
        module(
            "LabTools", ["Boundary", "DrillManifest", "EmbeddedPython", "Machines", "StrictYAML", subprocess]),
        module("DrillEngine", engineParts + [subprocess]),
        module(
            "LabInfrastructure",
            engineParts + ["DrillEngine", "EmbeddedPython", "LabTools", subprocess, yams],
            embedding: [
                "Downloads/resolver.sh", "Downloads/haproxy.cfg", "Downloads/tunnel.lua",
                "Downloads/proxy.sh", "Buckets/buckets.sh", "Buckets/trust.sh", "Operator/introduce.sh",
            ]),
        module("LabComponents", engineParts + ["DrillEngine", "EmbeddedPython", "LabInfrastructure"]),
        module(
            "ManifestRuntime",
            engineParts + [
                "DrillEngine", "LabTools", "LabInfrastructure", "LabComponents", "ContainerProvider",
                "CCrypto", "EmbeddedPython",
            ],
            embedding: ["Provisioning/loop_disk.sh", "OpenTofu/plan.sh"]),
        module("DrillComponents", ["LabInfrastructure", "LabComponents", "ManifestRuntime"]),
        module("JobWatching", engineParts + ["DrillEngine", "EmbeddedPython", "DrillComponents"]),
        module(
            "ProjectSetup",
            engineParts + ["DrillEngine", "EmbeddedPython", "DrillComponents", "JobWatching", yams]),
        module("HostDoctor", ["DrillEngine", "DrillComponents", "ContainerProvider"]),
        module("DrillRunner", engineParts + ["DrillEngine", "DrillComponents"]),
        module(
            "LiveLab", engineParts + ["DrillEngine", "DrillComponents", "DrillRunner", subprocess, system]),
        module("GameDay", ["Runbooks", "Evidence", "Report", "Machines", "DrillEngine"]),
        module(
            "DrillKit",
            engineParts + [
                "DrillEngine", "DrillComponents", "HostDoctor", "JobWatching", "ContainerProvider",
                "QEMUProvider",
                subprocess,
            ]),
        module("DrillTesting", ["DrillKit", "DrillRunner", "Evidence"]),
        .executableTarget(
            name: "ledger-client", dependencies: ["Ledger", "CCurl", "CPQ"],
            swiftSettings: strict + [selfContained], linkerSettings: [selfContainedLink]),
        // Starts whatever runs inside a sandbox.
        .executableTarget(name: "keyless"),
        .executableTarget(
            name: "prefetch", dependencies: ["LabTools", "ContainerProvider"], swiftSettings: strict),
        .executableTarget(
            name: "prebuild", dependencies: ["DrillKit", "DrillRunner", "keyless"], swiftSettings: strict),
        .executableTarget(name: "drill-gate", dependencies: ["Gate", argumentParser], swiftSettings: strict),
        .executableTarget(
            name: "drillctl",
            dependencies: [
                "Runbooks", "Evidence", "Gate", "Ledger", "Report", "Boundary", "Machines", "Operator",
                "DrillKit", "DrillComponents", "GameDay", "JobWatching", "ProjectSetup", "keyless",
                argumentParser,
                "DrillRunner", "LiveLab", "ContainerProvider", subprocess, system,
            ],
            swiftSettings: strict),
        .testTarget(
            name: "Drills", dependencies: ["DrillKit", "DrillTesting"], path: "Drills",
            swiftSettings: strict),
        // The suites of the first release, which must go on compiling. It is no test target, so they never run.
        .target(
            name: "ReleasedDrills", dependencies: ["DrillKit", "DrillTesting"], path: "Tests/ReleasedDrills",
            swiftSettings: strict),
        .testTarget(
            name: "Controls", dependencies: ["DrillKit", "DrillTesting", "Evidence", "Runbooks"],
            path: "Tests/Controls", swiftSettings: strict),
        tests("StrictYAML"),
        tests("Runbooks", ["StrictYAML"]),
        tests("Evidence", ["Ledger"]),
        tests("Ledger"),
        tests("Questions"),
        // Lets the tests in Tests/readers ask the product what a reading has lost.
        .executableTarget(
            name: "compare-surveys", dependencies: ["Surveys"], path: "Tests/compare-surveys",
            swiftSettings: strict),
        tests("Surveys", ["compare-surveys"]),
        .testTarget(
            name: "JudgesTests", dependencies: ["Judges", subprocess, yams], path: "Tests/Judges",
            exclude: ["Golden", "Recordings"],
            swiftSettings: strict),
        .testTarget(
            name: "ReportTests", dependencies: ["Report", "Evidence", "Ledger", subprocess, system],
            path: "Tests/Report", exclude: ["Fixtures"], swiftSettings: strict),
        .testTarget(
            name: "LedgerClientTests", dependencies: ["Ledger", "Boundary"],
            path: "Tests/ledger-client", exclude: ["stores.py", "gits.py", "database.py"],
            swiftSettings: strict),
        .testTarget(
            name: "GateTests", dependencies: ["Gate", "Evidence", "Ledger", "Runbooks"], path: "Tests/Gate",
            exclude: ["Corpus", "Law"], swiftSettings: strict),
        // Makes the hostile suite's attempts inside an arena, where a stand-in for prod can be reached.
        .executableTarget(
            name: "wall-trial", dependencies: ["Boundary", "Operator", "Runbooks"], path: "Tests/wall-trial",
            swiftSettings: strict),
        .testTarget(
            name: "BoundaryTests", dependencies: ["Boundary", "wall-trial", "Runbooks", subprocess],
            path: "Tests/Boundary", exclude: ["Traces", "Hostile/COUPLINGS.md"], swiftSettings: strict),
        tests("Machines", ["Boundary", "ContainerProvider", subprocess]),
        tests("ContainerProvider", ["Boundary", "Machines", "QEMUProvider"]),
        tests("QEMUProvider", ["Boundary", "Machines"]),
        tests("Operator", ["Runbooks", "Boundary", "StrictYAML"]),
        tests("GameDay", ["DrillKit", "Evidence", "Runbooks", "Machines"]),
        .testTarget(
            name: "drillctlTests",
            dependencies: [
                "drillctl", "drill-gate", "Evidence", "Ledger", "Runbooks", "Boundary", "DrillKit",
                "DrillComponents", "DrillRunner", "LiveLab", subprocess, system,
            ],
            path: "Tests/drillctl",
            exclude: ["Golden"], swiftSettings: strict),
        tests("DrillEngine", engineParts + ["QEMUProvider"]),
        tests("DrillComponents", engineParts + ["DrillEngine", "ContainerProvider"]),
        tests("ProjectSetup", engineParts + ["DrillEngine", "DrillComponents", "Gate", "JobWatching"]),
        tests("DrillKit", ["Runbooks", "Evidence", "Ledger", "Operator", "Machines", "Boundary"]),
    ],
    swiftLanguageModes: [.v6]
)

/// The name of a target of this package, with those of all that it depends on.
@MainActor func withDependencies(_ name: String) -> Set<String> {
    (package.targets.first { $0.name == name }?.dependencies ?? []).reduce(into: [name]) { names, next in
        switch next {
        case .byNameItem(let other, _), .targetItem(let other, _):
            if !names.contains(other) { names.formUnion(withDependencies(other)) }
        default: break
        }
    }
}

// SwiftPM links all tests into one program, so some can only be built without the others if those are not there.
// DRILLS_ONLY is 1 for the drills, 0 for all, or the name of a module for its tests. Who names a profile means the drills.
if let only = Context.environment["DRILLS_ONLY"] ?? Context.environment["DRILL_PROFILE"].map({ _ in "1" }) {
    if only == "1" {
        package.targets.removeAll { $0.path?.hasPrefix("Tests/") == true }
    } else if package.targets.contains(where: { $0.name == only + "Tests" }) {
        var needed = withDependencies(only + "Tests")
        // A sandbox starts these programs, which no module imports.
        if needed.contains("Boundary") { needed.formUnion(withDependencies("ledger-client") + ["keyless"]) }
        package.targets.removeAll { !needed.contains($0.name) && $0.type != .plugin }
        package.products.removeAll { !needed.contains($0.name) }
    } else if !["", "0"].contains(only) {
        fatalError(
            "DRILLS_ONLY=\(only) is neither 1 nor the name of a module that has tests, such as Runbooks")
    }
}

#if os(macOS)
    // A user's own package has this one as a dependency, and its tests may use all of the Linux modules.
    if Context.packageDirectory.split(separator: "/").suffix(3).starts(with: [".build", "checkouts"]) {
        fatalError("On a Mac, run your drills with `drillctl run`, which uses a Linux VM (docs/mac.md).")
    }
    // A lab needs Linux. So the same suites are built with two small modules that have them run in the VM.
    if ["", "0", "1"].contains(Context.environment["DRILLS_ONLY"] ?? "") {
        package.dependencies = []
        package.products = []
        package.targets.removeAll { $0.name != "Drills" }
        package.targets += [
            .target(name: "DrillKit", path: "Scripts/mac/DrillKit", swiftSettings: strict),
            .target(
                name: "DrillTesting", dependencies: ["DrillKit"], path: "Scripts/mac/DrillTesting",
                swiftSettings: strict),
        ]
    }
#endif
