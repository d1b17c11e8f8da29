import DrillLab
import DrillManifest
import Machines
import PinnedTools

extension HostLook {
    /// Whether each tool of a lab exists for this host's processor.
    func tools(of profile: Profile) async -> [HostCheck] {
        let name = "tools for \(Architecture.host.rawValue)"
        do {
            var failures = try await ToolStore(cache: cache, manifest: profile.manifest).lookUp()
            if !profile.imageSources.isEmpty { failures += try await Buildah.store(in: cache).lookUp() }
            guard !failures.isEmpty else { return [.good(name, "each is pinned, or can be downloaded")] }
            return failures.map { failure in
                let words = (failure.lastSeen ?? failure.what).split(whereSeparator: \.isWhitespace)
                return .missing(name, words.joined(separator: " "), remedy: failure.next ?? HostReport.setup)
            }
        } catch {
            return [.missing(name, "\(error)")]
        }
    }
}
