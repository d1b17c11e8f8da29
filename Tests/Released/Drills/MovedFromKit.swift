import DrillKit

/// Uses what has moved out of DrillKit through that import alone.
func useNamesOfKit() async throws -> [Any] {
    let types: [Any.Type] = [
        DrillKit.Drill.self, Experiment.self, ExperimentCase.self, (any Fault).self, HumanHands.self,
        Lab.self,
        LoadTrial.self, LossReport.self, Offsite.self, OffsiteDisk.self, ProfileFolder.self, Relapse.self,
        ServicesProfile.self, DrillKit.Survey.self, Vault.self,
    ]
    let environment = try DrillEnvironment(profile: "lab", provider: "qemu")
    let safe = SafeKeeping(folder: environment.checkout.path)
    return try await [
        types, Providers.all, safe.folder, safe.secrets(), safe.problems(),
        environment.checkout.profile(named: "cluster"),
        HostReport.check(for: environment), HostReport.look(cache: environment.cache, runs: environment.runs),
    ]
}
