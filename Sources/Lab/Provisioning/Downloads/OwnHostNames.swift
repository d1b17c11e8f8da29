import Machines

/// Tells which of the names that a sandbox's resolver has refused are the host names of its machines.
///
/// After a play has renamed a machine, programs such as sudo look up the new name. Nobody wants to download from it.
actor OwnHostNames {
    private let read: @Sendable () async -> [String]
    private var seen: Set<String> = []
    private var own: Set<String> = []

    init(reading read: @escaping @Sendable () async -> [String]) { self.read = read }

    init(in sandbox: Sandbox) {
        self.init {
            let names = try? await sandbox.askEveryMachine { machine -> String? in
                guard await machine.isOn, try await !machine.isHanging else { return nil }
                let answer = try? await machine.run(["uname", "-n"], input: nil, deadline: .seconds(10))
                return answer.map { String($0.stdout.prefix { !$0.isNewline }) }
            }
            return names?.values.compactMap(\.self) ?? []
        }
    }

    /// Returns the names that are not machines' host names; it asks the machines only when it sees a new name.
    func removed(from names: [String]) async -> [String] {
        if !seen.isSuperset(of: names) {
            for name in await read().map({ $0.lowercased() }) {
                own.formUnion([name, String(name.prefix { $0 != "." })])
            }
            seen.formUnion(names)
        }
        return names.filter { !own.contains($0.lowercased()) }
    }
}
