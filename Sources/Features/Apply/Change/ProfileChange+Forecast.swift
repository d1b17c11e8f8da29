import Boundary
import DrillLab
import DrillManifest
import Evidence
import Foundation
import Judges
package import Machines
import PinnedTools
import Provisioning

extension ProfileChange {
    /// Finds out what the lab will not be able to show, without starting it, and returns a line for each such thing.
    package mutating func foresee(on provider: any Provider, progress: BringUp) async throws -> [String] {
        let fields = try after.ignoredFields()
        var lines: [String] = []
        let images = after.images.map(\.name.description)
        ignored = IgnoredRecord(fields, ownImages: images)
        if after.gitOps != nil {
            let tools = try await ToolStore(cache: cache, manifest: before.manifest).fetch(progress: progress)
            do {
                async let old = { [before] in try await before.renderedObjects(tools: tools.operator) }()
                let new = try await after.renderedObjects(tools: tools.operator)
                ignored = try await IgnoredRecord(
                    fields, ownImages: images, renderedBefore: old, renderedAfter: new)
            } catch  where !Task.isCancelled {
                lines.append("only the lab can show whether it ignores a part of this change: \(error)")
            }
        }
        var limits = (ignored?.foreseen ?? []).map { "\($0.path): \($0.reason ?? "")" }
        if !provider.enforcesLimits {
            limits += filesThatNeedEnforcedLimits.map {
                "\($0): these machines enforce no memory limit, but those of `--provider qemu` do"
            }
        }
        return lines + limits.map { "this cannot be proven here: \($0)" }
    }
}

extension Profile {
    /// What its `parity.yml` lists under `ignores`.
    ///
    /// A project's copy may be older than the built-in base's own file.
    fileprivate func ignoredFields() throws -> IgnoredFields {
        let folders = [folder] + (gitOps == nil ? [] : ["\(BuiltInBase.fixtures)/\(BuiltInBase.oneNode)"])
        let lists = try folders.flatMap { try ParityManifest(contentsOf: "\($0)/parity.yml").components }
            .flatMap(\.ignores)
        let placeholders = [
            "{kinds}": gitOps?.settings.kindsWithoutOperator ?? [],
            "{skipped}": (gitOps?.skipped ?? []).map { "Application.argoproj.io/\($0)" },
        ]
        let expanded = lists.map { subject, patterns in
            (subject, patterns.flatMap { placeholders[$0] ?? [$0] })
        }
        return IgnoredFields(Dictionary(expanded) { ($0 + $1).distinct })
    }

    /// Renders its charts without a network, as `init` does.
    fileprivate func renderedObjects(tools: String) async throws -> IgnoredFields.Objects {
        guard let gitOps, let tree = manifest.files.tree else { return [:] }
        let settings = try String(
            decoding: JSONEncoder().encode(gitOps.settings.withoutStandIns), as: UTF8.self)
        let printed = try await IsolatedAnsible.with(
            mounts: GitOps.mounts + [Mount(source: tools, target: "/tools")],
            environment: ["PYTHONPATH": "/base"], checksYAML: false,
            copy: { copy in
                try tree.copy(to: copy)
                for clone in profileFiles.clones { try clone.tree.copy(to: "\(copy)/\(clone.seed.place)") }
            },
            {
                try await $0.output(
                    of: [IsolatedAnsible.python, "-BPm", "gitops.reading.fields", settings],
                    or: "the charts could not be rendered")
            })
        return try JSONDecoder().decode(IgnoredFields.Objects.self, from: Data(printed.utf8))
    }
}
