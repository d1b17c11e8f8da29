import DrillLab
import Evidence
import Judges
import Machines
import Surveys

/// Searches the lab for the secrets of its secret store: once before the fault, and once after the recovery.
struct SearchSecrets: Phase {
    let cause = Verdict.Cause.leftBehind

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        let isAfterFault = record.injected != nil
        guard record.survey != nil, isAfterFault == (record.secrets != nil) else { return }
        try await record.doubtOnError(cause, "the lab could not be searched for its secrets") { record in
            let secrets = try lab.draft.secrets(lab.system.sandbox.safe)
            let found = try await lab.system.places(of: secrets)
            guard isAfterFault else {
                record.secrets = SecretsRecord(before: found)
                return
            }
            record.secrets?.after = found
            record.secrets?.renewed = Set(secrets.keys).subtracting(lab.secrets.keys)
        }
    }
}
