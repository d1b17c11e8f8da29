import Evidence
import Judges
import Operator

extension CaseRecord {
    /// Copies the remarks of `run_ansible.py` from the output of the steps into the verdict.
    ///
    /// That script prints a line such as `sandbox warning: …` if a step had easier conditions in the sandbox than
    /// it would have in production.
    mutating func addSandboxRemarks(of outcome: SectionOutcome) {
        guard !mayQuoteBackup else { return }
        for step in outcome.steps {
            let lines = "\(step.stdout)\n\(step.stderr)".split(whereSeparator: \.isNewline)
            for line in lines where line.hasPrefix("sandbox ") {
                guard let match = line.wholeMatch(of: /sandbox (warning|note): (.+)/) else { continue }
                let (_, weight, words) = match.output
                let sentence = "\(outcome.file):\(step.line): \(words)"
                if weight == "warning" { draft.warn(sentence) } else { draft.noteOnce(sentence) }
            }
        }
    }
}
