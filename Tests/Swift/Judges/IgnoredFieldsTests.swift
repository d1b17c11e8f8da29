import Evidence
import Foundation
import Testing
import Yams

@testable import Judges

/// Tries changes against the patterns of the built-in base.
struct IgnoredFieldsTests {
    private struct Parity: Decodable {
        struct Component: Decodable { let ignores: [String: [String]]? }
        let components: [Component]
    }

    private static let demand =
        "spec.template.spec.affinity.nodeAffinity.requiredDuringScheduling.nodeSelectorTerms[0].matchExpressions[0]"
    private static let base: IgnoredFields.Objects = [
        "Deployment shop/shop": ["spec.replicas": "1"],
        "Deployment shop/spread": ["spec.template.spec.tolerations[0].key": "pi"],
        "Ingress shop/other": [
            "spec.ingressClassName": "nginx", "metadata.annotations.nginx.org/guard": "on",
        ],
        "Ingress shop/shop": ["metadata.annotations.cert-manager.io/cluster-issuer": "acme"],
        "PersistentVolumeClaim shop/data": ["spec.storageClassName": "longhorn"],
        "NetworkPolicy shop/closed": ["spec.policyTypes": "Ingress"],
        "Certificate.cert-manager.io shop/shop": ["spec.secretName": "tls"],
        "Deployment shop/links": ["spec.template.spec.volumes[0].persistentVolumeClaim.claimName": "data"],
        "HorizontalPodAutoscaler shop/spread": scaler(of: "spread"),
        monitor: ["spec.endpoints[0].port": "web"],
        alerts: rules("Down", "Slow"),
    ]
    private static let monitor = "ServiceMonitor.monitoring.coreos.com shop/links"
    private static let alerts = "PrometheusRule.monitoring.coreos.com shop/alerts"

    private static func scaler(of name: String) -> [String: String] {
        ["spec.scaleTargetRef.kind": "Deployment", "spec.scaleTargetRef.name": name, "spec.maxReplicas": "2"]
    }

    private static func rules(_ alerts: String...) -> [String: String] {
        var fields = ["spec.groups[0].name": "shop"]
        for (index, alert) in alerts.enumerated() {
            fields["spec.groups[0].rules[\(index)].alert"] = alert
            fields["spec.groups[0].rules[\(index)].expr"] = "\(alert.lowercased()) > 0"
        }
        return fields
    }

