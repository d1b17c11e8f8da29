// What the suites in Drills/ need of DrillKit to compile on macOS. The real module needs Linux.

/// One way in which a drill breaks the lab.
package struct DrillCase: Sendable, Codable, CustomStringConvertible {
    package let drill: String
    package let name: String

    package init(drill: String, name: String) {
        self.drill = drill
        self.name = name
    }

    package var description: String { name }
}

/// A check of whether a healthy lab can stand for production.
package struct FidelityGate: Sendable, Codable, CustomStringConvertible {
    package let name: String

    package init(name: String) { self.name = name }

    package var description: String { name }
}

/// The phases of a case; nothing conforms to it here, since the body of a drill runs in the VM.
package protocol CaseRun {
    func steadyState(of scenario: any Scenario) async throws
    func inject(_ fault: any FaultInjector) async throws
    func confirm() async throws
    func followSection(of scenario: any Scenario) async throws
    func settle() async throws
    func checkLedger() async throws
}

package protocol Scenario {
    var fault: any FaultInjector { get }
}

package protocol FaultInjector {}
