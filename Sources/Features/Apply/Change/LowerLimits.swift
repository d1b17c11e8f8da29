import DrillLab
import Evidence
import Judges

/// Judges new and lower memory limits by what their containers have needed, in a lab that enforces no limit.
struct LowerLimits {
    private struct Limit {
        let workload: String
        let text: String
        let bytes: Double?
    }

    /// Production has more data and more users than the lab.
    private static let margin = 2.0

    private let ofServices: [Limit]
    /// The new limits in each changed file.
    private let ofFiles: [String: [String]]
    /// The most bytes that each workload has needed.
    var peaks: [String: Double] = [:]

    init(from before: [Service], to after: [Service], inFiles: [String: [String]]) {
        ofFiles = inFiles
        ofServices = MemoryLimits.lowered(from: before, to: after).flatMap { workload in
            Set(after.filter { $0.workload == workload }.compactMap(\.memoryLimit)).sorted()
                .map { Limit(workload: workload, text: $0, bytes: MemoryLimits.bytes($0)) }
        }
    }

    var isEmpty: Bool { ofServices.isEmpty && ofFiles.isEmpty }

    /// Fails if a limit is below its peak; nil if no peak is known.
    var check: Verdict.Check? {
        let tooLow = ofServices.filter { ratio(of: $0).map { $0 < 1 } == true }
        let shown = tooLow.isEmpty ? ofServices.filter { ratio(of: $0) != nil } : tooLow
        guard !shown.isEmpty else { return nil }
        return Verdict.Check(
            name: "memory", holds: tooLow.isEmpty, seen: shown.map(words).joined(separator: "; "))
    }

    /// Nil if each limit leaves enough room.
    var doubt: Objection? {
        let isAmple = { (limit: Limit) in ratio(of: limit).map { $0 >= Self.margin } == true }
        // A file may also have the limit of something that does not run now, such as a job.
        let ample = ofServices.filter(isAmple).map(\.bytes)
        let files = ofFiles.filter { _, texts in
            let sizes = texts.map(MemoryLimits.bytes)
            return sizes.contains { size in sizes.count { $0 == size } > ample.count { $0 == size } }
        }
        let open = ofServices.filter { !isAmple($0) }.map(words) + files.keys.sorted()
        guard !open.isEmpty else { return nil }
        return .unproven(
            .memoryLimit,
            "the change adds or lowers a memory limit, and these machines enforce none: \(open.joined(separator: ", "))",
            next: "drillctl apply --provider qemu")
    }

    private func ratio(of limit: Limit) -> Double? {
        guard let bytes = limit.bytes, let peak = peaks[limit.workload] else { return nil }
        return bytes / peak
    }

    private func words(for limit: Limit) -> String {
        guard let peak = peaks[limit.workload] else { return limit.workload }
        let mebibytes = Int((peak / Double(1 << 20)).rounded(.up))
        return "\(limit.workload) has needed \(mebibytes) MiB, and its limit is \(limit.text)"
    }
}
