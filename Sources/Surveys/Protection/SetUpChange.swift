/// The changes to a lab's settings, accounts and roles, on which its backups may depend.
package struct SetUpChange: Sendable {
    /// The files of settings that have another content, as `MACHINE: PATH`.
    package let editedSettings: [String]
    /// The server that was the primary, if one of its replicas is a primary now.
    package let replacedPrimary: LabSurvey.Item?
    private let hasNewSettings: Bool
    private let hasOtherLogins: Bool

    package init(from before: LabSurvey, to after: LabSurvey, churn: Churn = Churn()) {
        let earlier = before.itemsByID
        let files = after.items(.file).filter {
            $0.isConfiguration && $0.looksLike == nil && !$0.isWhole && $0.about["identity"] == nil
        }
        editedSettings = files.filter { new in
            churn.changes[new.id] == nil
                && earlier[new.id].map { $0.facts["content"] != new.facts["content"] } == true
        }.map { "\($0.place): \($0.name)" }
        hasNewSettings = files.contains { earlier[$0.id] == nil && !churn.added.contains($0.id) }
        let servers = after.items(.server)
        hasOtherLogins = servers.contains { new in
            earlier[new.id].map { $0.about["logins"] != new.about["logins"] } == true
        }
        let promoted = Set(servers.filter { $0.about["primaryOf"] != nil }.map(\.id))
        replacedPrimary = before.items(.server).first {
            !$0.isReplica && before.replicas(of: $0).contains { promoted.contains($0.id) }
        }
    }

    package var altersTheLab: Bool {
        !editedSettings.isEmpty || hasNewSettings || hasOtherLogins || replacedPrimary != nil
    }
}
