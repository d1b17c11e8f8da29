import Evidence

// A repository may have one lab for its playbooks, and one for its Applications. Each of them sees all files, and
// uses only its own.

extension [RequiredRun] {
    /// These checks, without the complaints of one lab about the files that another lab has applied.
    ///
    /// - Parameter fromTop: Gives a profile's file its path in the repository.
    func sharingAppliedFiles(fromTop: (_ profile: String, _ path: String) -> String) -> Self {
        let applied = Set(
            flatMap { check in
                (check.countedVerdict?.change?.applied ?? []).map { fromTop(check.profile, $0) }
            })
        return map { original in
            guard original.isApply, original.countedVerdict != nil else { return original }
            var check = original
            // A skipped play or an old image is missing from this lab, whatever another one has done with the file.
            check.cases[0].applied?.change?.notApplied.removeAll { file in
                file.miss == nil && applied.contains(fromTop(original.profile, file.path))
            }
            return check
        }
    }
}

extension Verdict.ChangeReport {
    /// Whether other labs have applied all files; it can be true only after `sharingAppliedFiles`.
    var isOnlyForOtherLabs: Bool { appliesNothing == true && notApplied.isEmpty }
}
