import Evidence
import Testing

@testable import Judges
@testable import Surveys

/// Which changes go without a reboot, and without the jobs of other apps.
struct ChangedAppsTests {
    /// The apps of a recorded change, after an edit of its surveys.
    private func apps(
        of name: String = "charts-ok-tag", users: [String] = [], inBoth: (inout LabSurvey) -> Void = { _ in },
        after edit: (inout LabSurvey) -> Void = { _ in }
    ) async throws -> ChangedApps? {
        let record = try await ReplayTests.record(name)
        let recorded = try #require(record.survey)
        var (before, after) = (recorded.before, recorded.readings[0].after)
        inBoth(&before)
        inBoth(&after)
        edit(&after)
        var survey = SurveyRecord(before: before, plainRuns: recorded.plainRuns)
        survey.origins = recorded.origins
        survey.readings = [.init(after, length: 0, wait: recorded.readings[0].wait)]
        return survey.changedApps(by: try #require(record.rules), usersOfImages: users)
    }

    @Test(arguments: [
        ("charts-ok-tag", ["links/links"]), ("charts-ok-config", ["links/links"]),
        ("charts-random-key", ["shop/shop"]), ("charts-ok-route", []),
    ])
    func `only the pods that may start differently are replaced`(name: String, deployments: [String])
        async throws
    {
        #expect(try await apps(of: name)?.deployments == deployments)
    }

    @Test(arguments: [
        "charts-ok-moved-mount", "charts-ok-policy", "charts-ok-second-app", "charts-with-new-names",
        "charts-claim-name", "apply-new-release",
    ])
    func `a volume, a policy, an Application, a removal or a machine needs the reboot`(name: String)
        async throws
    {
        #expect(try await apps(of: name) == nil)
    }

    @Test(arguments: [
        (
            ["Deployment shop/shop", "CronJob links/links-backup", "Application links", "Application shop"],
            ["shop/shop"]
        ),
        (["StatefulSet links/cache", "DaemonSet kube-system/agent"], ["kube-system/agent", "links/cache"]),
        (["Deployment shop/shop", "Pod shop/of-an-operator"], nil),
    ])
    func `a new image gives new pods to its users in any namespace`(users: [String], renewed: [String]?)
        async throws
    {
        #expect(try await apps(of: "release-ok-page", users: users)?.deployments == renewed)
    }

    @Test(arguments: [("image", true), ("command", false)])
    func `a new tag of an init container is only a new image`(field: String, isFast: Bool) async throws {
        let found = try await apps(
            of: "release-ok-page", users: ["Deployment shop/shop"],
            after: {
                $0.set(
                    "spec.template.spec.initContainers[wait].\(field)", to: "1", in: "Deployment shop/shop")
            })
        #expect((found != nil) == isFast)
    }

    @Test func `a release runs each job that uses its image`() async throws {
        let change = try #require(try await ReplayTests.record("release-hook-deletes-orders").change)
        #expect(change.renewed == ["shop/shop"] && change.unaffectedJobs.isEmpty)
        #expect(change.savedAfter?.jobs.map(\.name).sorted() == ["links/links-backup", "shop/shop-backup"])
    }

    @Test(arguments: [
        ("Service links/links", "spec.ports[0].port", false),
        ("Ingress links/links", "spec.rules[0].host", false),
        ("Service links/links", "metadata.labels.team", true),
    ])
    func `the way to an app is what other namespaces use`(object: String, field: String, isOfOneApp: Bool)
        async throws
    {
        #expect(try await (apps(after: { $0.set(field, to: "1", in: object) }) != nil) == isOfOneApp)
    }

    @Test func `an init container counts if it changes, or may read a changed setting`() async throws {
        let add: (inout LabSurvey) -> Void = {
            $0.set("spec.template.spec.initContainers[wait].image", to: "1", in: "Deployment links/links")
        }
        #expect(try await apps(after: add) == nil)
        #expect(try await apps(inBoth: add) != nil)
        #expect(try await apps(of: "charts-ok-config", inBoth: add) == nil)
    }

    @Test(arguments: [("links", false), ("shop", true)])
    func `an app that serves a webhook needs the reboot`(namespace: String, isConfined: Bool) async throws {
        let found = try await apps(inBoth: { survey in
            var hook = LabSurvey.Item(.definition, "of MutatingWebhookConfiguration inject", in: "kubernetes")
            hook.parts["webhooks[a].clientConfig.service.namespace"] =
                survey.kubernetesFields["Namespace \(namespace)"]?[
                    "metadata.labels.kubernetes.io/metadata.name"]
            survey.items.append(hook)
        })
        #expect((found != nil) == isConfined)
    }

    @Test func `a setting needs the reboot if a pod of no Deployment may read it`() async throws {
        let pod = LabSurvey.Container(
            id: "1", place: "kubernetes", workload: "links/db", name: "db", image: "db")
        #expect(try await apps(of: "charts-ok-config", inBoth: { $0.containers?.append(pod) }) == nil)
    }

    @Test(arguments: [("release-ok-page", ["links/links-backup"]), ("release-ok-column", [])])
    func `a release needs no reboot, and with a migration it needs each job`(name: String, leftOut: [String])
        async throws
    {
        let found = try #require(try await apps(of: name, users: ["Deployment shop/shop"]))
        let base = try #require(try await ReplayTests.record(name).change?.savedBefore)
        #expect(found.deployments == ["shop/shop"] && found.unaffectedJobs(in: base).map(\.name) == leftOut)
    }

    @Test func `a migration that takes a right away needs the reboot`() async throws {
        let grant: LabSurvey.State = "grants SELECT to pooler"
        func orders(_ edit: @escaping (inout [LabSurvey.State]) -> Void) -> (inout LabSurvey) -> Void {
            { survey in
                for index in survey.items.indices where survey.items[index].name == "orders" {
                    edit(&survey.items[index].states)
                }
            }
        }
        let (name, users) = ("release-ok-column", ["Deployment shop/shop"])
        #expect(try await apps(of: name, users: users, after: orders { $0.append(grant) }) != nil)
        let revoked = try await apps(
            of: name, users: users, inBoth: orders { $0.append(grant) }, after: orders { $0.removeLast() })
        #expect(revoked == nil)
    }

    @Test func `a survey with a gap leaves nothing out`() async throws {
        #expect(try await apps(after: { $0.unread.append(.timeout(of: "units", in: "pi1")) }) == nil)
    }

    @Test
    func `a job of another app runs if it saves this app's data, nothing, or data that another job saves`()
        async throws
    {
        let change = try #require(try await ReplayTests.record("charts-ok-tag").change)
        let (apps, base) = (try #require(change.plan.apps), try #require(change.savedBefore))
        let (ofLinks, ofShop) = (base.jobs[0].id, base.jobs[1].id)
        func leftOut(_ edit: (inout SavedData.Part) -> Void) -> [String] {
            var saved = base
            for index in saved.parts.indices { edit(&saved.parts[index]) }
            return apps.unaffectedJobs(in: saved).map(\.name)
        }
        #expect(leftOut { _ in } == ["shop/shop-backup"])
        #expect(leftOut { $0.jobs = [ofShop] }.isEmpty)
        #expect(leftOut { $0.jobs.removeAll { $0 == ofShop } }.isEmpty)
        #expect(leftOut { if $0.jobs == [ofShop] { $0.jobs.append(ofLinks) } }.isEmpty)
    }

    @Test func `the verdict says what was left out`() async throws {
        let verdict = try await Ruling.verdict(on: ReplayTests.record("charts-ok-tag"))
        let note =
            "Only objects of links have changed, so no machine was rebooted, and shop/shop-backup did not run again."
        #expect(verdict.notes?.contains(note) == true)
        #expect(verdict.checks?.map(\.name).filter(["new pods", "reboot"].contains) == ["new pods"])
        #expect(verdict.warnings == nil && verdict.change?.onlyApps == ["links"])
    }
}

extension LabSurvey {
    fileprivate mutating func set(_ field: String, to digest: String, in object: String) {
        for index in items.indices where items[index].name == "of \(object)" {
            items[index].parts[field] = digest
        }
    }
}
