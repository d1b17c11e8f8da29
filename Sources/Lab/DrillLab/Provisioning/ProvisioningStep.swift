import DrillManifest
import Evidence
import FaultsAndProbes
import Foundation
import Machines
import Provisioning
import StrictYAML

/// One entry of a manifest's `provision`, which may say with `reads` which files it needs.
package struct ProvisioningStep: Sendable {
    let provisioners: [any Provisioner]
    /// The files and folders of `~/lab` that it may read, with those that it names itself; nil if it may read all.
    let reads: [String]?
    private let node: YAMLNode

    init(_ node: YAMLNode, _ components: Components, configuration: String?) throws {
        self.node = node
        provisioners = try components.provisioners(node, alsoTaking: ["reads"])
        let keys = try node.anyMapping()
        guard let declared = keys["reads"] else {
            reads = nil
            return
        }
        let plays = provisioners.compactMap { $0 as? AnsiblePlaybook }
        reads =
            try (declared.oneOrMany() + [keys["script"]].compactMap(\.self)).map(components.files.pathInLab)
            + plays.flatMap(\.ownFiles) + (plays.isEmpty ? [] : [configuration ?? "ansible.cfg"])
    }

    /// Those of the given files that the step must not read.
    func undeclared(among files: [String]) -> [String] {
        reads.map { reads in files.filter { !$0.lies(in: reads) } } ?? []
    }

    /// The digest of the step, and of everything that it can learn about these files.
    ///
    /// The step can list the files that it cannot read, so their names count too.
    func digest(with files: [String], of profile: ProfileFiles) throws -> String {
        var key = CacheKey()
        key.add("/step", string: node.canonicalText)
        let closed = Set(undeclared(among: files))
        for path in files where !CacheKey.isLeftByATool(path) {
            let file = profile.hostPath(of: path)
            if let target = try? FileManager.default.destinationOfSymbolicLink(atPath: file) {
                key.add(path, string: "-> \(target)")
            } else if closed.contains(path) {
                key.add(path, string: "")
            } else {
                try key.add(
                    path + (FileManager.default.isExecutableFile(atPath: file) ? "*" : ""), file: file)
            }
        }
        return key.digest
    }

    /// Adds advice to an error of this step, in case it failed on a file that its `reads` does not list.
    func explaining(_ error: DrillError, among files: [String]) -> DrillError {
        guard let declared = try? node.anyMapping()["reads"] else { return error }
        let text = "\(error.what)\n\(error.lastSeen ?? "")"
        let closed = undeclared(among: files)
        let named =
            closed.first(where: text.contains)
            ?? closed.first { text.contains("/" + URL(filePath: $0).lastPathComponent) }
        let next =
            named.map { "\(declared.error("this step may not read \($0); add it here"))" }
            ?? "\(error.next ?? "fix the step"); if it needs another file, add that to its `reads`"
        return DrillError(error.what, lastSeen: error.lastSeen, next: next)
    }
}

extension Profile {
    /// The leading steps that have `reads`, without the very last step; the lab is saved after each of them.
    var savedSteps: ArraySlice<ProvisioningStep> { steps.dropLast().prefix { $0.reads != nil } }

    /// The files of `~/lab` that a step without `reads` could read.
    var readableFiles: [String] {
        let inputs = ProvisioningInputs(of: self)
        return inputs.all.filter(inputs.includes) + filesOfClones
    }

    package var filesOfClones: [String] {
        profileFiles.clones.flatMap { clone in clone.tree.paths.map { "\(clone.seed.place)/\($0)" } }
    }

    /// For each saved step, the digest of all that has gone into the lab by its end.
    func digestsOfSavedSteps() throws -> [String] {
        guard !savedSteps.isEmpty else { return [] }
        var key = CacheKey()
        key.add("keys", string: manifest.machineKeys)
        key.add("addresses", string: "\(manifest.addressesInFiles.sorted(by: <))")
        try key.add("guard", folder: operatorSide.collections)
        if !images.isEmpty { key.add("images", string: versionsOfImages) }
        if let stamp = stampOfEditedVariables { key.add("variables", string: stamp) }
        let files = readableFiles
        return try savedSteps.enumerated().map { number, step in
            key.add("step \(number)", string: try step.digest(with: files, of: profileFiles))
            return key.digest
        }
    }
}
