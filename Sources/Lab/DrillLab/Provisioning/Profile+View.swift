import Boundary
import DrillManifest
import Foundation
import Machines
package import Provisioning

extension Profile {
    /// The testbed in which plays run: each file that is not in the checkpoint's key appears empty there.
    ///
    /// Otherwise a play could install such a file, and the old checkpoint would be drilled after an edit of it. The files
    /// are empty and not missing, so that a play which copies a folder with a README in it works.
    ///
    /// - Parameter step: If it has `reads`, all other files exist but cannot be opened. If they were empty or missing,
    ///   a play could silently build another lab than production's.
    package func viewOfPlays(in testbed: Testbed, for step: ProvisioningStep? = nil) throws -> Testbed {
        let inputs = ProvisioningInputs(of: self)
        let files = FileManager.default
        let all = inputs.all + filesOfClones
        let closed = Set(step?.undeclared(among: all) ?? [])
        // Skip links: a mount would follow them, and each target is hidden or not according to its own path.
        let replaced = closed.union(inputs.hidden).filter {
            (try? files.destinationOfSymbolicLink(atPath: profileFiles.hostPath(of: $0))) == nil
        }
        // The sandbox does not see this part of its own folder, so nobody inside can leave a link there.
        let standIns = "\(testbed.sandbox.folder)/hidden/\(closed.isEmpty ? "all" : UUID().uuidString)"
        for path in replaced {
            let file = URL(filePath: "\(standIns)/\(path)")
            try files.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data().write(to: file)
            if closed.contains(path) { chmod(file.path, 0) }
        }
        var mounts = Self.collapsing(replaced, among: all).map {
            Mount(source: "\(standIns)/\($0)", target: "\(testbed.workingFolder)/\($0)")
        }
        if manifest.downloads != nil, gitOps == nil { mounts.append(try pulledImages.mount()) }
        return testbed.with { $0.mounts += mounts }
    }

    /// Replaces the files of a folder by the folder itself if `some` has all of them, because each mount takes time.
    private static func collapsing(_ some: Set<String>, among all: [String]) -> [String] {
        func ancestors(_ path: String) -> [String] {
            path.indices.filter { path[$0] == "/" }.map { String(path[..<$0]) }
        }
        let mixed = Set(Set(all).subtracting(some).flatMap(ancestors))
        return Set(some.map { path in ancestors(path).first { !mixed.contains($0) } ?? path }).sorted()
    }
}
