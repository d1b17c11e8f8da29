// swift-tools-version: 6.2
import PackageDescription

let package = Package(
    name: "lab-drills",
    // Commit Package.resolved: it pins the revision.
    dependencies: [.package(url: "https://example.org/recovery-drills.git", branch: "main")],
    targets: [
        .testTarget(
            name: "Drills",
            // The last two are programs that run inside a sandbox.
            dependencies: ["DrillTesting", "ledger-client", "keyless"].map { .product(name: $0, package: "recovery-drills") },
            path: "Tests")
    ]
)
