import DrillKit
import DrillTesting
import Testing

/// The servers have certificates that their clients refuse.
///
/// - Breaks: the API server's and the ingress's certificates have expired, or the plays have made a new CA and
///   delivered its certificates. No clock is set.
/// - The runbook: issues again what is not valid, delivers it, and restarts what has read the wrong one.
/// - Fails: when a client that trusts the old CA is still refused, an acknowledged write is gone, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct BadCertificates {
    @Test("Certificates are refused", arguments: try DrillCase.of("BadCertificates"))
    func certificatesAreRefused(_ one: DrillCase) async throws { try await drill(one) }
}
