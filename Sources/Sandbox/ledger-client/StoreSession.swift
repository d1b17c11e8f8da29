import Foundation
import Ledger

/// The work of one thread at one store.
struct StoreSession: Sendable {
    let store: StoreClientPlan
    let plan: LedgerPlan
    /// The token or password with which the client logs in.
    let secret: String
    let lines: LineWriter

    /// Sends one write after another until the signal comes, and finishes the write in progress.
    ///
    /// If that write is not acknowledged, more are sent until one is, for at most the plan's `lastTries`. Otherwise one
    /// slow write at the end would look like a store that went away.
    func write(until stop: StopSignal) {
        let client: any StoreClient
        do {
            client = try openClient()
        } catch {
            return lines.put(.note, store: store.name, detail: "\(store.name): \(error)", synced: true)
        }
        var number = plan.first
        var isAcknowledged: Bool
        var sent: Double
        repeat {
            sent = (Double(Monotonic.nanoseconds) - Double(plan.epoch)) / 1e9
            isAcknowledged = write(number, through: client)
            number += 1
        } while !ends(by: stop, lastSent: sent, mayBurst: isAcknowledged)
        let end = Deadline(milliseconds: plan.lastTries)
        // The store's usual interval is kept here too.
        while !isAcknowledged, end.left > store.interval {
            usleep(UInt32(store.interval) * 1000)
            isAcknowledged = write(number, through: client)
            number += 1
        }
    }

    /// Waits until the next write is due; returns true if the signal comes first.
    ///
    /// A write is due after the store's interval, when the drill asks for one, or at once during a burst if `mayBurst`.
    private func ends(by stop: StopSignal, lastSent: Double, mayBurst: Bool) -> Bool {
        let due = Deadline(milliseconds: store.interval)
        repeat {
            if mayBurst && isBurst || isPrompted(after: lastSent) { return stop.comes(within: 1) }
            if stop.comes(within: min(100, due.left)) { return true }
        } while due.left > 0
        return false
    }

    private func isPrompted(after sent: Double) -> Bool {
        guard let path = plan.prompt, access(path, F_OK) == 0,
            let text = FileManager.default.contents(atPath: path),
            let moment = Double(String(decoding: text, as: UTF8.self))
        else { return false }
        return sent < moment
    }

    private var isBurst: Bool { plan.burst.map { access($0, F_OK) == 0 } ?? false }

    /// Sends one write and records what became of it; returns true if it was acknowledged.
    private func write(_ number: Int, through client: any StoreClient) -> Bool {
        let content = LedgerContent.of(store: store.name, prefix: plan.prefix, number: number)
        // The line must be on the disk first: a write that is found but was not journalled as sent counts as invented.
        lines.put(.sent, store: store.name, number: number, synced: true)
        switch client.write(number, content, timeout: store.timeout) {
        case .acknowledged:
            lines.put(.acknowledged, store: store.name, number: number)
            return true
        case .refused(let words): lines.put(.refused, store: store.name, number: number, detail: words)
        case .unknown(let words): lines.put(.unknown, store: store.name, number: number, detail: words)
        }
        return false
    }

    /// Reads everything back.
    func read() {
        do {
            let client = try openClient()
            let deadline = Deadline(milliseconds: store.readTimeout)
            let found = try deadline.retrying { try client.readAll(by: deadline) }
                .filter { plan.earlier?.contains($0.number(after: client.namePrefix)) != true }
            for item in found {
                let number = item.number(after: client.namePrefix)
                lines.put(
                    .found, store: store.name, number: number, content: String(item.content.prefix(400)),
                    detail: number == 0 ? item.name : nil)
            }
            lines.put(.read, store: store.name, count: found.count, synced: true)
        } catch {
            let isDamaged = (error as? PostgresConnection.Failure)?.isDamage == true
            lines.put(
                isDamaged ? .damaged : .unreadable, store: store.name, detail: "\(error)", synced: true)
        }
    }
}
