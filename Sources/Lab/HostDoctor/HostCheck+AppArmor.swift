import Foundation

extension HostCheck {
    /// Names the host's AppArmor profiles that also confine programs on container machines; nil if there are none.
    ///
    /// The kernel attaches a profile by the path of a program, whichever root that path is in.
    ///
    /// - Parameter folder: The loaded profiles. Unlike their list in `apparmor/profiles`, every user can read them.
    package static func appArmor(in folder: String = "/sys/kernel/security/apparmor/policy/profiles")
        -> HostCheck?
    {
        guard FileManager.default.fileExists(atPath: folder) else { return nil }
        guard let names = try? confiningProfiles(in: folder) else {
            return .note(
                "AppArmor", "its profiles cannot be read, and may confine a lab's programs",
                remedy: "sudo aa-status")
        }
        guard !names.isEmpty else { return nil }
        return .note(
            "AppArmor",
            "these profiles also confine programs on container machines: \(names.joined(separator: ", "))",
            remedy: "if a lab needs one of these programs, unload its profile (docs/reference/machines.md)")
    }

    private static func confiningProfiles(in folder: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: folder).compactMap { profile in
            func read(_ name: String) throws -> String {
                try String(contentsOfFile: "\(folder)/\(profile)/\(name)", encoding: .utf8)
                    .trimmingCharacters(in: .newlines)
            }
            // The kernel prints `<unknown>` for a compiled pattern of paths, and the name if there is no path.
            let attachment = try read("attach")
            let hasPath = attachment.hasPrefix("/") || attachment == "<unknown>"
            return try hasPath && ["enforce", "kill"].contains(read("mode")) ? read("name") : nil
        }.sorted()
    }
}
