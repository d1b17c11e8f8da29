import Boundary
import Foundation
import Machines
package import Provisioning

/// One `kubectl proxy` on the operator's side, which all probes of a health check share.
///
/// It ends with that check. A connection from before a fault could hide that no new one can be made, as after an expired
/// certificate or a lost kubeconfig. For the same reason, a check that waits for long starts a new one now and then.
package actor KubernetesConnection {
    @TaskLocal static var current: KubernetesConnection?

    private struct Proxy {
        let folder: String
        let process: Task<Void, Never>
        let began = ContinuousClock.now

        var socket: String { "\(folder)/api" }
    }

    private let testbed: Testbed
    private var proxy: Proxy?
    /// Whether the last request has failed.
    ///
    /// Until `kubectl` itself succeeds, a new proxy would only cost time.
    private var isBroken = false
    private var openRequests = 0

    private init(in testbed: Testbed) { self.testbed = testbed }

    /// Runs `body` with a shared connection, which is opened only when `body` first asks the API server.
    nonisolated(nonsending) package static func shared<Value>(
        in testbed: Testbed, by body: () async throws -> Value
    ) async throws -> Value {
        let connection = KubernetesConnection(in: testbed)
        do {
            let value = try await $current.withValue(connection) { try await body() }
            await connection.close()
            return value
        } catch {
            await connection.close()
            throw error
        }
    }

    /// The answer to a GET, or to a merge patch.
    ///
    /// If the proxy gives no good answer, `kubectl` repeats the request, because users know its error messages.
    func request(_ path: String, patch: String?, or kubectl: @Sendable () async throws -> Data) async throws
        -> Data
    {
        let age = proxy?.began.duration(to: .now) ?? .zero
        if openRequests == 0, isBroken || age > .seconds(10) * testbed.slowdown { await close() }
        if !isBroken, let answer = try await send(path, patch: patch) { return answer }
        isBroken = true
        let answer = try await kubectl()
        isBroken = false
        return answer
    }

    private func send(_ path: String, patch: String?) async throws -> Data? {
        openRequests += 1
        defer { openRequests -= 1 }
        guard let socket = try await socket() else { return nil }
        let timeout = Duration.seconds(5) * testbed.slowdown
        do {
            let response = try await HTTPClient(socket: socket, base: "http://localhost").send(
                patch == nil ? "GET" : "PATCH", path,
                headers: patch == nil ? [:] : ["Content-Type": "application/merge-patch+json"],
                body: patch.map { Array($0.utf8) }, deadline: timeout)
            return response.status == 200 ? Data(response.body) : nil
        } catch let error as HTTPError {
            guard error.kind == .timedOut else { return nil }
            isBroken = true
            var silence = NotYet("the API server gave no answer for \(path) within \(timeout.inWords)")
            silence.isTimeout = true
            throw silence
        }
    }

    /// Nil if the proxy has ended, or does not start.
    private func socket() async throws -> String? {
        let proxy = try self.proxy ?? start()
        self.proxy = proxy
        while try !SharedPath(proxy.socket).exists() {
            guard HostFiles.isFolder(proxy.folder), .now < proxy.began + .seconds(10) * testbed.slowdown
            else {
                return nil
            }
            try await Task.sleep(for: .milliseconds(20))
        }
        return proxy.socket
    }

    private func start() throws -> Proxy {
        let folder = "\(testbed.sandbox.folder)/api-\(UInt32.random(in: 0...UInt32.max))"
        try SharedPath(folder).makeFolder()
        let side = testbed.with {
            $0.mounts.append(Mount(source: folder, target: "/run/proxy", writable: true))
        }
        let process = Task {
            _ = try? await side.run(
                ["kubectl", "proxy", "--unix-socket=/run/proxy/api"], timeout: .seconds(120))
            try? FileManager.default.removeItem(atPath: folder)
        }
        return Proxy(folder: folder, process: process)
    }

    private func close() async {
        let process = proxy.take()?.process
        process?.cancel()
        await process?.value
    }
}
