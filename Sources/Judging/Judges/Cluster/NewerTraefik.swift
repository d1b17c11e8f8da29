extension ClusterObjects.Route {
    /// What it needs of the lab's Traefik 3.7.1 that Traefik 3.5.1, which comes with k3s 1.34.3, does not have.
    ///
    /// The fields are the difference between the resource definitions of these versions.
    var needsOfNewerTraefik: [String] {
        let newField =
            #/
            spec\.(parentRefs | ingressClassName | encodedCharacters | failover | highestRandomWeight)
            | spec\.(cipherSuites | minVersion | maxVersion)
            | spec\.forwardAuth\.(authSigninURL | maxResponseBodySize)
            | spec\.retry\.(timeout | status | maxRequestBodyBytes | disableRetryOnNetworkError | retryNonIdempotentMethod)
            | .*[.\/](services? | mirroring | mirrors)\.(middlewares | passiveHealthCheck | strategy=(hrw | leasttime))
            | .*\.sameSite=(Lax | None | Strict)
            /#
        let hasWildcard = hosts?.contains { $0.hasPrefix("*.") } == true
        return (fields ?? []).filter { $0.wholeMatch(of: newField) != nil }
            + (hasWildcard ? ["wildcard host"] : [])
    }
}
