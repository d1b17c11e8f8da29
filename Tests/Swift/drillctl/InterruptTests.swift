import ArgumentParser
import Boundary
import Foundation
import Testing

@testable import drillctl

@Suite struct InterruptTests {
    @Test func ctrlCAlsoStopsALaterPartOfACommand() async {
        await #expect(processExitsWith: .success) {
            try await Interrupt.guarding("the first part") {}
            await #expect(throws: ExitCode(130)) {
                try await Interrupt.guarding("the second part") {
                    try await pressCtrlC()
                }
            }
        }
    }

    @Test func afterTheCleanUpTheProcessDiesOfCtrlC() async {
        await #expect(processExitsWith: .signal(SIGINT)) {
            try? await Interrupt.guarding("the drill") {
                try await pressCtrlC()
            }
            Interrupt.passOn()
        }
    }

    @Test func betweenThePartsCtrlCEndsTheProcess() async {
        await #expect(processExitsWith: .signal(SIGINT)) {
            try await Interrupt.guarding("the first part") {}
            try await pressCtrlC()
        }
    }
}

/// Sends SIGINT to this process, and gives it 30 s to cancel the task or end the process.
private func pressCtrlC() async throws {
    // Dispatch installs its handler on another thread, and until then the signal is ignored.
    try await eventually("SIGINT has a handler", within: .seconds(30)) {
        var action = sigaction()
        sigaction(SIGINT, nil, &action)
        let handler = withUnsafeBytes(of: action) { $0.load(as: Int.self) }
        return handler == unsafeBitCast(SIG_IGN, to: Int.self) ? nil : true
    }
    kill(getpid(), SIGINT)
    try await Task.sleep(for: .seconds(30))
}
