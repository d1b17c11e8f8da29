import Foundation
import Ledger

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// A client of the lab's stores, which runs inside the sandbox's namespace.
///
/// It uses real TCP and TLS, and one thread for each store.
@main
struct LedgerClient {
    /// Runs `ledger-client write|read --plan FILE`.
    ///
    /// It exits with 0 when it was stopped or has read everything, with 64 for wrong usage, with 74 if the journal
    /// cannot be written, and with 78 for a plan or a secret that cannot be used.
    static func main() {
        let arguments = Array(CommandLine.arguments.dropFirst())
        guard arguments.count == 3, ["write", "read"].contains(arguments[0]), arguments[1] == "--plan" else {
            fail("usage: ledger-client write|read --plan FILE", status: 64)
        }
        signal(SIGPIPE, SIG_IGN)
        // The parent may have left SIGCHLD ignored, and then git's exit status would be lost.
        signal(SIGCHLD, SIG_DFL)
        let plan: LedgerPlan = decode(arguments[2])
        let lines = LineWriter(epoch: plan.epoch)
        let sessions: [StoreSession]
        do {
            sessions = try plan.clients.map { store in
                let session = StoreSession(
                    store: store, plan: plan, secret: try store.readSecret(), lines: lines)
                // Opened once here to find out what is missing; each thread opens its own.
                _ = try session.openClient()
                return session
            }
        } catch {
            fail("\(error)", status: 78)
        }
        let stop = arguments[0] == "write" ? StopSignal() : nil
        lines.put(.began, prefix: plan.prefix, detail: arguments[0], listing: [:], synced: true)
        let everyone = DispatchGroup()
        for session in sessions {
            everyone.enter()
            let thread = Thread {
                if let stop { session.write(until: stop) } else { session.read() }
                everyone.leave()
            }
            thread.name = session.store.name
            thread.stackSize = 4 << 20
            thread.start()
        }
        everyone.wait()
        // `exit` would run OpenSSL's clean-up while the last thread, which is still ending, frees the same memory. No
        // output is buffered.
        _exit(0)
    }

    private static func decode<Value: Decodable>(_ path: String) -> Value {
        do {
            return try JSONDecoder().decode(Value.self, from: Data(contentsOf: URL(filePath: path)))
        } catch {
            let what = error is DecodingError ? "is not valid" : "cannot be read"
            fail("\(path) \(what): expected a \(Value.self) as JSON", status: 78)
        }
    }

    private static func fail(_ words: String, status: Int32) -> Never {
        LineWriter(epoch: Monotonic.nanoseconds).put(.note, detail: words, synced: true)
        exit(status)
    }
}
