extension LabSurvey {
    /// For each of Vault's logins for pods, whether it was given a token with which it asks Kubernetes who they are.
    ///
    /// Vault shows neither that token nor its end. The keys are paths such as `auth/kubernetes/config`.
    package var hasReviewerToken: [String: Bool] {
        var found: [String: Bool] = [:]
        for item in items(.definition) where item.place == "vault" {
            let isSet = item.plainValues?["setting token_reviewer_jwt_set"]
            found[String(item.name.trimmingPrefix("of "))] = isSet.map { $0 == "true" }
        }
        return found
    }

    /// Whether a Secret has a token of a service account, which is the only kind that never ends.
    package var hasLastingToken: Bool {
        items(.secret).contains {
            Set($0.states.map(\.rawValue)).isSuperset(of: ["has key token", "has key namespace"])
        }
    }
}
