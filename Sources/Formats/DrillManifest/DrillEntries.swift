package import Runbooks
package import StrictYAML

extension ProfileManifest {
    /// One drill.
    package struct DrillEntry: Sendable {
        /// Its name in RECOVERY_MAP.md.
        package let name: String
        /// What goes wrong, in one sentence.
        package let breaks: String
        /// How long one step of its section may take.
        package let stepTimeout: Duration
        /// Its cases.
        package let cases: [CaseEntry]
        /// Why the machines are not restarted after its recoveries; nil if they are.
        package let skipRestart: String?

        init(_ entry: YAMLMapping.Entry, stores: [String]) throws {
            name = try entry.keyNode.string(matching: /[A-Za-z][A-Za-z0-9]*/, "a name such as VaultSeal")
            let keys = try entry.value.mapping(keys: [
                "breaks", "stepTimeout", "cases", "skipRestart", NightTerms.key,
            ])
            skipRestart = try keys["skipRestart"]?.reason()
            stepTimeout = try keys["stepTimeout"]?.duration() ?? .seconds(120)
            let listed = try keys.require("cases")
            var cases: [CaseEntry] = []
            for node in try listed.list() {
                let one = try CaseEntry(node, of: keys, stores: stores)
                guard !cases.contains(where: { $0.name == one.name }) else {
                    throw node.error("there is a case `\(one.name)` already")
                }
                cases.append(one)
            }
            guard !cases.isEmpty else { throw listed.error("name at least one") }
            self.cases = cases
            breaks = try keys["breaks"]?.string() ?? cases.map(\.name).joined(separator: "; ")
        }
    }

    /// One case of a drill.
    package struct CaseEntry: Sendable {
        /// Its name in RECOVERY_MAP.md.
        package let name: String
        /// The actions that take a backup while clients write.
        package let backup: [YAMLNode]
        /// The actions before the fault.
        package let prepare: [YAMLNode]
        /// The actions that are the fault.
        package let inject: [YAMLNode]
        /// The probes that detect the fault, in addition to those that the fault's components bring.
        package let confirm: [YAMLNode]
        /// The probes that must hold after the recovery, besides the profile's.
        package let expect: [YAMLNode]
        /// The capabilities that it needs.
        package let needs: [YAMLNode]
        /// The stores that must take a write after the fault, before the section begins.
        package let keepsWorking: Set<String>
        /// The stores that may lose the writes since the backup or, without a backup, the writes that a replica lacks.
        package let allowedLoss: Set<String>
        /// The stores whose writes between the fault and the restore may be gone.
        package let discards: Set<String>
        /// What the recovery is meant to change, as the survey names it.
        package let mayDiffer: [String]
        /// Words that a step of the section must print.
        package let mustReport: String?
        /// How the lab recovers by itself, without the runbook section.
        package let healsItself: String?
        /// The production backups that the runbook section restores, keyed by their names in the sandbox.
        package let realBackups: [YAMLMapping.Entry]
        /// The settings for the case's bad night.
        package let night: NightTerms

        init(_ node: YAMLNode, of drill: YAMLMapping, stores: [String]) throws {
            let keys = try node.mapping(keys: [
                "name", "backup", "prepare", "inject", "confirm", "keepsWorking", "allowedLoss", "mustReport",
                "expect", "needs", "healsItself", "realBackups", "discards", "mayDiffer", NightTerms.key,
            ])
            night = try NightTerms(drill: drill, case: keys)
            func nodes(_ key: String) -> [YAMLNode] { keys[key]?.oneOrMany() ?? [] }
            func someNodes(_ key: String) throws -> [YAMLNode] {
                let value = try keys.require(key)
                guard !nodes(key).isEmpty else { throw value.error("name at least one") }
                return nodes(key)
            }
            func storeNames(_ key: String) throws -> Set<String> {
                Set(try nodes(key).map { try $0.choice("store", among: stores) })
            }
            name = try keys.require("name")
                .string(matching: /[^;|\n]+/, "a name without `;` and `|`, which RECOVERY_MAP.md needs")
            backup = nodes("backup")
            prepare = nodes("prepare")
            expect = nodes("expect")
            needs = nodes("needs")
            inject = try someNodes("inject")
            confirm = try keys["confirm"] == nil ? [] : someNodes("confirm")
            realBackups = try keys["realBackups"]?.entries() ?? []
            keepsWorking = try storeNames("keepsWorking")
            allowedLoss = try storeNames("allowedLoss")
            mustReport = try keys["mustReport"]?.string()
            healsItself = try keys["healsItself"]?.string()
            discards = try storeNames("discards")
            mayDiffer = try nodes("mayDiffer").map { node in
                let expected = "a place and a name in quotes, such as \"db: table sessions\""
                guard !node.isMapping else { throw node.error("expected \(expected)") }
                return try node.string(matching: /[^:]+: .+|backup of job .+/, expected)
            }
        }
    }
}
