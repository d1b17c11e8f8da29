import Machines
import Provisioning

extension Testbed {
    /// Finds the copies of some segments of PostgreSQL's WAL, on these machines and in the buckets.
    ///
    /// Each tool for archives keeps a segment's name, also if it compresses or encrypts the content.
    func copies(ofSegments segments: [String], on machines: [String]) async throws -> [String] {
        guard !segments.isEmpty else { return [] }
        let noArchives = ["/proc", "/sys", "/dev", "/run", "*/pg_wal", "*/containerd", "*/overlay2"]
        let find =
            ["find", "/"] + noArchives.flatMap { ["-path", $0, "-prune", "-o"] }
            + segments.flatMap { ["-name", "*\($0)*", "-type", "f", "!", "-empty", "-print", "-o"] } + [
                "-false"
            ]
        return try await withThrowingTaskGroup(of: String.self) { group in
            for machine in machines {
                // It also fails if a file vanishes meanwhile, so its status says nothing.
                group.addTask { try await run(find, on: machine, timeout: .seconds(60)).stdout }
            }
            return try await group.reduce(into: sandbox.objectPaths) { $0.append($1) }
        }
    }
}
