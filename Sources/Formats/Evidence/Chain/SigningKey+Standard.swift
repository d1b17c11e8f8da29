import Foundation

extension SigningKey {
    /// Where the operator's key is: the file that `DRILL_KEY` names, or else `~/.config/recovery-drills/key`.
    package static func standardPath(
        in environment: [String: String] = ProcessInfo.processInfo.environment
    ) -> String {
        let set = environment.filter { !$0.value.isEmpty }
        let settings = set["XDG_CONFIG_HOME"] ?? "\(set["HOME"] ?? NSHomeDirectory())/.config"
        return set[variable] ?? "\(settings)/recovery-drills/key"
    }

    /// The operator's key; nil if there is none, and evidence is then left unsigned.
    package static func standard(
        in environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws -> SigningKey? {
        let path = standardPath(in: environment)
        return try FileManager.default.fileExists(atPath: path)
            ? SigningKey(contentsOf: path) : named(in: environment)
    }
}
