package import DrillManifest
package import Machines

extension DebianImage {
    /// The image that a manifest describes, with the programs of a folder.
    package init(of manifest: ProfileManifest, programs: String?) {
        // An image always has an ordinary user, also where the operator logs in as root.
        let user = manifest.image.user == "root" ? "admin" : manifest.image.user
        self.init(
            suite: manifest.image.debian, packages: manifest.image.packages, user: user, programs: programs)
        offers = manifest.image.offers
    }
}
