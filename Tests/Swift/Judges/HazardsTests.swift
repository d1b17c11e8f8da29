import Testing

@testable import Judges

/// What a change may not newly rely on, since k3s or Longhorn refuses it; and what is only a risk.
struct HazardsTests {
    private typealias Objects = ClusterObjects

    private static let early = Objects.SyncStep(wave: -1)
    private static let withoutRoot = Objects.User(kind: .pod, name: "shop/app", writers: [1000])
    private static let withGroup = Objects.User(
        kind: .pod, name: "shop/app", hasFSGroup: true, writers: [1000])

    private static func deployment(replicas: Int = 1, step: Objects.SyncStep = .init()) -> Objects.User {
        .init(kind: .deployment, name: "shop/app", replicas: replicas, step: step, writers: [0])
    }

    private static func claim(
        _ storageClass: String = "longhorn", size: String = "1Gi", isShared: Bool = false,
        step: Objects.SyncStep = .init(), of users: Objects.User...
    ) -> Objects {
        let claim = Objects.Claim(
            name: "shop/data", storageClass: storageClass, size: size, isShared: isShared, step: step,
            users: users)
        return Objects(claims: [claim], classes: ["local-path": .init(provisioner: "rancher.io/local-path")])
    }

    private static func claimOfDefaultClass(size: String) -> Objects {
        var objects = claim("local-path", size: size)
        objects.claims[0].namesItsClass = false
        objects.claims.append(.init(name: "shop/other", storageClass: "longhorn", size: "1Gi"))
        return objects
    }

    private static func claim(
        _ mode: String, of provisioner: String?, named name: String = "fast", hasSelector: Bool = false,
        hasOwnVolume: Bool = false
    ) -> Objects {
        let claim = Objects.Claim(
            name: "shop/data", storageClass: name, size: "1Gi", accessModes: [mode],
            hasOwnVolume: hasOwnVolume,
            hasSelector: hasSelector)
        return Objects(claims: [claim], classes: provisioner.map { [name: .init(provisioner: $0)] } ?? [:])
    }

    private static func route(
        _ name: String = "a", setting field: String = "spec.tls", host: String = "a.test"
    )
        -> Objects
    {
        Objects(routes: [
            .init(
                kind: "IngressRoute", namespace: "shop", name: name, targets: [], fields: [field],
                hosts: [host])
        ])
    }

    private static func balancers(_ ports: Int...) -> Objects {
        Objects(
            loadBalancers: zip(["shop/a", "shop/b"], ports).map {
                .init(name: $0, ports: [.init(number: $1)])
            })
    }

    private static func route(
        _ name: String = "a", to target: Objects.Target, options: [Objects.TraefikOption] = []
    ) -> Objects {
        let route = Objects.Route(kind: "IngressRoute", namespace: "shop", name: name, targets: [target])
        return Objects(externalNames: ["shop/nas"], routes: [route], optionsOfTraefik: options)
    }

    private static let refused: [String: (before: Objects, after: Objects, label: String)] = [
        "no root": (Objects(), claim(of: withoutRoot), "owner of claim shop/data"),
        "no longer root": (
            claim(of: .init(kind: .pod, name: "shop/app", writers: [0])), claim(of: withoutRoot),
            "owner of claim shop/data"
        ),
        "growth": (claim("local-path"), claim("local-path", size: "2Gi"), "size of claim shop/data"),
        "an early wave": (
            Objects(), claim("local-path", step: early, of: deployment()), "wave of claim shop/data"
        ),
        "a hook": (
            Objects(), claim("local-path", step: .init(phase: -1), of: deployment()),
            "wave of claim shop/data"
        ),
        "a shared folder": (
            Objects(), claim("ReadWriteMany", of: "rancher.io/local-path"), "ReadWriteMany of claim shop/data"
        ),
        "many readers": (
            Objects(), claim("ReadOnlyMany", of: "driver.longhorn.io"), "ReadOnlyMany of claim shop/data"
        ),
        "many readers of Longhorn's own class": (
            Objects(), claim("ReadOnlyMany", of: nil, named: "longhorn"), "ReadOnlyMany of claim shop/data"
        ),
        "a selector": (
            Objects(), claim("ReadWriteOnce", of: "rancher.io/local-path", hasSelector: true),
            "selector of claim shop/data"
        ),
        "a wildcard": (Objects(), route(host: "*.a.test"), "wildcard host of IngressRoute shop/a"),
        "a parent": (Objects(), route(setting: "spec.parentRefs"), "spec.parentRefs of IngressRoute shop/a"),
        "a middleware of a service": (
            route(setting: "spec.routes.middlewares"), route(setting: "spec.routes.services.middlewares"),
            "spec.routes.services.middlewares of IngressRoute shop/a"
        ),
        "Traefik's port": (Objects(), balancers(80), "load balancer of Service shop/a"),
        "a taken port": (balancers(25), balancers(25, 25), "load balancer of Service shop/b"),
        "another namespace": (
            Objects(), route(to: .init(namespace: "kube-system", name: "login")), "IngressRoute shop/a"
        ),
        "another provider's name": (
            Objects(), route(to: .init(name: "tools-login@kubernetescrd")), "IngressRoute shop/a"
        ),
        "ExternalName": (Objects(), route(to: .init(name: "nas", hasPort: true)), "IngressRoute shop/a"),
    ]

