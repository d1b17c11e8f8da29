import Basics
import Evidence
import Judges
import Surveys
import Testing

@testable import Apply
@testable import DrillEngine
@testable import DrillLab

struct ChangeBlameTests {
    private func objection(
        to error: String, from old: String = "", to new: String = "", broken: [BrokenService] = []
    ) -> Objection {
        let base = LabSurvey(items: [.init(.file, "/opt/old/run", in: "box")])
        return ChangeBlame(oldTexts: [old], newTexts: [new], base: base, offeredPackages: ["treee"])
            .objection(
                to: ChangeFailure(
                    DrillError(error), isOfAStep: true, broken: broken, wait: .init(from: 0, to: 9)))
    }

    @Test func `a variable without a value is the change's fault only if the change has removed it`() {
        #expect(objection(to: "'relay' is undefined", to: "host = {{ relay }}").result == .unproven)
        #expect(objection(to: "'relay' is undefined", from: "relay: a", to: "relays: a").result == .failed)
    }

    @Test func `a missing file is production's only if the change names it and the base has not had it`() {
        #expect(objection(to: "/etc/a.pem: No such file", to: "cert /etc/a.pem").result == .unproven)
        #expect(objection(to: "/etc/a.pem: No such file").result == .failed)
        #expect(objection(to: "/opt/old/run: No such file", to: "mv /opt/old/run /opt/new").result == .failed)
    }

    @Test func `a package that was not offered is unproven, and one that Debian lacks fails`() {
        #expect(objection(to: "No package matching 'tree' is available").result == .unproven)
        #expect(objection(to: "No package matching 'treee' is available").result == .failed)
    }

    @Test func `a dead service comes first with its own error, and a busy host does not excuse it`() {
        let unit = BrokenService(
            name: "unit web.service on box", shortName: "web.service", hasDied: true,
            output: "Fatal: bad port\nbye")
        let found = objection(to: "Job for web.service failed", broken: [unit])
        #expect(
            found.explanation.facts.first == "unit web.service on box has failed: "
                + "Fatal: bad port".asQuote)
        #expect(found.wait == nil && objection(to: "no answer").wait != nil)
    }

    @Test func `a failed step is followed by the probes that fail`() {
        let failure = ChangeFailure(
            DrillError("no answer"), isOfAStep: true, broken: [], failingProbes: ["web: bad certificate"],
            wait: nil)
        #expect(failure.facts == ["no answer".asQuote, "this probe fails too: web: bad certificate"])
    }

    @Test func `the last error is not a remark in a quoted log, or the end of a long hint`() {
        let quoting = "Gitea does not answer:\npostgres  | LOG:  could not receive data from client"
        #expect(LastError.of(quoting) == "Gitea does not answer:")
        let ofCurl =
            "curl: (60) SSL certificate problem: unknown\n\ncurl failed to verify it, and could not\ngo on."
        #expect(LastError.of(ofCurl) == "curl: (60) SSL certificate problem: unknown")
    }

    @Test func `the last error is neither a hint nor the goodbye of SSH`() {
        let output =
            "Traceback:\n  run()\npsycopg2.errors.SyntaxError: at x\nLINE 1: x\n ^\nShared connection to 10.77.0.1 closed."
        #expect(LastError.of(output) == "psycopg2.errors.SyntaxError: at x")
        #expect(LastError.of("Shared connection to 10.77.0.1 closed.\r\n") == nil)
    }

    @Test func `the last error is a whole message, and no line that only points to the log`() {
        let ofVaultAgent = """
            2027-01-03T01:48:57.586Z [INFO]  agent: sinks finished, exiting
            2027-01-03T01:48:57.586Z [ERROR] agent: runtime error encountered:
              | vault.read(kvv2/data/erp/config): Error making API request.
              |
              | * permission denied
            Error encountered during run, refer to logs for more details.
            """
        #expect(
            LastError.of(ofVaultAgent)
                == "[ERROR] agent: runtime error encountered: vault.read(kvv2/data/erp/config): "
                + "Error making API request. * permission denied")
        #expect(LastError.of("Error, see the log") == "Error, see the log")
    }
}
