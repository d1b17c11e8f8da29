import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

struct RunningContainersTests {
    private let running = RunningContainers(
        containers: [
            .init(pid: 10, names: ["shop-app-1", "app"], pod: nil),
            .init(pid: 11, names: ["app"], pod: "shop/web-0"),
            .init(pid: 12, names: ["app"], pod: "tools/web-0"), .init(pid: 13, names: [], pod: "shop/web-0"),
        ], errors: [])

    @Test(
        arguments: [
            ("app", nil, [10, 11, 12]), ("shop-app-1", nil, [10]), ("app", "shop/web-*", [11]),
            ("app", "*/web-0", [11, 12]), ("app", "shop/web", []), ("shop", nil, []),
        ] as [(String, String?, [Int])])
    func containersAreChosenByNameAndPod(name: String, pod: String?, processes: [Int]) {
        #expect(running.matching(name, pod: pod).map(\.pid) == processes)
    }

    @Test func theInventorySaysWhatRunsOrWhyNothingWasFound() {
        #expect(running.inventory == "app of shop/web-0, app of tools/web-0, shop-app-1")
        #expect(
            RunningContainers(containers: [], errors: ["docker: off"]).inventory
                == "no container, docker: off")
    }
}
