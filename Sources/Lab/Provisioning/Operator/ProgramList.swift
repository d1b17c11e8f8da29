import Boundary
package import DrillManifest
import Foundation
package import Machines
package import Runbooks

/// The programs and folders that a provisioned lab has, so that a runbook can be checked against them without a machine.
///
/// They are listed inside the sandbox, which works on any provider and includes what the plays have installed. The list
/// is kept in the secret store, the one folder that every checkpoint has as plain files.
package struct ProgramList {
    private static let operatorMark = "operator "
    private static let machineMark = "machine "
    private static let fileMark = "file "

    /// The prefix of the list's file name; the search for secrets skips this file, which is long and has none.
    static let prefix = ".programs-"

    /// The file's name, which tells this profile's list from those of other images, tools and provisioners.
    private let name: String

    package init(of manifest: ProfileManifest) {
        var key = CacheKey()
        key.add("settings", string: manifest.provisioningKeys)
        name = Self.prefix + key.digest.prefix(16)
    }

    package func record(in testbed: Testbed) async throws {
        let list = [
            "sh", "-c", #"for f; do [ ! -d "$f" ] || find -H "$f" -maxdepth 1 ! -type d; done"#, "sh",
        ]
        var lines: Set<String> = []
        for machine in [nil] + testbed.sandbox.machines.keys.map(Optional.some) {
            let folders = machine == nil ? ["/tools"] : MachineFiles.programFolders
            let paths = try await testbed.output(of: list + folders, on: machine, timeout: .seconds(60))
            let mark = machine == nil ? Self.operatorMark : Self.machineMark
            lines.formUnion(paths.split(separator: "\n").map { "\(mark)\($0)\n" })
            guard let machine else { continue }
            let files = try await testbed.output(of: Self.listFiles, on: machine, timeout: .seconds(60))
            lines.formUnion(
                (paths + "\n" + files).split(separator: "\n").map { "\(Self.fileMark)\(machine) \($0)\n" })
        }
        try SharedPath("\(testbed.sandbox.safe)/\(name)").replace(with: Array(lines.sorted().joined().utf8))
    }

    /// The command that lists a machine's files; an unreadable folder or a hanging share only makes the list shorter.
    private static var listFiles: [String] {
        let pruned = MachineFiles.unlisted.map { "-path \($0)" }.joined(separator: " -o ")
        let script = """
            find \(MachineFiles.unitFolders.joined(separator: " ")) -maxdepth 1
            timeout 20 find / -maxdepth \(MachineFiles.depth) '(' \(pruned) ')' -prune -o -print | head -n 10000
            """
        return ["sh", "-c", script]
    }

    /// The names of the programs that the machines of a sandbox had when they were built.
    package func programs(in sandbox: Sandbox) -> Set<String>? {
        (try? SharedPath("\(sandbox.safe)/\(name)").text()).map { text in
            Set(text.components(separatedBy: "\n").filter { !$0.hasPrefix(Self.fileMark) }.map(\.fileName))
        }
    }

    /// The list of the newest checkpoint; nil if none is built.
    package func read(from cache: Cache) -> (tools: [String], machines: ProgramSet, files: MachineFiles?)? {
        let files = FileManager.default
        let lists = ["checkpoint", "provisioned"].flatMap { kind in
            ((try? files.contentsOfDirectory(atPath: "\(cache.root)/\(kind)")) ?? []).compactMap { entry in
                let path = "\(cache.root)/\(kind)/\(entry)/safe/\(name)"
                return (try? files.attributesOfItem(atPath: path)[.modificationDate] as? Date).map {
                    (path, $0)
                }
            }
        }
        guard let newest = lists.max(by: { $0.1 < $1.1 }), let text = try? SharedPath(newest.0).text() else {
            return nil
        }
        let lines = text.components(separatedBy: "\n")
        func paths(after mark: String) -> [String] {
            lines.filter { $0.hasPrefix(mark) }.map { String($0.dropFirst(mark.count)) }
        }
        let byMachine = Dictionary(grouping: paths(after: Self.fileMark)) { String($0.prefix { $0 != " " }) }
            .mapValues { Set($0.map { String($0.drop { $0 != "/" }) }) }
        return (
            paths(after: Self.operatorMark + "/tools/"), ProgramSet(paths: paths(after: Self.machineMark)),
            byMachine.isEmpty ? nil : MachineFiles(byMachine)
        )
    }
}
