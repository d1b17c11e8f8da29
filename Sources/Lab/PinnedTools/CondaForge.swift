import EmbeddedPython
import Foundation
import Subprocess

/// Installs conda-forge packages without their dependencies, with `micromamba` if it is installed, else with `py-rattler`.
///
/// Both check each download against the digest in the channel's index, and record that digest in `conda-meta`.
enum CondaForge {
    /// What `conda-meta` says about an installed package.
    struct Package: Decodable {
        let name: String
        let build: String
        let sha256: String
        /// Its files, relative to the prefix.
        let files: [String]
    }

    private static let rattler = "py-rattler==0.30.0"

    /// Installs into `folder/prefix`, with the rest of `folder` as scratch space, and returns the packages by name.
    ///
    /// - Parameter place: The folder in which the programs will look for their files, if they are moved.
    static func install(_ specs: [String], in folder: String, runningIn place: String? = nil) async throws
        -> [String: Package]
    {
        let prefix = "\(folder)/prefix"
        try await create(prefix, with: specs, in: folder, runningIn: place ?? prefix, options: [])
        let records = try FileManager.default.contentsOfDirectory(atPath: "\(prefix)/conda-meta")
        return try records.filter { $0.hasSuffix(".json") }.reduce(into: [:]) { packages, record in
            let data = try Data(contentsOf: URL(filePath: "\(prefix)/conda-meta/\(record)"))
            let package = try JSONDecoder().decode(Package.self, from: data)
            packages[package.name] = package
        }
    }

    /// Throws an error that names those of the packages that do not exist for this host's processor.
    static func find(_ specs: [String], in folder: String) async throws {
        try await create(
            "\(folder)/prefix", with: specs, in: folder, runningIn: folder, options: ["--dry-run"])
    }

    private static func create(
        _ prefix: String, with specs: [String], in folder: String, runningIn place: String, options: [String]
    ) async throws {
        if (try? await Executable.name("micromamba").resolveExecutablePath(in: .inherit)) != nil {
            // With `--quiet`, it would not name a missing package either.
            return try await run(
                "micromamba",
                [
                    "create", "--yes", "--no-deps", "--root-prefix", "\(folder)/root", "--prefix", prefix,
                    "--relocate-prefix", place, "--override-channels", "--channel", "conda-forge",
                ] + options + specs)
        }
        let library = "\(folder)/library"
        try await run(
            "python3",
            ["-m", "pip", "install", "--quiet", "--only-binary=:all:", "--target", library, rattler])
        try Data(Python.Components.install.utf8).write(to: URL(filePath: "\(library)/install.py"))
        try await run(
            "python3", ["\(library)/install.py", prefix, place, "\(folder)/root"] + options + specs)
    }

    private static func run(_ program: String, _ arguments: [String]) async throws {
        try await Installer.run(
            [program] + arguments,
            next: "check the names and versions under `tools`, and that this host reaches conda-forge; a "
                + "tool that conda-forge does not build for arm64 needs the key `arm64`")
    }
}
