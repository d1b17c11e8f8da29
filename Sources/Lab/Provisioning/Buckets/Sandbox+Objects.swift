package import Foundation
package import Machines

extension Sandbox {
    /// Whether the server of its buckets has stored something since a moment.
    package func hasObjects(writtenSince moment: Date) -> Bool {
        let files = FileManager.default.enumerator(atPath: "\(shared)/\(Site.kept)/buckets")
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
