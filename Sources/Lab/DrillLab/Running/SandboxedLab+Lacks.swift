import Boundary
import DrillManifest
import Machines
import Operator
import Provisioning

/// Finds out whether a step failed because the sandbox lacks something, and not because the runbook is wrong.
extension SandboxedLab {
    func lack(shownBy step: StepRecord) async -> Explanation? {
        let lack = SandboxLack(
            hasSecretVariables: profile.manifest.files.tree.map { $0.paths.contains(where: $0.isEncrypted) }
                ?? false,
            programs: ProgramList(of: profile.manifest).programs(in: sandbox),
            refusedNames: await (try? sandbox.network)?.resolver?.unknownNames ?? [])
        return lack.behind(
            step.reason ?? "", output: "\(step.stdout.suffix(2000))\n\(step.stderr.suffix(2000))")
    }
}

/// Something that production has and a sandbox lacks.
struct SandboxLack {
    /// Whether the repository has files of variables that no sandbox gets.
    let hasSecretVariables: Bool
    /// The names of the programs that the healthy lab had; nil if they are not known.
    let programs: Set<String>?
    /// The host names that the lab has looked up, and that do not resolve in it.
    let refusedNames: [String]

    /// What has made a step fail, and how to supply it; nil if the runbook is to blame.
    func behind(_ reason: String, output: String) -> Explanation? {
        if output.contains(/undecryptable|no vault secrets|Decryption failed/)
            || hasSecretVariables && reason.contains("' is undefined")
        {
            return Explanation(
                ["a sandbox gets no encrypted variables"],
                next: "Give this one a stand-in, in the file under `vars` of `provision`.")
        }
        if let module = output.firstMatch(of: /resolve module\/action '(.*?)'/)?.1 {
            return Explanation(
                ["the sandbox's Ansible has no module \(module.asQuote)"],
                next: "Add its collection to `ansible.requirements`.")
        }
        if let package = reason.firstMatch(
            of: /(?:No package matching '|Unable to locate package )([\w.+-]+)/)?.1
        {
            return Explanation(
                ["the sandbox does not offer the package \(package.asQuote)"],
                next: "If Debian has it, add it to `image.offers`.")
        }
        if let found = reason.firstMatch(
            of: /([\w.+-]+): command not found|sh: \d+: ([\w.+-]+): not found|required executable "([\w.+-]+)/
        ),
            let program = found.1 ?? found.2 ?? found.3, programs?.contains(String(program)) == false
        {
            return Explanation(
                ["the lab has never had the program \(program.asQuote)"],
                next:
                    "If production has it, add it to `image.packages` or to `tools`. Otherwise correct the step."
            )
        }
        guard WallRule.named(by: output) == .names, let host = refusedNames.last(where: output.contains)
        else { return nil }
        return Explanation(
            ["the sandbox has no host \(host)"],
            next:
                "Add it to the `aliases` of a machine, or to `downloads.duringDrills` if it is a public site."
        )
    }
}
