package import DrillManifest
import StrictYAML

extension ProfileManifest {
    /// One note for each `confirm` that seems to read a log, and so would still succeed after a good recovery.
    package var notesOnConfirms: [String] {
        drills.flatMap(\.cases).flatMap(\.confirm).compactMap { node in
            guard let keys = try? node.anyMapping(), keys["history"] == nil,
                let command = try? keys["run"]?.string(),
                command.contains(/\b(journalctl|dmesg)\b|\/var\/log\/|\b(docker|podman|kubectl)\b.* logs\b/)
            else { return nil }
            let note =
                "the case fails if this log still shows the fault after the recovery; then add `history: true`"
            return "\(node.error(note))"
        }
    }
}
