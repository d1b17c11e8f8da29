package import Machines
import Provisioning

extension Profile {
    /// Keeps the listed downloads open, for a lab in which Argo CD and the kubelet fetch at any time.
    package func openDownloads(in sandbox: Sandbox) async throws {
        try await Downloads(of: manifest).open(in: sandbox)
    }

    /// The requests that the sandbox has refused, each with the manifest line that would allow it; the newest come last.
    package func refusedDownloads(in sandbox: Sandbox) async -> [String] {
        await (try? Downloads(of: manifest))?.refusals(in: sandbox) ?? []
    }
}
