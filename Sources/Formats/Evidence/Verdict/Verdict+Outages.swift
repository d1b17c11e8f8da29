/// The outages that tables and reports show, so that each of them has the same number everywhere.
extension Verdict {
    /// A store's outage minus the drill's own wait, which began `delay` seconds after the injection.
    package func withoutWait(_ outage: Double?, confirmedAfter delay: Double) -> Double? {
        outage.map { $0 - min(waitedSeconds ?? 0, max(0, $0 - delay)) }
    }

    /// For each store, how long it was down; nil for one that has not come back.
    package var storeOutages: [String: Double?] {
        outageSeconds.reduce(into: outageSeconds) { outages, entry in
            guard let outage = entry.value else { return }
            if let judged = change?.judgedOutageSeconds {
                outages[entry.key] = judged[entry.key] ?? 0
            } else if kind == .apply, outage > 0, let gap = longestGapSeconds?[entry.key] {
                // A change may break nothing until its last step, so its outage is the longest gap between two writes.
                outages[entry.key] = gap
            }
        }
    }

    /// For each probe that has failed, for how long it did; of a change, only the probes that were judged.
    package var probeOutages: [String: Double] {
        if let judged = change?.judgedOutageSeconds { return judged.filter { outageSeconds[$0.key] == nil } }
        // An older verdict does not say when its probes failed, so assume that they did during the whole wait.
        return probeOutageSeconds
            ?? (probeFailedSeconds ?? [:]).compactMapValues { withoutWait($0, confirmedAfter: 0) }
    }

    /// The outages by name, sorted; if a store and a probe have the same name, the longer one counts.
    package var outages: [(name: String, seconds: Double?)] {
        storeOutages.merging(probeOutages.mapValues(Optional.some)) { ofStore, ofProbe in
            ofStore.map { max($0, ofProbe ?? 0) }
        }
        .sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    /// The store or the probe that has failed for longest, with that time; nil if nothing was measured.
    package var longestOutage: String? {
        let longest = outages.max { $0.seconds ?? .infinity < $1.seconds ?? .infinity }
        guard let (name, seconds) = longest else {
            guard change?.judgedOutageSeconds != nil else { return nil }
            return hasNoStore == true ? "not measured" : "none"
        }
        return seconds == 0 ? "none" : "\(name) \(seconds?.asTime ?? "not back")"
    }
}
