import Basics
import DrillEngine
import DrillLab
import Evidence
import Judges
import Machines
import Provisioning

/// Ends each new lease that an app reads as a file, and sees whether the app goes on with the next one.
///
/// It comes last, since it may leave the app broken.
struct RotateLeases: Phase {
    let cause = Verdict.Cause.answers
    let change: ProfileChange
    /// The questions for the lab, with the base's answers.
    let base: Specification?

    /// Finds the operator's object for the Secret `$2` in the namespace `$1`.
    private static let finding = #"""
        lease=$(kubectl -n "$1" get vaultdynamicsecrets -o json | jq -ec --arg secret "$2" \
            '[.items[] | select(.spec.destination.name == $secret)][0] // error("it is no VaultDynamicSecret")')
        """#

    private static let revoking = #"""
        [ ! -e /safe/cluster-keys.json ] || export VAULT_TOKEN=$(jq -r .root_token /safe/cluster-keys.json)
        vault lease revoke -sync -prefix "$(jq -r '"\(.spec.mount)/\(.spec.path)"' <<<"$lease")"
        """#

    /// A new annotation makes the operator read from Vault at once.
    private static let renewing = #"""
        kubectl -n "$1" annotate --overwrite vaultdynamicsecret "$(jq -r .metadata.name <<<"$lease")" drill/rotated=yes
        """#

    /// A new annotation makes the kubelet update a pod's files now, and not within a minute.
    private static let updatingFiles =
        #"kubectl -n "$1" annotate --overwrite pods --all "drill/rotated=$RANDOM""#

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        var rotations: [String: WorkloadRecord.Rotation] = [:]
        for secret in record.change?.workloads?.secretsToRotate ?? [] {
            lab.say("ending the lease of the Secret \(secret), to see whether its app takes the next one")
            do {
                rotations[secret] = try await rotate(secret, in: lab)
            } catch  where !Task.isCancelled {
                rotations[secret] = .notTried("\(error)")
            }
        }
        record.change?.workloads?.rotations = rotations
    }

    private func rotate(_ secret: String, in lab: CaseContext) async throws -> WorkloadRecord.Rotation {
        let testbed = try change.after.testbed(in: lab.system.sandbox)
        @Sendable func run(_ lines: String...) async throws {
            try await testbed.output(
                of: ["bash", "-euo", "pipefail", "-c", lines.joined(separator: "\n"), "rotate"]
                    + secret.split(separator: "/").map(String.init))
        }
        let probes = lab.system.probes
        @Sendable func failure() async -> String? {
            for probe in probes {
                do { try await probe.check() } catch { return "\(probe.name): \(error)" }
            }
            guard let base else { return nil }
            return try? await lab.system.lostPage(of: base)
        }
        try await run(Self.finding, Self.revoking)
        let noticed = try? await eventually(
            "a probe or a page fails", within: .seconds(10) * lab.slowdown, every: .seconds(1)
        ) {
            await failure()
        }
        try await run(Self.finding, Self.renewing)
        guard noticed != nil else { return .unnoticed }
        do {
            return try await eventually(
                "the app works again", within: .seconds(45) * lab.slowdown, every: .seconds(2)
            ) {
                try await run(Self.updatingFiles)
                return await failure() == nil ? .recovered : nil
            }
        } catch is WaitError {
            return await failure().map(WorkloadRecord.Rotation.staysBroken) ?? .recovered
        }
    }
}
