import DrillEngine
import DrillLab
import Foundation
import Machines

/// Carries out what a person types at `drillctl break`, such as switching a machine on.
struct SwitchPrompt: Sendable {
    let system: any RunningLab

    /// The commands that a person can type in this lab, as text.
    var wishes: String {
        let machines = system.sandbox.plan.machines.map(\.name).joined(separator: ", ")
        return
            "`on`, `off`, `plug` or `new` with a machine (\(machines)), `status`, `done` or `give up`"
    }

    /// What a typed line asks for.
    enum Wish: Equatable {
        case on(String)
        case off(String)
        case plug(String)
        case new(String)
        case status
        case done
        case giveUp

        init?(_ line: String) {
            let words = line.split(whereSeparator: \.isWhitespace).map { $0.lowercased() }
            switch (words.first, words.count) {
            case ("on", 2): self = .on(words[1])
            case ("off", 2): self = .off(words[1])
            case ("plug", 2): self = .plug(words[1])
            case ("new", 2): self = .new(words[1])
            case ("status", 1): self = .status
            case ("done", 1): self = .done
            case ("give", 2) where words[1] == "up": self = .giveUp
            default: return nil
            }
        }
    }

    /// Carries out what the person types, and runs `body` after `done` or the end of the input; `give up` cancels it.
    func whileOpen(_ body: @escaping @Sendable () async throws -> Void) async throws {
        let (working, work) = AsyncStream<Void>.makeStream()
        try await withThrowingTaskGroup { group in
            group.addTask {
                for await _ in working {}
                try Task.checkCancellation()
                try await body()
            }
            group.addTask {
                for await line in Self.lines() {
                    try await fulfil(line)
                    if Wish(line) == .done { work.finish() }
                }
                work.finish()
                // This task must not end with the input: that would cancel `body`, and the lab may still become healthy.
                while true { try await Task.sleep(for: .seconds(3600)) }
            }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    private func fulfil(_ line: String) async throws {
        guard !line.allSatisfy(\.isWhitespace) else { return }
        guard let wish = Wish(line) else { return answer("type \(wishes)") }
        do {
            switch wish {
            case .on(let name):
                try await system.manualSteps.switchOn(name)
                answer("\(name) is on and has booted")
            case .off(let name):
                try await system.sandbox.machine(name).cutPower()
                answer("\(name) is off")
            case .plug(let name):
                try await system.sandbox.machine(name).plugIn()
                answer("\(name)'s network cable is plugged in")
                for fault in await system.manualSteps.repair() { answer("repaired: \(fault)") }
            case .new(let name):
                try await system.manualSteps.replace(name)
                answer("\(name) is now a blank machine; your secret store has its host key")
            case .status:
                answer(await system.status())
            case .done:
                answer("waiting until the lab is healthy; `status` shows what is missing")
            case .giveUp:
                throw DrillEnding.failed(
                    "you gave up before the lab was healthy; nothing was read back")
            }
        } catch let error where error is DrillEnding || error is CancellationError {
            throw error
        } catch {
            // A command that failed does not end the session: the person can type another.
            answer("\(error)")
        }
    }

    /// The terminal's lines, read on a separate thread.
    private static func lines() -> AsyncStream<String> {
        AsyncStream { continuation in
            Thread.detachNewThread {
                while let line = readLine() { continuation.yield(line) }
                continuation.finish()
            }
        }
    }
}
