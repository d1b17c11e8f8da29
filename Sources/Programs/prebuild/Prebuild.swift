import DrillEngine
import DrillManifest
import DrillRunner
import Foundation

/// `prebuild` puts the checkpoint of the chosen profile into the cache.
///
/// It needs none of the modules that only `drillctl` has, so Scripts/build.sh runs it while those are compiled.
@main
struct Prebuild {
    static func main() async {
        Reporter.shared.speak(as: "build")
        Reporter.shared.showCases()
        Interruption.watch()
        do {
            var environment = try DrillEnvironment(settings: .current)
            environment.savesDeployment = false
            _ = try await environment.prepare()
        } catch {
            Reporter.shared.tell("\(error)")
            Reporter.shared.tell("the lab is not built yet, so the next command tries again")
            exit(1)
        }
    }
}
