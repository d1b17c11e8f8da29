import DrillEngine
import DrillManifest
import Foundation
import StrictYAML

/// A root module of OpenTofu, with the state that it is planned against in a sandbox.
struct TofuRoot: Sendable {
    /// The code has an error, or a provider refuses it.
    struct NoPlan: Error {
        let reason: String
    }

    /// Its folder, relative to the profile's files.
    let path: String
    /// A path in the sandbox, or one of the profile's files if it is only planned.
    let state: String
    /// Whether nothing applies it, so that there is nothing to refresh its state from.
    let isPlannedOnly: Bool
    /// For each variable its name, `text` or `run`, and the text or the command.
    private let environment: [String]

    init(_ node: YAMLNode, files: ProfileFiles) throws {
        let keys = try node.mapping(keys: ["path", "state", "plannedOnly", "env"])
        let (folder, file) = try (keys.require("path"), keys.require("state"))
        let written = try folder.string()
        path = try written == "." || files.clone(having: written) != nil ? written : files.path(folder)
        let names = (try? FileManager.default.contentsOfDirectory(atPath: files.hostPath(of: path))) ?? []
        guard names.contains(where: { $0.contains(/\.(tf|tofu)(\.json)?$/) }) else {
            throw folder.error("`\(path)` is not a folder with .tf files")
        }
        isPlannedOnly = try keys["plannedOnly"]?.bool() ?? false
        state =
            try isPlannedOnly
            ? files.path(file)
            : file.string(
                matching: /\/.+/, "a path in the sandbox such as /safe/state.json, or `plannedOnly: true`")
        environment = try (keys["env"]?.entries() ?? []).flatMap { entry -> [String] in
            let name = try entry.keyNode.string(matching: /[A-Za-z_][A-Za-z0-9_]*/, "the name of a variable")
            guard entry.value.isMapping else { return [name, "text", try entry.value.string()] }
            return [name, "run", try entry.value.mapping(keys: ["run"]).require("run").string()]
        }
    }

    /// Plans the code that the testbed shows, against a copy of the state.
    ///
    /// - Throws: ``NoPlan`` if the code is to blame, and `DrillError` if the sandbox lacks something.
    func plan(in testbed: Testbed) async throws -> TofuPlan {
        let output: Testbed.Output
        do {
            output = try await testbed.run(
                ["bash", "-euo", "pipefail", "-c", Self.script, "tofu", path, state, "\(!isPlannedOnly)"]
                    + environment, timeout: .seconds(300))
        } catch let error as DrillError {
            // What it last printed may be the plan, with its secrets.
            throw DrillError("\(path) could not be planned: \(error.what)")
        }
        switch output.exit {
        case 0: return try TofuPlan(json: Data(output.stdout.utf8), name: "the plan of \(path)")
        case Self.tofuFailed: throw NoPlan(reason: Self.errors(in: output.stderr))
        default:
            let last = output.stderr.split(whereSeparator: \.isNewline).last
            throw DrillError("\(path) could not be planned: \(last ?? "exit status \(output.exit)")")
        }
    }

    /// The headline and place of each error that OpenTofu printed, without the details, which quote values.
    static func errors(in text: String) -> String {
        var errors: [String] = []
        for line in text.split(whereSeparator: \.isNewline) {
            if let headline = line.wholeMatch(of: /Error: (.+)/)?.1 {
                errors.append(String(headline.prefix(200)))
            } else if let place = line.prefixMatch(of: /\s{2}on (\S+) line ([0-9]+)/),
                let last = errors.popLast()
            {
                errors.append("\(place.1):\(place.2): \(last)")
            }
        }
        let more = errors.count > 5 ? ["and \(errors.count - 5) more"] : []
        return errors.isEmpty
            ? "tofu failed without an error" : (errors.prefix(5) + more).joined(separator: "; ")
    }

    private static let tofuFailed = 10

    private static let script = #"""
        root=$1 state=$2 refresh=$3
        shift 3
        lacks() { echo "$1" >&2; exit 1; }
        command -v tofu >/dev/null || lacks 'there is no tofu; add opentofu to `tools`, for the operator'
        [ -s "$state" ] || lacks "there is no state at $state; name the file that provisioning leaves"
        while [ $# -gt 0 ]; do
            value=$3
            [ "$2" = text ] || value=$(bash -euo pipefail -c "$3") || lacks "the command for $1 failed"
            export "$1=$value"
            shift 3
        done

        # OpenTofu writes beside the code, which may use modules from anywhere among the profile's files.
        work=$(mktemp -d)
        trap 'rm -rf "$work"' EXIT
        mkdir "$work/plugins"
        cp "$state" "$work/state"
        cp -R . "$work/code"
        chmod -R u+w "$work"
        cd "$work/code/$root"
        export TF_DATA_DIR=$work/data TF_WORKSPACE=default TF_IN_AUTOMATION=1 TF_INPUT=0

        # The last override file decides on the backend, also over a `cloud` block and the code's own overrides.
        last=$(printf '%s\n' * | LC_ALL=C sort | tail -n 1)
        printf 'terraform {\n  backend "local" {\n    path = "%s"\n  }\n}\n' "$work/state" >"${last}_override.tf"
        # The lock file has the checksums of the registry's builds; tools.lock pins the ones here.
        rm -f .terraform.lock.hcl
        # init would want to migrate a state that lies beside the code.
        rm -rf terraform.tfstate terraform.tfstate.d

        # Providers are found by name, since packages do not keep them under the source that the code gives.
        # The first init fails for want of them, but sets up the modules and the backend, which tell what is needed.
        init() { tofu init -no-color -plugin-dir="$work/plugins" >/dev/null; }
        init 2>"$work/errors" || true
        needed=$(tofu providers -no-color 2>/dev/null) || { cat "$work/errors" >&2; exit \#(tofuFailed); }
        platform=$(tofu version | sed -n 's/^on //p')
        for source in $(sed -n 's/.*provider\[\([^]]*\)\].*/\1/p' <<<"$needed" | sort -u); do
            [[ $source != */builtin/* ]] || continue
            programs=$(find /tools/ -type f -name "terraform-provider-${source##*/}_v*")
            [ -n "$programs" ] || lacks "add terraform-provider-${source##*/} to \`tools\`, for the operator"
            for program in $programs; do
                version=${program##*_v}
                folder=$work/plugins/$source/${version%%_*}/$platform
                mkdir -p "$folder"
                ln -sf "$program" "$folder"
            done
        done

        init && tofu plan -no-color -refresh="$refresh" -out="$work/plan" >/dev/null &&
            tofu show -no-color -json "$work/plan" || exit \#(tofuFailed)
        """#
}
