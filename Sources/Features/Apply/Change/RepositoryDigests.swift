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
            words.formUnion(Self.phrases(in: text))
        }
        // In YAML, a value may end with the bracket of its mapping.
        let bare = words.map { $0.trimmingCharacters(in: CharacterSet(charactersIn: "{}[]()")) }
        found.formUnion(words.union(bare).map { String($0.utf8.sha256.prefix(16)) })
        return found.intersection(survey.contentDigests.union(wantedWords))
    }

    /// As `PHRASE` in `survey/secret_words.py` has them.
    private static func phrases(in text: String) -> [String] {
        let runs = text.utf8.split { $0 != UInt8(ascii: " ") && isalpha(Int32($0)) == 0 }
        return runs.filter { $0.count(where: { $0 == UInt8(ascii: " ") }) >= 2 }.map {
            String(decoding: $0, as: UTF8.self).trimmingCharacters(in: .whitespaces)
        }
    }

    /// As `WORD` has it there.
    private static let betweenWords = CharacterSet(charactersIn: " \t\r\n\"':@=,/;&?")
}
