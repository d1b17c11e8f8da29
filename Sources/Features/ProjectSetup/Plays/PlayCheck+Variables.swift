import Basics
import Boundary
import DrillManifest
import Machines
import Provisioning
import Runbooks

extension PlayCheck {
    /// One note for each variable without a value; the variables that an example file defines share one note.
    func notes(on missing: [PlayReading.MissingVariable]) -> [String] {
        let examples = (manifest.files.tree?.paths ?? []).filter {
            $0.fileName.contains(/(?i)(^|[._-])(example|sample|dist|template)s?($|\.ya?ml$)/)
        }
        var open = missing
        var notes: [String] = []
        for example in examples {
            let text = "\n" + (HostFiles.text("\(manifest.files.folder)/\(example)") ?? "")
            let names = open.filter { !$0.isEncrypted && text.has("\n\($0.name):") }.map(\.name).distinct
            guard !names.isEmpty else { continue }
            open.removeAll { names.contains($0.name) }
            notes.append(
                "these variables have no value: \(names.inWords); "
                    + "name \(example), or a copy of it with stand-ins, under `vars`")
        }
        return notes
            + open.map {
                "\($0.file):\($0.line): \($0.name) \($0.isEncrypted ? "is encrypted" : "has no value"); give it a stand-in under `vars`"
            }
    }
}
