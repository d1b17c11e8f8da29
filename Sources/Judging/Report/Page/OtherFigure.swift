import Evidence

/// A time that was measured in a case but not judged, with its meaning.
struct OtherFigure {
    let figureName: String
    let time: String
    let meaning: String

    static func all(of verdict: Verdict) -> [OtherFigure] {
        let whole = OtherFigure(
            figureName: "the case",
            time: verdict.finished.map { $0.seconds(since: verdict.started).asTime } ?? "cut off",
            meaning:
                "From its first check to its verdict. The restore of its sandbox came before, and is left out."
        )
        let wait = verdict.waitedSeconds.map {
            OtherFigure(
                figureName: "not counted", time: $0.asTime,
                meaning: "The drill itself delayed the recovery, for example to look at the damage.")
        }
        return [whole, wait].compactMap(\.self)
            + each(
                verdict.longestGapSeconds, named: "longest gap of",
                "The longest time between two acknowledged writes. It also shows a store that only answered late."
            )
            + each(
                verdict.probeFailedSeconds, named: "all failures of probe",
                "Their sum by the clock, with any time that is not counted.")
    }

    private static func each(_ times: [String: Double]?, named prefix: String, _ meaning: String)
        -> [OtherFigure]
    {
        (times ?? [:]).sorted { $0.key < $1.key }.map { name, seconds in
            OtherFigure(figureName: "\(prefix) \(name)", time: seconds.asTime, meaning: meaning)
        }
    }
}
