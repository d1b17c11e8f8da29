import Evidence
import Judges
import Testing

@testable import Apply
@testable import DrillEngine
@testable import DrillLab

struct MemoryLimitsTests {
    @Test(arguments: [
        ("", "resources: {requests: {memory: 6Mi}, limits: {memory: 6Mi}}"),
        ("limits:\n  cpu: 1\n  memory: 1Gi", "limits:\n  cpu: 1\n  memory: \"512Mi\""),
        ("mem_limit: 1g", "mem_limit: 1g\nmem_limit: 2g"), ("MemoryMax=1G", "MemoryMax={{ most }}"),
        ("docker run app", "docker run --memory=64m app"),
        ("", "helm upgrade --set resources.limits.memory=6Mi"),
        ("", "- community.docker.docker_container:\n    name: app\n    memory: 64m"),
    ])
    func `a limit that is added or lowered is found`(before: String, after: String) {
        #expect(MemoryLimits.areLowered(from: before, to: after))
    }

    @Test(arguments: [
        ("MemoryMax=512M", "MemoryMax=1G"), ("mem_limit: 1g", ""), ("", "maxmemory 64mb"),
        ("", "# mem_limit: 1g"),
        ("limits:\n  cpu: 1", "limits:\n  cpu: 1\nrequests:\n  memory: 6Mi"), ("", "pi1: {memory: 2GiB}"),
        ("MemoryMax={{ most }}", "Nice=1\nMemoryMax={{ most }}"), ("", "MemoryMax=infinity"),
    ])
    func `other edits are not`(before: String, after: String) {
        #expect(!MemoryLimits.areLowered(from: before, to: after))
    }

    @Test func `the running lab shows a limit that no file spells out`() {
        func pods(_ limits: String?...) -> [Service] {
            limits.enumerated().map { Service(name: "pod \($0)", workload: "erp", memoryLimit: $1) }
        }
        #expect(MemoryLimits.lowered(from: pods(nil), to: pods("6Mi")) == ["erp"])
        #expect(MemoryLimits.lowered(from: pods("1Gi"), to: pods("1Gi", "512Mi")) == ["erp"])
        #expect(MemoryLimits.lowered(from: pods("1Gi"), to: pods("1Gi", "1Gi")).isEmpty, "one more replica")
    }

    private func limits(_ limit: String, peakInMiB: Double?, inFile: [String]? = nil) -> LowerLimits {
        let after = [Service(name: "pod", workload: "erp", memoryLimit: limit)]
        var limits = LowerLimits(from: [], to: after, inFiles: ["values.yaml": inFile ?? [limit]])
        limits.peaks["erp"] = peakInMiB.map { $0 * 1024 * 1024 }
        return limits
    }

    @Test func `a limit fails below its peak, and passes from twice its peak`() {
        #expect(limits("64Mi", peakInMiB: 65).check?.holds == false)
        #expect(limits("64Mi", peakInMiB: 33).check?.holds == true)
        #expect(limits("64Mi", peakInMiB: 33).doubt?.result == .unproven)
        #expect(limits("64Mi", peakInMiB: 32).doubt == nil)
    }

    @Test func `a limit whose peak is not known stays unproven`() {
        #expect(limits("64Mi", peakInMiB: nil).doubt != nil)
        #expect(limits("64Mi", peakInMiB: 1, inFile: ["64Mi", "8Mi"]).doubt != nil, "a job has the second")
    }
}
