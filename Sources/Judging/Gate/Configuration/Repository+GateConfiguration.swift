import DrillManifest
import Evidence

extension Repository {
    func gateConfiguration(at commit: String) throws(GateError) -> GateConfiguration {
        do throws(GateError) {
            let paths = try regularFiles(at: commit).map(\.path)
            try preloadYAML(at: commit)
            return try GateConfiguration(among: paths, links: links(at: commit)) { path throws(GateError) in
                guard let text = try self.text(path, at: commit) else {
                    throw GateError("there is no \(path)")
                }
                return text
            }
        } catch {
            throw GateError(
                "at \(commit.prefix(12)), \(error.description) (the gate cannot decide without this file: docs/guides/07-gate.md)"
            )
        }
    }

    func trustedKeys(at commit: String) throws -> Set<PublicKey> {
        var keys: Set<PublicKey> = []
        for file in try names(in: GateConfiguration.keysFolder, at: commit) where file.hasSuffix(".pub") {
            guard let pem = try text(file, at: commit), let key = PublicKey(pem: pem) else {
                throw GateError("\(file) at \(commit.prefix(12)) is not a public key from 'drillctl key new'")
            }
            keys.insert(key)
        }
        return keys
    }
}
