import Basics
package import Surveys

/// Decides whether a lab has all that it had before the fault.
package struct SurveyJudge: Codable, Sendable {
    /// What follows from a comparison.
    package struct Ruling: Sendable {
        package fileprivate(set) var objection: Objection?
        /// What leaves the case unproven if nothing fails it later.
        package fileprivate(set) var doubt: String?
        /// What the user can do about either.
        package fileprivate(set) var advice: [String] = []
        package fileprivate(set) var warnings: [String] = []
    }

    private let caseName: String
    var rules: RecoveryRules
    private let before: LabSurvey
    private let history: CaseHistory
    package var learned: LearnedChurn

    package init(
        ofCase name: String, rules: RecoveryRules, before: LabSurvey, history: CaseHistory,
        learned: LearnedChurn
    ) {
        (caseName, self.rules, self.before, self.history, self.learned) = (
            name, rules, before, history, learned
        )
    }

    /// Compares a later survey with the one before the fault, as the newest schema does.
    package func compare(_ after: LabSurvey) -> SurveyComparison {
        SurveyComparison(
            from: before, to: after, churn: learned.churn, allowing: rules.mayDiffer,
            baselines: rules.baselines,
            history: history)
    }

    /// The part of a comparison that counts under the case's schema.
    package func counted(of all: SurveyComparison) -> SurveyComparison {
        rules.accountsForDamage ? all : all.withoutExtras
    }

    package func ruling(on all: SurveyComparison) -> Ruling {
        let found = counted(of: all)
        guard rules.areEnforced else {
            return Ruling(warnings: found.differences.isEmpty ? [] : [warning(of: found, underSchema: 3)])
        }
        var ruling = Ruling(warnings: warnings(of: all, beyond: found))
        ruling.advice = found.advice
        if found.differences.isEmpty {
            if !found.unseen.isEmpty { ruling.doubt = "not seen: \(found.unseen.summary)" }
            if found.isIncomplete {
                ruling.objection = .unproven(
                    "what was read before the fault cannot be read now: \(found.unread.joined(separator: "; "))"
                )
            }
        } else if let doubt = learned.doubt, rules.skipRestart == nil {
            ruling.objection = .unproven(
                "\(found.differences.summary); this may also change without a fault, but the control that would show it has failed: \(doubt)"
            )
        } else {
            ruling.objection = .failed(found.differences.summary)
        }
        return ruling
    }

    /// Warns of what only `schema: 4` would count, and of new file times, and of the losses that a name excuses.
    private func warnings(of all: SurveyComparison, beyond found: SurveyComparison) -> [String] {
        var warnings = all.outdatedDeclarations.sorted { $0.key < $1.key }.map { server, entries in
            "In case `\(caseName)`, remove `\(entries.joined(separator: "` and `"))` from `mayDiffer`. "
                + "The survey can now read `\(server)`, and such an entry can hide the loss of its data."
        }
        if found.differences.isEmpty,
            !all.differences.isEmpty || (found.unseen.isEmpty && !all.unseen.isEmpty)
        {
            warnings.append(warning(of: all, underSchema: 4))
        }
        if !all.tolerated.isEmpty {
            warnings.append(
                "In case `\(caseName)`, logs, caches or backups are gone: \(all.tolerated.map(\.words).joined(separator: "; ").brief). "
                    + "If you need them, restore them, and name their folder under `data`.")
        }
        guard !all.foldersWithNewTimes.isEmpty else { return warnings }
        let folders = all.foldersWithNewTimes.joined(separator: "; ").brief
        return warnings + [
            "In case `\(caseName)`, files came back with new modification times: \(folders). "
                + "If a program reads those times, as a mail server does, restore them too."
        ]
    }

    private func warning(of found: SurveyComparison, underSchema schema: Int) -> String {
        let (result, findings) =
            found.differences.isEmpty ? ("be unproven", found.unseen) : ("fail", found.differences)
        return
            "With `schema: \(schema)`, case `\(caseName)` would \(result): \(findings.summary). \(found.advice[0])"
    }
}
