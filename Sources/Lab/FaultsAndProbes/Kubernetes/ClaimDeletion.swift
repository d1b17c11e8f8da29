import Boundary
import Machines
package import Provisioning
import StrictYAML

/// `claim.delete`: deletes claims, their volume objects and the pods that hold them.
///
/// As in production, each volume's reclaim policy decides whether its files are deleted too.
package struct ClaimDeletion: Action, Component {
    static let keys = ["claim"]

    private let claims: [ObjectName]

    init(_ keys: YAMLMapping, _ components: Components) throws {
        let node = try keys.require("claim")
        claims = try node.oneOrMany().map(ObjectName.init)
        guard !claims.isEmpty else { throw node.error("name at least one") }
    }

    package var summary: String { "claim deleted" }
    package var target: String { claims.map(\.description).joined(separator: ", ") }

    package var confirmations: [ConfirmProbe] {
        [
            .own("the volumes, from the API server", within: .seconds(120), readsHistory: true) { testbed in
                guard try record(in: testbed).exists() else { throw NotYet("no claim was deleted") }
                let volumes = try record(in: testbed).text().split(separator: "\n").map(String.init)
                let left = try await testbed.output(
                    of: testbed.kubectl(["get", "--ignore-not-found", "--output=name", "pv"] + volumes))
                guard left.isEmpty else {
                    throw NotYet("still there: \(left.split(separator: "\n").joined(separator: ", "))")
                }
                return "these volumes are gone: \(volumes.joined(separator: ", "))"
            }
        ]
    }

    package func perform(in testbed: Testbed) async throws {
        let volumes = try await testbed.output(
            of: ["bash", "-euo", "pipefail", "-c", Self.script, "claims"] + claims.map(\.description),
            timeout: .seconds(300))
        try record(in: testbed).replace(with: Array(volumes.utf8))
    }

    /// Forgets the volumes once the fault is confirmed, so that it can be injected again.
    package func traces(in testbed: Testbed) throws -> String? {
        try record(in: testbed).remove()
        return nil
    }

    /// The file with the names of the deleted volumes; it is in the sandbox's folder, since many sandboxes share one action.
    private func record(in testbed: Testbed) -> SharedPath {
        SharedPath("\(testbed.sandbox.folder)/deleted-\(target.replacing("/", with: "-").prefix(200))")
    }

    /// Deletes the claims and their pods, and prints the names of their volumes.
    ///
    /// A volume with the reclaim policy `Delete` is left for its provisioner to delete.
    private static let script = #"""
        kept=()
        for claim; do
            read -r volume < <(kubectl -n "${claim%/*}" get pvc "${claim#*/}" --output='jsonpath={.spec.volumeName}{"\n"}')
            echo "${volume:?$claim has no volume}"
            kubectl get pv "$volume" --output='jsonpath={.spec.persistentVolumeReclaimPolicy}' | grep -qx Delete || kept+=("$volume")
        done
        [ ${#kept[@]} = 0 ] || kubectl delete --wait=false pv "${kept[@]}" >&2
        for claim; do kubectl -n "${claim%/*}" delete --wait=false pvc "${claim#*/}" >&2; done
        pods=$(kubectl get pods --all-namespaces --output=json | jq '.items[] | .metadata.namespace as $namespace
            | select(any(.spec.volumes[]?; "\($namespace)/\(.persistentVolumeClaim.claimName)" | IN($ARGS.positional[])))' --args "$@")
        [ -z "$pods" ] || kubectl delete --wait=false --filename=- <<<"$pods" >&2
        """#
}
