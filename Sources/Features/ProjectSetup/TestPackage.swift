import Boundary
package import DrillManifest
import Foundation
import Runbooks

/// The Swift package in a project's `drills/`, with one parameterized test for each drill (docs/reference/running.md).
package struct TestPackage {
    private let project: Checkout
    private static let manifest = "drills/Package.swift"
    private static let tests = "drills/Tests"

    package init(of project: Checkout) { self.project = project }

    /// Writes the package and the tests that are missing, and changes none that exist.
    ///
    /// - Parameter url: The git URL of recovery-drills.
    package func write(dependingOn url: String) throws -> NewProject.Result {
        guard project.kind == .repository else {
            throw DrillError("there is no project of your own here", next: "run `drillctl init` first")
        }
        guard url.contains(":") || url.hasPrefix("/") else {
            throw DrillError(
                "`\(url)` is not a git URL",
                next: "name the repository of recovery-drills, or the absolute path of a clone")
        }
        let files =
            [(Self.manifest, Self.package(url))]
            + (try untested()).map { ("\(Self.tests)/\($0.drill).swift", Self.suite(for: $0)) }
        try FileManager.default.createDirectory(atPath: path(Self.tests), withIntermediateDirectories: true)
        var result = NewProject.Result(notes: ["next: cd drills && swift test"])
        for (file, text) in files where !FileManager.default.fileExists(atPath: path(file)) {
            try HostFiles.write(text, to: path(file))
            result.written.append(file)
        }
        // Make git ignore `.build`, because a sandbox gets every file that git does not ignore.
        let ignored = HostFiles.text(path("drills/.gitignore")) ?? ""
        if !ignored.contains(".build") {
            try HostFiles.write("/.build\n" + ignored, to: path("drills/.gitignore"))
        }
        return result
    }

    /// Names each drill for which `swift test --filter` would run nothing and succeed; none without a package.
    package func problems() throws -> [String] {
        guard project.kind == .repository, FileManager.default.fileExists(atPath: path(Self.manifest)) else {
            return []
        }
        return try untested().map {
            "\($0.file):\($0.line): \($0.drill) has no test in \(Self.tests); `drillctl init --swift-package URL` adds one"
        }
    }

    private func untested() throws -> [RecoveryMap.Row] {
        let code = ((try? FileManager.default.subpathsOfDirectory(atPath: path(Self.tests))) ?? [])
            .filter { $0.hasSuffix(".swift") }.compactMap { HostFiles.text(path("\(Self.tests)/\($0)")) }
            .joined(separator: "\n").replacing(/(?m)^\s*\/\/.*/, with: "")
        let tested = code.matches(of: /\.of\(\s*"(\w+)"/).map { String($0.1) }
        // Skip an invalid drill name, which `map check` reports.
        return try RecoveryMap(contentsOf: project.recoveryMap).rows.filter {
            !tested.contains($0.drill) && $0.drill.wholeMatch(of: /\w+/) != nil
        }
    }

    private func path(_ file: String) -> String { "\(project.path)/\(file)" }

    private static func package(_ url: String) -> String {
        // SwiftPM names a dependency after the end of its URL.
        let name = url.fileName.replacing(/\.git$/, with: "").debugDescription
        return """
            // swift-tools-version: 6.2
            import PackageDescription

            let package = Package(
                name: "lab-drills",
                // Commit Package.resolved: it pins the revision.
                dependencies: [.package(url: \(url.debugDescription), branch: "main")],
                targets: [
                    .testTarget(
                        name: "Drills",
                        // The last two are programs that run inside a sandbox.
                        dependencies: ["DrillTesting", "ledger-client", "keyless"].map { .product(name: $0, package: \(name)) },
                        path: "Tests")
                ]
            )

            """
    }

    private static func suite(for row: RecoveryMap.Row) -> String {
        """
        import DrillKit
        import DrillTesting
        import Testing

        struct \(row.drill) {
            @Test(\((row.section == Runbook.noSection ? row.drill : row.section).debugDescription), arguments: try DrillCase.of("\(row.drill)"))
            func recovers(_ one: DrillCase) async throws { try await drill(one) }
        }

        """
    }
}
