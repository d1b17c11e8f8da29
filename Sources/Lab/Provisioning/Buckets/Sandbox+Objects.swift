package import Foundation
package import Machines

extension Sandbox {
    private var bucketsFolder: String { "\(shared)/\(Site.kept)/buckets" }

    /// The paths under which the server of its buckets keeps the objects; each has its object's key in it.
    package var objectPaths: [String] { FileManager.default.subpaths(atPath: bucketsFolder) ?? [] }

    /// Whether the server of its buckets has stored something since a moment.
    package func hasObjects(writtenSince moment: Date) -> Bool {
        let files = FileManager.default.enumerator(atPath: bucketsFolder)
        while let path = files?.nextObject() as? String {
            // Skip MinIO's own metadata, which it writes at any time.
            if path.contains(".minio.sys") { continue }
            if let written = files?.fileAttributes?[.modificationDate] as? Date, written > moment {
                return true
            }
        }
        return false
    }
}
