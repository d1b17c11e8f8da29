/// A period during a case in which a probe failed.
///
/// The journal stores it as a note with fields, which every release can read.
package struct ProbeFailure: Sendable, Equatable {
    /// The probe's name.
    package let probe: String
    /// When it began, in seconds since the start of the case.
    package let from: Double
    /// When the probe succeeded again, or was no longer checked.
    package var to: Double
    /// What the probe saw first.
    package let seen: String

    package init(probe: String, from: Double, to: Double, seen: String) {
        self.probe = probe
        self.from = from
        self.to = max(from, to)
        self.seen = seen
    }

    /// Reads a journal entry; nil if the entry is not a probe failure.
    package init?(_ entry: JournalEntry) {
        guard case .note(let note) = entry, let probe = note.fields["probe"],
            let from = note.fields["from"].flatMap(Double.init),
            let to = note.fields["to"].flatMap(Double.init)
        else { return nil }
        self.init(probe: probe, from: from, to: to, seen: note.fields["seen"] ?? "")
    }

    /// How long it lasted.
    package var seconds: Double { to - from }

    /// How long it lasted before and after a period.
    package func seconds(outside period: ClosedRange<Double>?) -> Double {
        guard let inside = period?.clamped(to: from...to) else { return seconds }
        return seconds - (inside.upperBound - inside.lowerBound)
    }

    /// The journal entry for this failure.
    package var entry: JournalEntry {
        .note(
            .init(
                "probe \(probe) failed for about \(seconds.asTime)",
                fields: ["probe": probe, "from": "\(from)", "to": "\(to)", "seen": seen]))
    }
}
