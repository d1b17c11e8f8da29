import Boundary
import DrillEngine
import DrillManifest
import Foundation
import Machines

extension ManifestProfile {
    /// Where plays run: there, each file that is not in the checkpoint's key is empty.
    ///
    /// Otherwise a play could install such a file, and the old checkpoint would be drilled after an edit of it. They are
    /// empty and not missing, so that a play which copies a folder with a README in it works.
    func viewOfPlays(in testbed: Testbed) throws -> Testbed {
        guard manifest.schema.hidesDrillFilesFromPlays else { return testbed }
        let (inputs, files) = (ProvisioningInputs(of: self), FileManager.default)
        // A mount would follow a link, and what that leads to is hidden or not by its own path.
        let hidden = inputs.hidden.filter {
            (try? files.destinationOfSymbolicLink(atPath: "\(manifest.files.folder)/\($0)")) == nil
        }
        // The sandbox does not see this part of its own folder, so nobody inside can leave a link there.
        let empty = URL(filePath: "\(testbed.sandbox.folder)/hidden")
        for file in hidden.map({ empty.appending(path: $0) }) {
            try files.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data().write(to: file)
        }
        let mounts = Self.collapsing(hidden, among: inputs.all).map {
            Mount(source: "\(empty.path)/\($0)", target: "\(testbed.workingFolder)/\($0)")
        }
        return testbed.with { $0.mounts += mounts }
    }

    /// Some of all files, with a folder in the place of its files where it has no others: each mount takes time.
    private static func collapsing(_ some: [String], among all: [String]) -> [String] {
        func ancestors(_ path: String) -> [String] {
            path.indices.filter { path[$0] == "/" }.map { String(path[..<$0]) }
        }
        let mixed = Set(Set(all).subtracting(some).flatMap(ancestors))
        return Set(some.map { path in ancestors(path).first { !mixed.contains($0) } ?? path }).sorted()
    }
}
