import Basics
import Evidence
import Judges
import Operator

extension CaseRecord {
    /// Copies the lines `sandbox warning: …` and `sandbox note: …` from the output of the steps into the verdict.
    ///
    /// Such a line says that an Ansible command had help that production would not give. For example, the sandbox supplied
    /// its inventory. After a warning, the step has not shown that it works in production.
    mutating func addSandboxRemarks(of outcome: SectionOutcome) {
        // After a restore of a production backup, the output may contain real data, which must not reach the verdict.
        guard !mayQuoteBackup else { return }
        for step in outcome.steps {
            let lines = "\(step.stdout)\n\(step.stderr)".split(whereSeparator: \.isNewline)
            for line in lines where line.hasPrefix("sandbox ") {
                guard let match = line.wholeMatch(of: /sandbox (warning|note): (.+)/) else { continue }
                let (_, severity, words) = match.output
                let sentence = "\(outcome.file):\(step.line): \(words.asQuote)"
                if severity == "warning" {
                    doubts.append(.unproven(.section, Explanation([sentence])))
                } else {
                    draft.noteOnce(sentence)
                }
            }
        }
    }
}
