import Basics
import Foundation

/// What the check knows about the profile that would drill a runbook; nil parts are not checked, as the report says.
package struct CheckedProfile {
    /// The `[HUMAN]` items that the simulated operator plays.
    package var playedItems: Set<String> = []
    /// What a manual step may name under `does`.
    package var manualActions: Set<String>?
    /// The variables that the operator's shell starts with, besides those of any shell.
    package var variables: Set<String> = []
    /// The names and addresses that exist in the sandbox; `*.lab.test` stands for all below it.
    package var hosts: [String]?
    /// The programs on the operator's side.
    package var operatorPrograms: ProgramSet?
    /// The programs of the machines.
    package var machinePrograms: ProgramSet?
    /// Returns why a line names production, or nil.
    package var addressCheck: (String) -> String? = { _ in nil }

    /// The words that a step must print, by drill and case.
    package var mustReport: [String: [String: String]] = [:]
    /// The folder of this host that the operator has as `~/lab`.
    package var labFolder: String?
    /// The folders and files that the operator's side has, with all that is in them.
    package var operatorFolders: [String]?
    /// Whether the lab is the built-in cluster.
    package var hasBase = false
    package var machineFiles: MachineFiles?
    var networks: [LabNetwork] = []

    /// A profile of which nothing is known.
    package init() {}

    /// Sentences about what cannot be checked because it is not known.
    package var gaps: [String] {
        var gaps: [String] = []
        if operatorPrograms == nil || machinePrograms == nil {
            let side =
                operatorPrograms != nil
                ? " on the machines" : machinePrograms != nil ? " on the operator's side" : ""
            gaps.append("programs were not checked\(side): no built image of the profile lists them")
        }
        if hosts == nil { gaps.append("hosts were not checked: name a profile with --manifest or --profile") }
        return gaps
    }

    func has(host: String) -> Bool {
        networks.contains { $0.contains(host) }
            || hosts?.contains { $0 == host || $0.contains("*") && Glob.matches($0, host) } ?? true
    }
}

/// The programs in some folders of one side of a sandbox; all of these folders are on its `PATH`.
package struct ProgramSet: Sendable, Hashable {
    private var folders: [String: Set<String>] = [:]

    /// Takes absolute paths as the sandbox sees them.
    package init(paths: some Sequence<String> = [String]()) {
        for path in paths {
            guard let slash = path.lastIndex(of: "/") else { continue }
            folders[Self.merged(path[..<slash]), default: []].insert(String(path[slash...].dropFirst()))
        }
    }

    /// The programs that the operator's side has on every host, plus `tools`.
    package static func operatorSide(tools: some Sequence<String>) -> ProgramSet {
        let names = String(decoding: PackageResources.operator_programs_txt, as: UTF8.self).lines
            .filter { !$0.hasPrefix("#") }.flatMap { $0.split(separator: " ") }
        return ProgramSet(
            paths: names.flatMap { ["/usr/bin/\($0)", "/usr/sbin/\($0)"] } + tools.map { "/tools/\($0)" })
    }

    /// Adds the files of a host folder that the sandbox sees at `place`; a missing folder adds nothing.
    package mutating func add(folder: String, at place: String) {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        folders[Self.merged(place[...]), default: []].formUnion(names)
    }

    /// Whether a name or an absolute path is a program; nil for a path in a folder that this set does not cover.
    func has(_ program: String) -> Bool? {
        guard let slash = program.lastIndex(of: "/") else {
            return folders.values.contains { $0.contains(program) }
        }
        let folder = Self.merged(program[..<slash])
        let isUsual = ["/usr/bin", "/usr/sbin", "/usr/local/bin", "/usr/local/sbin"].contains(folder)
        return folders[folder]?.contains(String(program[slash...].dropFirst())) ?? (isUsual ? false : nil)
    }

    /// Debian's `/bin` and `/sbin` are links into `/usr`.
    private static func merged(_ folder: Substring) -> String {
        folder == "/bin" || folder == "/sbin" ? "/usr" + folder : String(folder)
    }
}
