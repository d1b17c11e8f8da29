import Foundation

/// The running pods of a cluster, and the host names of its ingresses.
package struct ClusterObjects: Decodable {
    package let pods: [StoreSearch.Pod]
    package let hosts: [String]

    private static let filter = #"""
        jq '
            def named(name): "\(.metadata.namespace)/\(name)";
            def claims(spec): [named(spec.volumes[]?.persistentVolumeClaim.claimName // empty)];
            .items as $all | {
                pods: [$all[] | select(.kind == "Pod" and .status.phase == "Running") | (.metadata.ownerReferences[0]? // {}) as $owner
                    | select($owner.kind != "Job") | {
                        name: named(.metadata.name), containers: [.spec.containers[].name], claims: claims(.spec),
                        workload: named(if $owner.kind == "ReplicaSet" then "deployment/" + ($owner.name | sub("-[^-]*$"; ""))
                            else .metadata.name end)}],
                hosts: [$all[].spec | (.rules[]?.host // empty), (.routes[]?.match | scan("Host[(]`([^`]+)`")[0])] | unique}'
        """#

    /// Reads some kinds of objects, such as `pods,ingresses`.
    package static func read(_ kinds: String, in lab: LabAccess) async throws -> ClusterObjects {
        let list = LabCommand("kubectl get \(kinds) --all-namespaces --output=json | \(filter)")
        return try await JSONDecoder().decode(ClusterObjects.self, from: Data(lab.output(of: list).utf8))
    }
}
