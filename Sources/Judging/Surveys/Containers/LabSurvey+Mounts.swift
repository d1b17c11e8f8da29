extension LabSurvey {
    /// The names of the claims whose volumes no claim has in a later survey.
    package func claims(withoutTheirVolumesIn later: LabSurvey) -> [String] {
        let kept = Set(later.items(.claim).map { $0.about["uid"] })
        return items(.claim).filter { $0.about["uid"] != nil && !kept.contains($0.about["uid"]) }.map(\.name)
    }

    /// Sentences on the data that a container no longer sees after a change, and on what could not be read of that.
    package func hiddenData(in later: LabSurvey) -> (hidden: [String], doubts: [String]) {
        let data = DataItems(in: self, origins: Origins())
        let findings = LocatedData(data, from: self, to: later, origins: Origins(), churn: Churn()).findings
        let hidden = findings.filter(\.isHidden)
        return (
            hidden.filter { $0.doubt == nil }.map(\.words),
            hidden.filter { $0.doubt != nil }.map(\.words) + later.unread.map { "not read: \($0)" }
        )
    }
}
