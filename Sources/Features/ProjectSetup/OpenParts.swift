import Boundary
package import DrillLab
import DrillManifest
import Foundation
package import StrictYAML

/// The probe, the store and the drill that the first `init` has left open, and that the second one fills in.
///
/// A part that the user has begun to edit is his own, since `init` no longer replaces it.
package struct OpenParts {
    /// The drills that have only TODOs.
    package let drills: [String]
    private let lines: Set<Int>

    package init(of profile: Profile) {
        let manifest = HostFiles.text("\(profile.folder)/\(ProfileManifest.fileName)") ?? ""
        let machines = profile.manifest.machines.map(\.name)
        func lines(of drafts: [String]) -> [Int] {
            drafts.filter { ProjectDraft.isUnedited($0, in: manifest) }.flatMap { draft in
                let first = manifest.components(separatedBy: draft)[0].count { $0 == "\n" } + 1
                return first..<first + draft.count { $0 == "\n" }
            }
        }
        let ofDrills = profile.manifest.drills.map(\.name).map { drill in
            (drill: drill, lines: lines(of: machines.map { ProjectDraft.openDrill(drill, on: $0) }))
        }
        drills = ofDrills.filter { !$0.lines.isEmpty }.map(\.drill)
        self.lines = Set(
            lines(of: [ProjectDraft.openProbe] + machines.map(ProjectDraft.openStore))
                + ofDrills.flatMap(\.lines))
    }

    package var isEmpty: Bool { lines.isEmpty }

    package func contains(_ todo: YAMLError) -> Bool { lines.contains(todo.line ?? 0) }
}
