import Surveys

/// The backups that Longhorn has completed, as its own objects say.
///
/// Longhorn saves the blocks of a volume, so no file on that volume is seen to be read.
struct VolumeBackups {
    /// The names of the backups of each Longhorn volume, by its claim, such as `tools/data-vault-0`.
    private let byClaim: [String: Set<Substring>]

    /// Prints a line for each volume that has a claim: the claim, and then the names of its backups.
    private static let listing = #"""
        kubectl get volumes.longhorn.io,backups.longhorn.io --all-namespaces --request-timeout=60s --output=json | jq -r '
            [.items[] | select(.kind == "Backup" and .status.state == "Completed")] as $backups
            | .items[] | select(.kind == "Volume") | .metadata.name as $volume
            | .status.kubernetesStatus | select(.pvcName != "" and .lastPVCRefAt == "")
            | ["\(.namespace)/\(.pvcName)", ($backups[] | select(.status.volumeName == $volume).metadata.name)] | join(" ")'
        """#

    init(lines: [String]) {
        let rows = lines.map { $0.split(separator: " ") }.filter { !$0.isEmpty }
        byClaim = Dictionary(rows.map { (String($0[0]), Set($0.dropFirst())) }) { $0.union($1) }
    }

    /// Asks the cluster, but only if the survey has found a volume of Longhorn.
    init(in lab: LabAccess, surveyedAs survey: LabSurvey) async throws {
        self.init(
            lines: survey.longhornVolumes.isEmpty ? [] : try await lab.lines(of: LabCommand(Self.listing)))
    }

    /// The claims that have a backup which `earlier` does not have.
    func claims(savedSince earlier: Self) -> Set<String> {
        Set(byClaim.filter { claim, names in !names.isSubset(of: earlier.byClaim[claim] ?? []) }.keys)
    }
}
