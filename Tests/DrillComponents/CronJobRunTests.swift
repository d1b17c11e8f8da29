import Boundary
import Foundation
import Testing

@testable import LabComponents
@testable import LabInfrastructure
@testable import ManifestRuntime

/// The script of `cronjob.run`, with a stand-in for kubectl whose job has had a failed pod when it is first asked.
struct CronJobRunTests {
    @Test func `a suspended CronJob never runs`() async throws {
        let kubectl = "kubectl() { [[ $* = *spec.suspend* ]] && echo true; }\n"
        let ended = try await HostCommand.run(
            ["bash", "-euc", kubectl + CronJobRun("tools/backup").script], deadline: .seconds(120))
        #expect(ended.exit == 78 && ended.errorText == "it is suspended\n")
    }

    @Test(arguments: [("SuccessCriteriaMet Complete", true), ("FailureTarget Failed", false)])
    func `only the job's own end counts, and not that of its first pod`(conditions: String, succeeds: Bool)
        async throws
    {
        let fixture = try ProfileFixture()
        defer { withExtendedLifetime(fixture) {} }
        let kubectl = """
            kubectl() {
                case $* in
                    *status.failed*) echo /1 ;;
                    *status.conditions*) [ ! -e "$0/asked" ] || echo \(conditions); touch "$0/asked" ;;
                esac
            }

            """
        let ended = try await HostCommand.run(
            [
                "bash", "-euo", "pipefail", "-c", kubectl + CronJobRun("tools/backup").script,
                fixture.folder.path,
            ],
            deadline: .seconds(120))
        #expect(ended.succeeded == succeeds, "\(ended.lastWords)")
    }
}
