package import DrillManifest
import Provisioning

extension Checkout {
    private static let ofRun = Result { try Checkout().snapshot() }

    /// This process's project, as it was when this was first asked for.
    package static func forRun() throws -> Checkout { try ofRun.get() }

    /// This project in the ``Snapshot``; its clones follow when a profile is read.
    ///
    /// An installation and a folder outside git stay where they are, since the gate takes none of their verdicts.
    package func snapshot() throws -> Checkout {
        guard kind != .installation, (try? WorkingTree.top(around: path)) != nil else { return self }
        let copy = Checkout(path: try Snapshot.place(of: path))
        // Production's inventory is the only file that a run reads although git ignores it.
        for name in copy.profileNames where kind == .repository {
            guard let manifest = try? ProfileManifest(folder: copy.folder(ofProfile: name), name: name),
                let inventory = manifest.production.inventory,
                manifest.files.tree?.paths(following: inventory).isEmpty == true
            else { continue }
            let tree = try WorkingTree(of: Snapshot.original(of: manifest.files.folder))
            let files = InventorySource(inventory, in: tree.folder).files(in: tree)
            try Snapshot.add(files, to: manifest.files.folder)
        }
        return copy
    }
}

extension Settings {
    /// These settings for a run, which reads all files from ``Checkout/forRun()``.
    package func forRun() throws -> Settings {
        var settings = self
        settings.project = try Checkout.forRun()
        return settings
    }
}
