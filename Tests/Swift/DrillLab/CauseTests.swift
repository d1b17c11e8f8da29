import Boundary
import Foundation
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// What probes and commands give as the cause of a failure.
struct CauseTests {
    private func pod(_ name: String, container: String) throws -> Pod {
        let json = """
            {"metadata": {"name": "\(name)", "namespace": "system"},
             "status": {"phase": "Running", "containerStatuses": [{"ready": false, \(container)}]}}
            """
        return try JSONDecoder().decode(Pod.self, from: Data(json.utf8))
    }

    @Test func `a crash loop comes first and once, with reason, exit code and restarts`() throws {
        let loop = """
            "restartCount": 4, "state": {"waiting": {"reason": "CrashLoopBackOff"}},
            "lastState": {"terminated": {"reason": "Error", "exitCode": 1}}
            """
        let rebooted = """
            "restartCount": 1, "state": {"running": {}}, "lastState": {"terminated": {"reason": "Unknown", "exitCode": 255}}
            """
        let pods = try [
            pod("app", container: rebooted), pod("dns-a", container: loop), pod("dns-b", container: loop),
            pod("web", container: #""state": {"waiting": {"reason": "ImagePullBackOff"}}"#),
        ]
        #expect(
            PodsReady.problems(of: pods)
                == "system/dns-a and 1 more are in a crash loop (CrashLoopBackOff, exit 1, 4 restarts), "
                + "system/app is Running and not Ready, system/web is ImagePullBackOff and not Ready")
    }

    @Test(arguments: ["Job", "ReplicaSet"])
    func `a pod that failed counts unless it was an attempt of a Job`(owner: String) throws {
        let json =
            #"{"metadata": {"name": "a", "ownerReferences": [{"kind": "\#(owner)"}]}, "status": {"phase": "Failed"}}"#
        #expect(try JSONDecoder().decode(Pod.self, from: Data(json.utf8)).hasEnded == (owner == "Job"))
    }

    @Test func `an error that hits every Application is told once`() throws {
        let applications = try ["erp", "vault"].map { name in
            let json =
                #"{"metadata": {"name": "\#(name)"}, "status": {"conditions": [{"type": "E", "message": "no such host"}]}}"#
            return try JSONDecoder().decode(ApplicationsHealthy.Application.self, from: Data(json.utf8))
        }
        #expect(
            ApplicationsHealthy.problems(of: applications) == [
                "erp, vault are Unknown and Unknown (no such host)"
            ])
    }

    @Test func `a playbook fails by its task, and not by its recap`() {
        let output = """
            TASK [Restore the dump] ********
            fatal: [pi2]: FAILED! => {"changed": true, "msg": "non-zero return code", "stderr": "ls: no dump"}

            TASK [Try something] ********
            fatal: [pi3]: FAILED! => {"msg": "harmless"}
            ...ignoring

            PLAY RECAP ********
            pi2                        : ok=4    changed=1    unreachable=0    failed=1
            pi3                        : ok=9    changed=0    unreachable=0    failed=0

            """
        #expect(FailedTask.of(output) == #"the task "Restore the dump" failed on pi2: ls: no dump"#)
        #expect(FailedTask.of(output + "a later command says this") == nil)
    }
}
