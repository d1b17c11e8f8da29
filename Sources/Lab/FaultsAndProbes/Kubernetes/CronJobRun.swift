package import Provisioning
import StrictYAML

/// `cronjob.run`: runs a CronJob's job now, as its schedule would, and waits until it has succeeded.
package struct CronJobRun: Action, Component {
    static let keys = ["cronJob", "timeout"]

    package let cronJob: ObjectName
    private var timeout = Duration.seconds(120)

    package init(_ name: String) { cronJob = ObjectName(name) }

    init(_ keys: YAMLMapping, _ components: Components) throws {
        cronJob = try ObjectName(keys.require("cronJob"))
        timeout = try keys["timeout"]?.duration() ?? timeout
    }

    package var summary: String { "the CronJob \(cronJob)" }
    package var target: String { "the lab" }

    /// Texts in warning events that mean that a pod will never start: it refers to something missing, or is refused.
    private static let obstacles = [
        "not found", "couldn't find key", "references non-existent", "violates PodSecurity", " is invalid: ",
        "must specify ", "runAsNonRoot", "InvalidImageName",
    ]

    /// The script that runs the job; it deletes the job afterwards, since its pod would block the deletion of its claims.
    package var script: String {
        #"""
        k() { \#(cronJob.kubectl) "$@"; }
        suspended=$(k get cronjob \#(cronJob.name) --output='jsonpath={.spec.suspend}')
        [ "$suspended" != true ] || { echo "it is suspended" >&2; exit \#(JobNeverRuns.status); }
        job=$(k create job "drill-$RANDOM$RANDOM" --from=cronjob/\#(cronJob.name) --output=name)
        trap 'k delete "$job" --wait=false >/dev/null' EXIT
        # The warnings about the job and its pods.
        warnings() {
            k get events --field-selector=type=Warning \
                --output='jsonpath={range .items[*]}{.involvedObject.name} {.reason}: {.message}{"\n"}{end}' |
                sed -nE "s/^${job#*/}(-[^ ]+)? //p"
        }
        # Each try is a new pod, or with `restartPolicy: OnFailure` a restart of its container.
        failures() {
            { k get "$job" --output='jsonpath={.status.failed}{"\n"}'
                k get pods --selector="job-name=${job#*/}" --output='jsonpath={..restartCount}'; } |
                grep -oE '[0-9]+' | sort -n | tail -n 1
        }
        # A program that refuses an option prints its help after the error.
        last_words() {
            k logs "$job" --all-containers --tail=200 2>&1 | sed -E '/^([Uu]sage:|BusyBox v|Try .*--help)/,$d' | grep . | tail -n 1
        }
        fail() { echo "its job has failed: $(last_words || true)" >&2; exit 1; }
        # One try that fails is not the end. After two, Kubernetes would only repeat them for minutes.
        until ended=$(k get "$job" --output='jsonpath={.status.conditions[?(@.status=="True")].type}')
            [[ " $ended " =~ \ (Complete|Failed)\  ]]; do
            seen=$([ "$SECONDS" -lt 2 ] || warnings || true)
            if obstacle=$(grep -m 1 -E "^Failed[A-Za-z]*: .*(\#(Self.obstacles.joined(separator: "|")))" <<<"$seen"); then
                echo "its job cannot start: $obstacle" >&2; exit 1
            fi
            [ "$SECONDS" -lt 2 ] || [ "$(failures || echo 0)" -lt 2 ] || fail
            if [ "$SECONDS" -ge \#(timeout.components.seconds) ]; then
                echo "its job has not ended after $SECONDS s${seen:+: ${seen##*$'\n'}}" >&2; exit 1
            fi
            sleep 0.5
        done
        [[ $ended != *Failed* ]] || fail
        """#
    }

    package func perform(in testbed: Testbed) async throws {
        try await testbed.runJob(summary, by: script, timeout: timeout + .seconds(30))
    }
}