    private static let allowed: [String: (before: Objects, after: Objects)] = [
        "fsGroup": (Objects(), claim(of: withGroup)),
        "a first container as root": (
            Objects(), claim(of: .init(kind: .pod, name: "shop/app", writers: [1000], initWriters: [0]))
        ),
        "a shared volume": (Objects(), claim(isShared: true, of: withoutRoot)),
        "a folder": (Objects(), claim("local-path", of: withoutRoot)),
        "a volume that is the user's already": (claim(of: withGroup), claim(of: withoutRoot)),
        "growth on Longhorn": (claim(), claim(size: "2Gi")),
        "growth with Longhorn as the default": (
            claimOfDefaultClass(size: "1Gi"), claimOfDefaultClass(size: "2Gi")
        ),
        "the same wave": (Objects(), claim("local-path", step: early, of: deployment(step: early))),
        "an early wave on Longhorn": (Objects(), claim(step: early, of: deployment())),
        "many writers on Longhorn": (Objects(), claim("ReadWriteMany", of: "driver.longhorn.io")),
        "one pod on a folder": (Objects(), claim("ReadWriteOncePod", of: "rancher.io/local-path")),
        "a class that is only named like Longhorn": (
            Objects(), claim("ReadOnlyMany", of: "nfs.csi.k8s.io", named: "longhorn-backups")
        ),
        "a volume that was made by hand": (
            Objects(),
            claim("ReadWriteMany", of: "rancher.io/local-path", hasSelector: true, hasOwnVolume: true)
        ),
        "a middleware of a route": (Objects(), route(setting: "spec.routes.middlewares")),
        "an old strategy": (Objects(), route(setting: "spec.routes.services.strategy=p2c")),
        "any name of a connection": (Objects(), route(host: "*")),
        "a Traefik that the base shows to be newer": (
            route("a", host: "*.a.test"), route("b", host: "*.b.test")
        ),
        "a free port": (Objects(), balancers(25)),
        "another load balancer": (balancers(80), balancers(80, 443)),
        "an option that the base needs": (
            route("a", to: .init(namespace: "x", name: "login")),
            route("b", to: .init(namespace: "y", name: "login"))
        ),
        "an option that is set": (
            Objects(), route(to: .init(namespace: "x", name: "login"), options: [.allowCrossNamespace])
        ),
        "a middleware of a file": (Objects(), route(to: .init(name: "home@file"))),
        "a budget with room": (
            Objects(), Objects(budgets: [.init(name: "shop/app", desiredHealthy: 0, expectedPods: 1)])
        ),
    ]

    /// A risk has a question mark.
    private func newLabels(_ before: Objects, _ after: Objects, isBuiltIn: Bool = true) -> [String] {
        var before = before
        var after = after
        before.isBuiltIn = isBuiltIn
        after.isBuiltIn = isBuiltIn
        return Hazards(of: after, since: before).new.map(\.label)
    }

    @Test(arguments: refused.keys.sorted())
    func `what production refuses is found once`(name: String) throws {
        let (before, after, label) = try #require(Self.refused[name])
        #expect(newLabels(before, after) == [label])
        #expect(newLabels(after, after).isEmpty)
        #expect(newLabels(before, after, isBuiltIn: false).isEmpty)
    }

    @Test(arguments: allowed.keys.sorted())
    func `what production accepts is no hazard`(name: String) throws {
        let (before, after) = try #require(Self.allowed[name])
        #expect(newLabels(before, after).isEmpty)
    }

    @Test func `two writers and a budget without room are risks in any cluster`() {
        var after = Self.claim(of: Self.deployment(replicas: 2))
        after.budgets = [.init(name: "shop/app", desiredHealthy: 1, expectedPods: 1)]
        let found = newLabels(Self.claim(of: Self.deployment()), after, isBuiltIn: false)
        #expect(found == ["claim shop/data", "PodDisruptionBudget shop/app"])
    }

    @Test func `an app and its helper may share only a volume that keeps them on one node`() {
        let helper = Objects.User(kind: .deployment, name: "shop/agent", writers: [0])
        func labels(_ after: Objects) -> [String] { newLabels(Objects(), after, isBuiltIn: false) }
        #expect(labels(Self.claim("local-path", of: Self.deployment(), helper)) == [])
        #expect(labels(Self.claim("longhorn", of: Self.deployment(), helper)) == ["claim shop/data"])
        #expect(labels(Self.claim("local-path", of: Self.deployment(replicas: 2))) == ["claim shop/data"])
    }

    @Test func `a hazard of the base is kept, and marked`() {
        let all = Hazards(of: Self.balancers(80), since: Self.balancers(80)).all
        #expect(all.map(\.key) == ["ServiceLB"] && all.map(\.isInBase) == [true])
    }
}