    private func changes(to objects: IgnoredFields.Objects) throws -> [String] {
        let file = URL(filePath: #filePath).appending(path: "../../../../Fixtures/one-node/parity.yml")
            .standardized
        let text = try String(contentsOf: file, encoding: .utf8)
            .replacing(
                #""{kinds}""#,
                with: [
                    "Certificate.cert-manager.io", "VaultAuth.secrets.hashicorp.com", "ServiceMonitor.*",
                    "PrometheusRule.*",
                ]
                .joined(separator: "\n        - ")
            )
            .replacing("{skipped}", with: "Application.argoproj.io/longhorn*")
        let lists = try YAMLDecoder().decode(Parity.self, from: text).components.flatMap { $0.ignores ?? [:] }
        return IgnoredFields(Dictionary(uniqueKeysWithValues: lists)).changes(from: Self.base, to: objects)
            .map(\.path)
    }

    private func changes(setting field: String, of object: String) throws -> [String] {
        let parts = field.split(separator: "=").map(String.init)
        var objects = Self.base
        objects[object, default: [:]][parts[0]] = parts[1]
        return try changes(to: objects)
    }

    @Test(arguments: [
        ("NetworkPolicy shop/new", "spec.policyTypes=Ingress"),
        ("NetworkPolicy shop/closed", "spec.policyTypes=Egress"),
        ("Deployment shop/shop", "spec.template.spec.nodeSelector.disk=ssd"),
        ("PersistentVolumeClaim shop/new", "spec.storageClassName=longhron"),
        ("Ingress shop/shop", "spec.ingressClassName=nginx"),
        ("Ingress shop/shop", "metadata.annotations.cert-manager.io/cluster-issuer=staging"),
        ("Ingress shop/shop", "metadata.annotations.kubernetes.io/ingress.class=nginx"),
        ("Ingress shop/other", "metadata.annotations.nginx.org/rewrites=all"),
        ("Deployment shop/spread", "spec.template.spec.tolerations[0].key=other"),
        ("Deployment shop/shop", "\(demand).operator=In"),
        ("PersistentVolumeClaim shop/data", "metadata.annotations.longhorn.io/replicas=1"),
        ("IngressRoute.traefik.io shop/new", "spec.tls.certResolver=acme"),
        ("Middleware.traefik.io shop/new", "spec.plugin.crowdsec.enabled=True"),
        ("Certificate.cert-manager.io shop/shop", "spec.secretName=other"),
        ("Application.argoproj.io argocd/longhorn-system", "files=other"),
        ("HorizontalPodAutoscaler shop/spread", "spec.maxReplicas=9"),
        (monitor, "spec.endpoints[0].port=wbe"),
        (alerts, "spec.groups[0].rules[0].expr=down > 9"),
        (alerts, "spec.groups[0].rules[0].for=9d"),
        (alerts, "spec.groups[0].interval=9d"),
    ])
    func `a change of what the lab ignores is named`(object: String, field: String) throws {
        #expect(try changes(setting: field, of: object) == [object])
    }

    @Test(arguments: [
        ("NetworkPolicy shop/closed", "metadata.labels.helm.sh/chart=shop-2"),
        ("Deployment shop/shop", "spec.replicas=2"),
        ("Deployment shop/shop", "spec.template.spec.nodeSelector.kubernetes.io/os=linux"),
        ("PersistentVolumeClaim shop/new", "spec.storageClassName=longhorn"),
        ("Ingress shop/new", "metadata.annotations.cert-manager.io/cluster-issuer=acme"),
        ("Ingress shop/shop", "spec.ingressClassName=traefik"),
        ("Ingress shop/shop", "metadata.annotations.traefik.ingress.kubernetes.io/router.priority=5"),
        ("VaultAuth.secrets.hashicorp.com shop/shop", "spec.mount=kubernetes"),
        ("Application.argoproj.io argocd/shop", "spec.project=default"),
        ("Ingress shop/shop", "metadata.annotations.external-dns.alpha.kubernetes.io/ttl=60"),
        ("Deployment shop/spread", "spec.template.spec.tolerations[1].key=other"),
        ("Deployment shop/shop", "\(demand).operator=NotIn"),
        (
            "Deployment shop/shop",
            "spec.template.spec.affinity.nodeAffinity.preferredDuringScheduling[0].weight=1"
        ),
        (alerts, "spec.groups[0].name=other"),
        ("ServiceMonitor.monitoring.coreos.com shop/shop", "spec.jobLabel=shop"),
    ])
    func `any other change is not`(object: String, field: String) throws {
        #expect(try changes(setting: field, of: object).isEmpty)
    }

    @Test func `a removed policy is named, and a removed route is left to the questions`() throws {
        #expect(
            try changes(to: [:]) == [
                "Certificate.cert-manager.io shop/shop", "HorizontalPodAutoscaler shop/spread",
                "NetworkPolicy shop/closed", Self.monitor,
            ])
    }

    @Test(arguments: [("shop", false), ("links", true), ("misspelt", true)])
    func `a new autoscaler may scale only pods without data`(workload: String, isNamed: Bool) throws {
        var objects = Self.base
        objects["HorizontalPodAutoscaler shop/new"] = Self.scaler(of: workload)
        #expect(try changes(to: objects).isEmpty != isNamed)
    }

    @Test func `a rule may be added, and may move`() throws {
        var objects = Self.base
        objects[Self.alerts] = Self.rules("Full", "Slow")
        objects["PrometheusRule.monitoring.coreos.com shop/more"] = Self.rules("Down")
        #expect(try changes(to: objects).isEmpty)
        #expect(AlertRules(in: Self.base).alerts(goneIn: AlertRules(in: objects)).isEmpty)
    }

    @Test(
        arguments: [
            ("Slow", [], .failed), ("Slow", ["kubernetes: alert Down"], .passed),
            ("Slow", ["kubernetes: alert Slow"], .failed), ("Down", ["kubernetes: alert Slow"], .passed),
        ] as [(String, [String], Verdict.Result)])
    func `an alert that is gone fails until it is declared`(
        kept: String, entries: [String], result: Verdict.Result
    ) async throws {
        var record = try await ReplayTests.record("charts-ok-observed")
        record.rules?.mayDiffer = entries
        record.change?.ignored = IgnoredRecord(
            IgnoredFields(["this kind": ["PrometheusRule.*"]]),
            renderedBefore: [Self.alerts: Self.rules("Down", "Slow")],
            renderedAfter: [Self.alerts: Self.rules(kept)])
        let found = Ruling.verdict(on: record)
        #expect(found.result == result, "\(found.reason)")
        #expect(found.reason.contains("kubernetes: alert Down is gone") == (result == .failed))
    }

    @Test func `a removed guard of another controller is named`() throws {
        var objects = Self.base
        objects["Ingress shop/other"]?["metadata.annotations.nginx.org/guard"] = nil
        #expect(try changes(to: objects) == ["Ingress shop/other"])
    }
}
