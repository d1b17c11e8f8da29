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
        if (try? await Executable.name("micromamba").resolveExecutablePath(in: .inherit)) != nil {
            try await run(
                "micromamba",
                [
                    "create", "--yes", "--quiet", "--no-deps", "--root-prefix", "\(folder)/root", "--prefix",
                    prefix, "--relocate-prefix", place ?? prefix,
                ]
                    + ["--override-channels", "--channel", "conda-forge"] + specs)
        } else {
            let library = "\(folder)/library"
            try await run(
                "python3",
                ["-m", "pip", "install", "--quiet", "--only-binary=:all:", "--target", library, rattler])
            try Data(Python.Components.install.utf8).write(to: URL(filePath: "\(library)/install.py"))
            try await run(
                "python3", ["\(library)/install.py", prefix, place ?? prefix, "\(folder)/root"] + specs)
        }
        let records = try FileManager.default.contentsOfDirectory(atPath: "\(prefix)/conda-meta")
        return try records.filter { $0.hasSuffix(".json") }.reduce(into: [:]) { packages, record in
            let data = try Data(contentsOf: URL(filePath: "\(prefix)/conda-meta/\(record)"))
            let package = try JSONDecoder().decode(Package.self, from: data)
            packages[package.name] = package
        }
    }

    private static func run(_ program: String, _ arguments: [String]) async throws {
        try await Installer.run(
            [program] + arguments,
            next: "check the names and versions under `tools`, and that this host reaches conda-forge; a "
                + "tool that conda-forge does not build for arm64 needs the key `arm64`")
    }
}
