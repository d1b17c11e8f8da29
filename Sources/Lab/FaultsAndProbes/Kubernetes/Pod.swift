/// The parts of a pod that say why it is not ready.
struct Pod: Decodable {
    struct Status: Decodable {
        let phase: String?
        let conditions: [Condition]?
        let initContainerStatuses: [Container]?
        let containerStatuses: [Container]?
    }

    struct Container: Decodable {
        struct State: Decodable {
            struct Detail: Decodable {
                let reason: String?
                let exitCode: Int?
            }
            let waiting: Detail?
            let terminated: Detail?
        }
        let ready: Bool?
        let restartCount: Int?
        let state: State?
        let lastState: State?
    }

    struct Spec: Decodable {
        struct Container: Decodable {
            let image: String?
            let imagePullPolicy: String?
        }
        let initContainers: [Container]?
        let containers: [Container]?
    }

    struct Problem {
        /// What the pod is, such as `in a crash loop`.
        let state: String
        /// The details that follow the state, such as ` (CrashLoopBackOff, exit 1, 4 restarts)`.
        var detail = ""
        var restarts = 0
    }

    let metadata: ObjectMeta
    let spec: Spec?
    let status: Status

    var name: String { "\(metadata.namespace ?? "")/\(metadata.name)" }

    /// Whether it has completed, or is a Job's attempt that failed; neither is ever started again.
    var hasEnded: Bool {
        status.phase == "Succeeded"
            || status.phase == "Failed" && metadata.ownerReferences?.contains { $0.kind == "Job" } == true
    }

    /// The hosts of the images with `imagePullPolicy: Always`.
    var registriesAskedAtEveryStart: [String] {
        ((spec?.initContainers ?? []) + (spec?.containers ?? [])).filter { $0.imagePullPolicy == "Always" }
            .map {
                let parts = ($0.image ?? "").split(separator: "/")
                let isNamed =
                    parts.count > 1 && (parts[0].contains { ".:".contains($0) } || parts[0] == "localhost")
                let host = isNamed ? String(parts[0].prefix { $0 != ":" }) : "docker.io"
                return host == "docker.io" ? "registry-1.docker.io" : host
            }
    }

    /// Why it is not ready; nil if it is.
    var problem: Problem? {
        if metadata.deletionTimestamp != nil { return Problem(state: "Terminating") }
        guard !status.conditions.isReady else { return nil }
        let container = ((status.initContainerStatuses ?? []) + (status.containerStatuses ?? [])).first {
            $0.ready != true
        }
        let reason = container?.state?.waiting?.reason ?? container?.state?.terminated?.reason
        let restarts = container?.restartCount ?? 0
        // The reason `Unknown` means that the container ended because its machine went down, which is no crash.
        if let end = container?.state?.terminated ?? container?.lastState?.terminated,
            let exit = end.exitCode,
            end.reason?.contains("Unknown") != true
        {
            let words = [reason ?? end.reason, "exit \(exit)", "\(restarts) restarts"].compactMap(\.self)
            let isLoop = reason == "CrashLoopBackOff" || (reason != nil && restarts > 1)
            return Problem(
                state: isLoop ? "in a crash loop" : "not Ready since it died",
                detail: " (\(words.joined(separator: ", ")))", restarts: restarts)
        }
        let unscheduled = status.conditions?.first { $0.type == "PodScheduled" && $0.status == "False" }?
            .message
        let unpulled =
            ["ErrImagePull", "ImagePullBackOff"].contains(reason) && !registriesAskedAtEveryStart.isEmpty
            ? "`imagePullPolicy: Always` needs its registry under `downloads.duringDrills`" : nil
        return Problem(
            state: "\(reason ?? status.phase ?? "Pending") and not Ready",
            detail: (unscheduled ?? unpulled).map { " (\($0))" } ?? "")
    }
}
