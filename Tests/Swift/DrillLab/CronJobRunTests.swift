import Boundary
import Foundation
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// The script of `cronjob.run`, with a stand-in for kubectl whose job has had a failed pod when it is first asked.
struct CronJobRunTests {
    @Test func `a suspended CronJob never runs`() async throws {
        let kubectl = "kubectl() { [[ $* = *spec.suspend* ]] && echo true; }\n"
        let ended = try await HostCommand.run(
            ["bash", "-euc", kubectl + CronJobRun("tools/backup").script], deadline: .seconds(120))
        #expect(ended.exit == 78 && ended.errorText == "it is suspended\n")
    }

    @Test func `an event that keeps its own pod from starting ends the wait, and is quoted`() async throws {
        let kubectl = """
            kubectl() {
                case $* in
                    *create*) echo job.batch/drill-1 ;;
                    *events*)
                        echo 'drill-12-abcde Failed: Error: secret "other" not found'
                        echo 'drill-1-abcde FailedMount: failed to sync secret cache: timed out'
                        echo "drill-1-abcde Failed: Error: couldn't find key word in Secret tools/login" ;;
                esac
            }

            """
        let ended = try await HostCommand.run(
            ["bash", "-euo", "pipefail", "-c", kubectl + CronJobRun("tools/backup").script],
            deadline: .seconds(100))
        #expect(ended.exit == 1)
        #expect(
            ended.errorText
                == "its job cannot start: Failed: Error: couldn't find key word in Secret tools/login\n")
    }

    @Test(arguments: ["status.failed", "restartCount"])
    func `a second failed try ends the wait, and its error is quoted`(field: String) async throws {
        let kubectl = """
            kubectl() {
                case $* in
                    *\(field)*) echo 2 ;;
                    *logs*) printf 'Found 2 pods\\nfind: unrecognized: -delete\\n\\nUsage: find\\n  -quit\\n' ;;
                esac
            }

            """
        let ended = try await HostCommand.run(
            ["bash", "-euo", "pipefail", "-c", kubectl + CronJobRun("tools/backup").script],
            deadline: .seconds(100))
        #expect(ended.exit == 1 && ended.errorText == "its job has failed: find: unrecognized: -delete\n")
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
