import Basics
import Dispatch
import DrillEngine
import DrillManifest
import Foundation
import Machines
import Synchronization

/// Ends every sandbox on Ctrl-C, and says so, before the process exits.
///
/// A signal runs no `defer`, so a dispatch source does the cleaning up. After SIGKILL, the sandboxes' lifelines end
/// their processes, and the next start removes what is left.
package enum Interruption {
    private static let source = Mutex<(any DispatchSourceSignal)?>(nil)

    /// Watches for SIGINT from now on; further calls do nothing.
    package static func watch() {
        source.withLock { source in
            guard source == nil else { return }
            source = onSignal(SIGINT) {
                Reporter.shared.tell("interrupted: ending \(OpenSandboxes.count) sandboxes")
                Task {
                    await OpenSandboxes.closeAll()
                    Reporter.shared.tell("interrupted: \(OpenSandboxes.leftovers ?? "all is torn down")")
                    Snapshot.remove()
                    _exit(130)
                }
            }
            // `swift test` forwards only SIGINT. If another signal ends it, this process and its labs would be left
            // running.
            let parent = getppid()
            Task {
                while getppid() == parent { try? await Task.sleep(for: .seconds(2)) }
                kill(getpid(), SIGINT)
            }
        }
    }
}
