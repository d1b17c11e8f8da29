import Apply
import ArgumentParser
import DrillEngine
import DrillManifest
import Evidence
import Judges

/// Rehearses a change on the lab of its base.
struct ApplyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "apply",
        abstract: "Apply your change to a lab built from its base, and check the result.",
        discussion: """
            Restores the lab of the base revision and starts its clients. Then it applies the working tree's \
            changed files as production would. `changes` in profile.yml says how; by default the plays run \
            again. An image under `images` is built for both revisions. It prints what the change has done, with its losses first.

            Settings and programs may change, but no data may be lost. The lab must stay healthy, its scheduled \
            jobs must still save what they saved, and it must survive a reboot. \
            docs/guides/02-charts.md has the details.

            If the lab has several repositories, run it in any of them. It applies that one's change, and the \
            uncommitted edits of the others. A change of planned-only roots is only planned, and starts no machine.

            The gate counts the verdict if everything was committed, and the gate uses the same base.

            At a terminal, two spare labs then get ready in the background: this base, and the lab with your \
            change as the next base. They end after 15 minutes, or with `drillctl down`. DRILL_SPARE=0 starts none.

            Exits 0 when the change passed, 1 when it did not, 2 when it could not be applied, and 3 when no \
            changed file can take effect in the lab.

            Examples:
              $ drillctl apply                      the whole branch
              $ drillctl apply --base HEAD          what is not committed yet
              $ drillctl apply --may-differ 'db: column customers.fax'
              $ drillctl apply --may-differ 'outage: 2m'
              $ drillctl apply --image shop.tar     an image that CI has built
              $ drillctl apply --after RealBackup   on last night's data
              $ drillctl apply --bad-night          also twice, and with a revert
            """)

    @Option(
        help: ArgumentHelp(
            "The revision that production runs. By default the remote's default branch, or HEAD without a remote.",
            valueName: "rev"))
    var base: String?
    @Option(
        help: ArgumentHelp(
            "First run this drill in the same sandbox. With `realBackups`, the change so meets production's data.",
            valueName: "drill"))
    var after: String?
    @Option(
        help: ArgumentHelp(
            "An archive of `docker save`. Its image takes the place of the one with that name. Repeat it for each archive.",
            valueName: "file"), completion: .file())
    var image: [String] = []
    @Flag(help: "Also apply the change twice, and take it back as `git revert` would.") var badNight = false
    @OptionGroup var losses: DeclaredLosses
    @Option(
        help: ArgumentHelp(
            "Save what the change was judged by in this folder, for this project's own tests.",
            valueName: "folder", visibility: .hidden))
    var record: String?
    @OptionGroup var choice: ProfileChoice
    @OptionGroup var output: OutputChoice

    func run() async throws {
        if Reporter.shared.level == .normal { Reporter.shared.showCases(.brief) }
        var environment = try choice.environmentForRun()
        environment.settings.recordings = record
        var rehearsal = try Rehearsal(
            in: environment, since: base, mayDiffer: losses.mayDiffer, archives: image)
        defer { rehearsal.remove() }
        tell(rehearsal.heading)
        rehearsal = try await rehearsal.buildingImages()
        rehearsal.firstDrill = after
        if badNight { rehearsal.variants += Verdict.ChangeVariant.allCases }
        let outcome = try await rehearsal.run()
        environment.leaveSpares(rehearsal.spares(after: outcome))
        switch outcome {
        case .passed: return
        case .nothingToApply: throw ExitStatus.nothingToApply
        case .notPassed, .notApplied: throw ExitStatus.no
        }
    }
}

/// The option `--may-differ` of `apply` and `gate --run`, which declares an intended loss.
struct DeclaredLosses: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "A loss that this change is meant to cause. Copy the entry from the verdict. Repeat it for each loss.",
            valueName: "entry"))
    var mayDiffer: [String] = []

    func validate() throws {
        for entry in mayDiffer where entry.hasPrefix(DeclaredOutage.prefix) && DeclaredOutage(entry) == nil {
            throw ValidationError("`\(entry)` has no duration. Write it as in --may-differ 'outage: 2m'.")
        }
        if let entry = mayDiffer.first(where: { $0.wholeMatch(of: /[^:]+: .*\S|backup of job .+/) == nil }) {
            throw ValidationError(
                "`\(entry)` is not an entry. Write the place, the kind and the name, as in --may-differ 'db: table sessions'."
            )
        }
    }
}
