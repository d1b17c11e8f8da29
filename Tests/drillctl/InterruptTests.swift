import ArgumentParser
import Foundation
import Testing

@testable import drillctl

@Suite struct InterruptTests {
    @Test func ctrlCAlsoStopsALaterPartOfACommand() async {
        await #expect(processExitsWith: .success) {
            try await Interrupt.guarding("the first part") { try await Task.sleep(for: .seconds(1)) }
            await #expect(throws: ExitCode(130)) {
                try await Interrupt.guarding("the second part") {
                    try await Task.sleep(for: .seconds(1))
                    kill(getpid(), SIGINT)
                    try await Task.sleep(for: .seconds(30))
                }
            }
        }
    }

    @Test func afterTheCleanUpTheProcessDiesOfCtrlC() async {
        await #expect(processExitsWith: .signal(SIGINT)) {
            try? await Interrupt.guarding("the drill") {
                try await Task.sleep(for: .seconds(1))
                kill(getpid(), SIGINT)
                try await Task.sleep(for: .seconds(30))
            }
            Interrupt.passOn()
        }
    }

    @Test func betweenThePartsCtrlCEndsTheProcess() async {
        await #expect(processExitsWith: .signal(SIGINT)) {
            try await Interrupt.guarding("the first part") { try await Task.sleep(for: .seconds(1)) }
            kill(getpid(), SIGINT)
            try await Task.sleep(for: .seconds(30))
        }
    }
}
