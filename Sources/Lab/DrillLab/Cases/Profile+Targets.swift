import DrillManifest
import FaultsAndProbes
import Foundation
package import Machines
import Provisioning
import StrictYAML
package import Surveys

extension Profile {
    /// A step of a case's backup; the machine is nil for the operator's side.
    package enum BackupStep: Sendable, Equatable {
        case command(String, machine: String?)
        case job(String, machine: String?)
        case section(String)

        fileprivate init?(_ action: any Action) {
            switch action {
            case let command as ShellCommand: self = .command(command.script, machine: command.machine)
            case let run as JobRun: self = .job(run.job, machine: run.target)
            case let run as CronJobRun: self = .job("\(run.cronJob)", machine: nil)
            case let other as SectionAction: self = .section(other.title)
            default: return nil
            }
        }
    }

    /// What the text of a case says about its data.
    package struct CaseOutline: Sendable {
        package let drill: String, name: String
        package let targets: Targets
        package let backup: [BackupStep]
        package let losesWritesSinceBackup: Bool
        package let hasRealBackups: Bool
    }

    package var caseOutlines: [CaseOutline] {
        cases.map { one in
            CaseOutline(
                drill: one.declared.drill, name: one.declared.name, targets: one.targets,
                backup: one.backup.compactMap(BackupStep.init),
                losesWritesSinceBackup: one.losesWritesSinceBackup, hasRealBackups: !one.realBackups.isEmpty)
        }
    }

    /// The folders of a built-in base's own programs, which say nothing about production.
    package var foldersOfTheBase: [String] {
        guard manifest.base != nil else { return [] }
        return [
            "/etc/gitops", "/opt/gitops", "/srv/git", "/srv/www", "/var/lib/build-images", "/var/lib/etcd",
            "/var/lib/postgresql", "/var/lib/redis",
        ]
    }

    /// The names of the systemd units that run those programs.
    package var unitsOfTheBase: [String] {
        guard manifest.base != nil else { return [] }
        let folder = "\(BuiltInBase.fixtures)/\(BuiltInBase.oneNode)/build/files/etc/systemd/system"
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return Set(names.map { $0.replacing(/\.d$/, with: "") }).sorted()
    }

    /// How long its plays took in its last build.
    package func provisioningTime(by timings: Timings) -> Duration {
        provisioners.compactMap { timings.last($0.summary) }.reduce(.zero, +)
    }
}

extension ManifestCase {
    /// The paths, databases, claims and machines that the case's fault names.
    package var targets: Targets {
        var found = Targets()
        for (action, node) in zip(inject, entry.inject) {
            func values(_ key: String) -> [String] {
                (try? node.anyMapping()[key]?.oneOrMany().map { try $0.string() }) ?? []
            }
            switch action {
            case let command as ShellCommand: found.addPaths(in: command.script, on: command.machine)
            case let destruction as DestroyAction: found.machines.formUnion(destruction.machines)
            case is DataDeletion, is DatabaseDrop, is ClaimDeletion:
                let machine = values("on").first ?? ""
                found.claims.formUnion(values("claim"))
                for path in values("path") { found.paths[machine, default: []].insert(path) }
                for name in values("database") + values("kind").filter({ $0 == "redis" }) {
                    found.databases[machine, default: []].insert(name)
                }
            default: break
            }
        }
        return found
    }
}
