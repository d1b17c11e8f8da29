package import Boundary
import DrillManifest
import Foundation
package import Machines
import PinnedTools

/// The operator's Ansible: the version that a manifest names, with its roles and collections.
package struct AnsibleSetup: Sendable {
    private let entry: ProfileManifest.Ansible
    private let files: String
    private let collections: [OwnCollection]

    /// The path at which the operator sees this installation.
    package static let inside = "/ansible"
    /// Where the operator finds the profile's files.
    package static let lab = "/home/operator/lab"

    init(_ manifest: ProfileManifest) {
        entry = manifest.ansible
        files = manifest.files.folder
        collections = OwnCollection.all(of: manifest)
    }

    /// Whether anything has to be installed; otherwise the host's Ansible is used as it is.
    package var hasDownloads: Bool {
        !entry.packages.isEmpty || entry.requirements != nil || !collections.isEmpty
    }

    /// The installation in the cache, for the operator's side; nil if there is none.
    package func mount(from cache: Cache) throws -> Mount? {
        guard hasDownloads, HostFiles.isFolder(try folder(in: cache)) else { return nil }
        return Mount(source: try folder(in: cache), target: Self.inside)
    }

    /// Installs what is not in the cache yet, outside any sandbox.
    package func fetch(into cache: Cache, progress: BringUp) async throws {
        guard hasDownloads, try mount(from: cache) == nil else { return }
        let staging = try ToolStaging(in: cache)
        defer { staging.remove() }
        let target = "\(staging.folder)/ansible"
        let python = "\(staging.folder)/ansible/python"
        try HostFiles.makePrivateFolder(target)
        if !entry.packages.isEmpty {
            try await progress.step("install \(entry.packages.joined(separator: ", ")) with pip") {
                // Use /usr/bin/python3, which is the Python that a sandbox has, and not the first one on the user's PATH.
                try await Installer.run(
                    ["/usr/bin/python3", "-m", "pip", "install", "--quiet", "--target", python]
                        + entry.packages,
                    next: "check `ansible.version` and `ansible.pip`; a newer Ansible may need a newer Python"
                )
            }
        }
        func install(_ what: String, from file: URL, namedIn source: String) async throws {
            // Use an empty configuration: the repository's own could make this host run plugins or a password script.
            try HostFiles.write("", to: "\(staging.folder)/ansible.cfg")
            let command = [
                "env", "--chdir", file.deletingLastPathComponent().path, "PYTHONPATH=\(python)",
                "ANSIBLE_CONFIG=\(staging.folder)/ansible.cfg", "ANSIBLE_ROLES_PATH=\(target)/roles",
                "ANSIBLE_COLLECTIONS_PATH=\(target)/collections",
                HostFiles.isFolder("\(python)/ansible")
                    ? "\(python)/bin/ansible-galaxy" : "/usr/bin/ansible-galaxy",
                "install", "-r", file.path,
            ]
            try await progress.step("install the \(what) of \(source)") {
                try await Installer.run(
                    command, next: "check \(source), and that this host reaches its sources")
            }
        }
        if let requirements = entry.requirements {
            try await install(
                "roles and collections", from: URL(filePath: "\(files)/\(requirements)"),
                namedIn: requirements)
        }
        let needed = collections.flatMap(\.dependencies).map { ["name": $0.key, "version": $0.value] }
        if !needed.isEmpty {
            let file = URL(filePath: "\(staging.folder)/dependencies.yml")
            try JSONEncoder().encode(["collections": needed]).write(to: file)
            try await install("dependencies", from: file, namedIn: "galaxy.yml")
        }
        for collection in collections { try collection.link(into: target, lab: Self.lab) }
        try staging.keep("ansible", as: folder(in: cache))
    }

    /// The variables that make Ansible use this installation, for a profile whose files are in the folder `lab`.
    func environment(lab: String) -> [String: String] {
        var values = AnsibleConfiguration(entry.configuration, in: files).environment(lab: lab)
        if !entry.packages.isEmpty {
            values["PYTHONPATH"] = "\(Self.inside)/python"
            values["PATH"] = "\(Self.inside)/python/bin:\(CleanEnvironment.base["PATH", default: ""])"
        }
        return values
    }

    private func folder(in cache: Cache) throws -> String {
        var key = CacheKey()
        key.add("packages", string: "\(entry.packages)")
        if let requirements = entry.requirements {
            try key.add("requirements", file: "\(files)/\(requirements)")
        }
        for own in collections {
            key.add("collection \(own.name)", string: "\(own.folder) \(own.dependencies.sorted(by: <))")
        }
        return "\(cache.root)/tools/ansible-\(key.digest.prefix(16))"
    }
}
