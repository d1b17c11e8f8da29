import Boundary
import DrillManifest
import Foundation
import Machines
import Provisioning

extension Profile {
    /// Updates some files of `~/lab` from the project or a seeded clone, and removes those that were deleted there.
    func update(_ files: [String], in testbed: Testbed) async throws {
        if inventoryFiles(among: files).isEmpty, !inventories.contains(where: files.contains) {
            try await OperatorHome.update(files, of: manifest, in: testbed)
        } else {
            // Send the inventory copies even if they are up to date, since an earlier edit may just have been undone.
            let copies = inventories.filter { manifest.files.tree?.paths.contains($0) == true }
            let variables = copiesWithGroupVariables.map(GroupVariables.folder)
            try await OperatorHome.update(
                files + copies + variables, of: manifest, texts: derivedInventories(), in: testbed)
        }
        // The sandbox does not see this part of its own folder, so nobody inside can leave a link there.
        let copy = "\(testbed.sandbox.folder)/edited-clones"
        defer { try? FileManager.default.removeItem(atPath: copy) }
        for clone in profileFiles.clones {
            let own = files.compactMap(clone.ownPath)
            guard !own.isEmpty else { continue }
            try WorkingTree(of: clone.tree.folder).keeping(own)
                .copy(to: "\(copy)/\(clone.seed.place)", replacing: manifest.addressesInFiles)
        }
        guard HostFiles.isFolder(copy) else { return }
        try await testbed.with { $0.mounts.append(Mount(source: copy, target: "/edited")) }
            .output(of: ["sh", "-ec", "cp -a /edited/. ~/lab"], timeout: .seconds(120))
    }
}
