/// The changes to a lab's settings files, database logins and primary servers between two surveys.
///
/// Backup jobs may depend on each of these.
package struct SetUpChange: Sendable {
    /// The files of settings whose content has changed, each as `MACHINE: PATH`.
    package let editedSettings: [String]
    /// The old primary after a failover; nil if no replica has become a primary.
    package let replacedPrimary: LabSurvey.Item?
    private let hasNewSettings: Bool
    private let hasOtherLogins: Bool

    package init(from before: LabSurvey, to after: LabSurvey, churn: Churn = Churn()) {
        let earlier = before.itemsByID
        let settingsFiles = after.items(.file).filter(Self.isSettingsFile)
        let editedFiles = settingsFiles.filter { new in
            guard churn.changes[new.id] == nil, let old = earlier[new.id] else { return false }
            return old.facts["content"] != new.facts["content"]
        }
        editedSettings = editedFiles.map { file in "\(file.place): \(file.name)" }
        hasNewSettings = settingsFiles.contains { file in
            earlier[file.id] == nil && !churn.added.contains(file.id)
        }
        hasOtherLogins = after.items(.server).contains { new in
            guard let old = earlier[new.id] else { return false }
            return old.about["logins"] != new.about["logins"]
        }
        replacedPrimary = Self.findReplacedPrimary(from: before, to: after)
    }

    private static func isSettingsFile(_ file: LabSurvey.Item) -> Bool {
        let isCacheOrBackup = file.looksLike != nil
        let isRewrittenByProgram = file.isWhole
        let identifiesMachine = file.about["identity"] != nil
        return file.isConfiguration && !isCacheOrBackup && !isRewrittenByProgram && !identifiesMachine
    }

    private static func findReplacedPrimary(from before: LabSurvey, to after: LabSurvey) -> LabSurvey.Item? {
        let newPrimaries = after.items(.server).filter { $0.about["primaryOf"] != nil }
        let newPrimaryIDs = Set(newPrimaries.map(\.id))
        for server in before.items(.server) where !server.isReplica {
            let replicaIDs = before.replicas(of: server).map(\.id)
            if !newPrimaryIDs.isDisjoint(with: replicaIDs) { return server }
        }
        return nil
    }

    package var altersTheLab: Bool {
        !editedSettings.isEmpty || hasNewSettings || hasOtherLogins || replacedPrimary != nil
    }
}
