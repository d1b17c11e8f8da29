import ArgumentParser
import DNSRules
import DrillLab
import DrillManifest
import Evidence
import Foundation

/// Checks an OpenTofu plan against the rules of the gate `Plan`, without a sandbox.
struct PlanCheck: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan-check",
        abstract: "Check an OpenTofu plan for deletions and DNS changes.",
        discussion: """
            Refuses the deletion or replacement of a protected resource, any DNS change outside the \
            throwaway zone, and a zone that no longer works. Until you declare it with --may-differ, it also \
            refuses to delete or replace anything else, to send mail elsewhere, or to remove a mail record, a sender, a \
            name or a tunnel. Of the plan's values, it prints only those of DNS records that are not sensitive. \
            It needs no sandbox; `drillctl run Plan` makes the plans in one.

            The patterns and the zone come from the profile's gate Plan. If you give --protect or --zone-id, only those \
            options apply, unless you also give --profile. docs/reference/plan.md explains the rules.

            Exits 0 when nothing is refused, 1 when something is, 2 when the file is not a plan or --profile \
            has no gate Plan.

            Example:
              $ tofu plan -out=plan && tofu show -json plan | drillctl plan-check -
            """)

    @Argument(help: "The output of `tofu show -json`; - for standard input.") var file: String
    @Option(help: ArgumentHelp("The profile whose rules apply.", valueName: "name")) var profile: String?
    @Option(
        help: ArgumentHelp("A type or an address to protect. May be repeated.", valueName: "pattern"),
        transform: { text in
            guard let pattern = ResourcePattern(text) else {
                throw ValidationError("expected \(ResourcePattern.expected)")
            }
            return pattern
        })
    var protect: [ResourcePattern] = []
    @Option(help: ArgumentHelp("The throwaway zone's zone_id.", valueName: "id")) var zoneId: String?
    @Option(help: ArgumentHelp("That zone's domain.", valueName: "domain")) var zoneName: String?
    @Flag(help: "Has no effect, since the rules are always strict.") var strict = false
    @OptionGroup var losses: DeclaredLosses
    @Flag(help: "Print one JSON object.") var json = false

    private struct Answer: Encodable {
        let passed: Bool
        let changes: [PlanReview.ReviewedResource]
        let findings: [DNSFinding]
        let unmatched: [String]
    }

    func validate() throws {
        if zoneId?.isEmpty == true { throw ValidationError("--zone-id is empty") }
        if zoneName != nil, zoneId == nil { throw ValidationError("--zone-name needs --zone-id") }
    }

    func run() throws {
        let rules = try rules()
        let name = file == "-" ? "standard input" : file
        let review = rules.review(try TofuPlan(json: read(), name: name))
        if json {
            let fields = Answer(
                passed: review.passes, changes: review.changes, findings: review.findings,
                unmatched: review.unmatched)
            answer(try EvidenceJSON.text(fields))
        } else {
            show(review, of: name)
        }
        for note in review.notes { tell(note.withoutControls) }
        for entry in rules.mayDiffer where !review.usedDeclarations.contains(entry) {
            tell("the entry `\(entry)` of --may-differ matched nothing")
        }
        if !review.passes { throw ExitStatus.no }
    }

    private func show(_ review: PlanReview, of name: String) {
        let isZoneRefused = review.findings.contains { $0.result == .refused }
        var lines = review.changes.map { change in
            let result = change.isRefused ? "REFUSED" : isZoneRefused ? "planned" : "allowed"
            return "\(result)  \(change)\(change.isDeclared ? " (declared)" : "")"
        }
        for finding in review.findings {
            switch finding.result {
            case .refused: lines.append("REFUSED  \(finding)")
            case .declared: lines.append("allowed  \(finding) (declared)")
            case .warning: lines.append("warning  \(finding)")
            }
            lines += finding.values.map { "           \($0)" }
        }
        if let options = review.declaration { lines.append("If this is meant, add \(options)") }
        for line in lines { answer(line.withoutControls) }
        if !review.unmatched.isEmpty {
            tell("no resource of this plan matches \(review.unmatched.joined(separator: ", "))")
        }
        answer("\(name): \(review.summary); \(review.passes ? "nothing" : "\(review.refusedCount)") refused")
    }

    private func rules() throws -> PlanRules {
        var rules = PlanRules()
        if profile != nil || (protect.isEmpty && zoneId == nil) {
            let checkout = try Checkout()
            let name = profile ?? checkout.chosenProfile()
            let own = try checkout.project(ofProfile: name).profile(named: name).planGate?.rules
            guard own != nil || profile == nil else {
                throw DrillError(
                    "profile \(name) has no gate Plan", next: "name another, or leave --profile out")
            }
            rules = own ?? rules
        }
        rules.protected += protect
        rules.mayDiffer = losses.mayDiffer
        if let zoneId { rules.throwawayZone = ThrowawayZone(id: zoneId, name: zoneName) }
        return rules
    }

    /// Reads until the end or just past the limit, so that the file may be a pipe.
    private func read() throws -> Data {
        let handle = file == "-" ? FileHandle.standardInput : FileHandle(forReadingAtPath: file)
        guard let data = try? handle.map({ try $0.read(upToCount: TofuPlan.largestSize + 1) ?? Data() })
        else {
            let exists = FileManager.default.fileExists(atPath: file)
            throw DrillError("\(file) \(exists ? "cannot be read as a file" : "does not exist")")
        }
        return data
    }
}
