import Basics

extension LabSurvey {
    /// The items of Longhorn's Volume objects, by their claims, such as `tools/data-vault-0`.
    package var longhornVolumes: [String: Item] {
        let prefix = "of Volume.longhorn.io of claim "
        let volumes = items(.definition).filter { $0.name.hasPrefix(prefix) }
        return Dictionary(volumes.map { (String($0.name.dropFirst(prefix.count)), $0) }) { first, _ in first }
    }

    /// The claims whose volumes outlive any one machine in production, each with its folder in the lab.
    package var foldersOfReplicatedClaims: [(claim: String, folder: String)] {
        let claims = items(.claim).filter { $0.about["class"]?.contains("longhorn") == true }
        let mounted = items(.volume)
        return claims.compactMap { claim in
            let folder = mounted.first { $0.claim == claim.name }?.path ?? claim.about["path", default: ""]
            return folder.hasPrefix("/") ? (claim.name, folder) : nil
        }
    }

    /// The volumes of Longhorn that are set to fewer replicas than in an earlier survey of a change.
    package func volumesWithFewerReplicas(than earlier: LabSurvey) -> [(claim: String, was: Int, now: Int)] {
        func replicas(_ volume: Item?) -> Int? {
            volume?.plainValues?["spec.numberOfReplicas"].flatMap { Int($0) }
        }
        let old = earlier.longhornVolumes
        return longhornVolumes.sorted { $0.key < $1.key }.compactMap { claim, volume in
            guard let was = replicas(old[claim]), let now = replicas(volume), now < was else { return nil }
            return (claim, was, now)
        }
    }
}
