import DrillEngine
package import DrillManifest
import Machines

extension ManifestProfile: StandInProfile {
    package var builtInStandIns: [ParityManifest.Component] {
        (manifest.buckets.isEmpty ? [] : [.buckets]) + (manifest.postgresHosts == nil ? [] : [.postgres])
            + (plan.sharedFolder == nil ? [] : [.movingVolumes])
    }
}
