import Basics
import DrillLab
import DrillManifest
import Foundation
import Surveys

extension Profile {
    /// Those of a survey's files and of the words in its Secrets that this profile's repositories have too, by their digests.
    func digests(sharedWith survey: LabSurvey) -> Set<String> {
        let paths = (manifest.files.tree?.paths ?? ProvisioningInputs(of: self).all) + filesOfClones
        let sizes = Set(survey.items(.file).compactMap { $0.facts["size"].flatMap { Int($0) } })
        let wantedWords = survey.wordDigests
        var found: Set<String> = []
        var words: Set<String> = []
        for file in paths.map(profileFiles.hostPath) {
            guard let about = try? FileManager.default.attributesOfItem(atPath: file),
                about[.type] as? FileAttributeType == .typeRegular, let size = about[.size] as? Int
            else { continue }
            let mayHaveWords = !wantedWords.isEmpty && size < 1 << 20
            guard mayHaveWords || sizes.contains(size), let digest = RunningDigest.of(file: file) else {
                continue
            }
            found.insert(String(digest.prefix(16)))
            guard mayHaveWords, let text = try? String(contentsOfFile: file, encoding: .utf8) else {
                continue
            }
            words.formUnion(text.components(separatedBy: Self.betweenWords).filter { $0.utf8.count >= 8 })
        }
        // In YAML, a value may end with the bracket of its mapping.
        let bare = words.map { $0.trimmingCharacters(in: CharacterSet(charactersIn: "{}[]()")) }
        found.formUnion(words.union(bare).map { String($0.utf8.sha256.prefix(16)) })
        return found.intersection(survey.contentDigests.union(wantedWords))
    }

    /// As `WORD` in `survey/manifests.py` has it.
    private static let betweenWords = CharacterSet(charactersIn: " \t\r\n\"':@=,/;&?")
}
