import Foundation
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

struct ArgoReactionsTests {
    @Test(arguments: [(true, "Succeeded", true), (false, "Succeeded", false), (true, "Failed", false)])
    func `a section waits only for a sync that will come`(selfHeal: Bool, last: String, waits: Bool) throws {
        let json = """
            {"metadata": {"name": "app"}, "spec": {"syncPolicy": {"automated": {"selfHeal": \(selfHeal)}}},
             "status": {"sync": {"status": "OutOfSync"}, "operationState": {"phase": "\(last)"}}}
            """
        let application = try JSONDecoder().decode(ArgoReactions.Application.self, from: Data(json.utf8))
        #expect(application.isSyncing == waits)
    }
}
