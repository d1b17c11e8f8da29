import Evidence

/// A timeline to scale.
///
/// A page stretches only its width, to fit the screen. Text in the drawing would be distorted, so labels are HTML that
/// is placed over it.
struct TimelineDrawing {
    let timeline: Timeline
    let scale: Scale
    let failing: FailingPoint?
    let prefix: String

    /// The height of a store's row; the next three are the tops of the phases, the steps and the first store.
    static let row = 26.0
    private static let phases = 0.0
    private static let steps = 28.0
    private static let lanes = 62.0

    init(_ timeline: Timeline, failing: FailingPoint?, prefix: String) {
        self.timeline = timeline
        self.failing = failing
        self.prefix = prefix
        scale = Scale(end: timeline.end)
    }

    var height: Double { top(ofProbe: timeline.probes.count) + 4 }

    /// The top of a probe's row; these rows come after those of the stores.
    private func top(ofProbe index: Int) -> Double {
        Self.lanes + Double(timeline.lanes.count + index) * Self.row
    }

    /// The names at the left of the rows, with the rows' tops.
    var rows: [(name: String, top: Double)] {
        [("phase", Self.phases), ("steps", Self.steps)]
            + timeline.lanes.enumerated().map { ($1.store, Self.lanes + Double($0) * Self.row) }
            + timeline.probes.enumerated().map { ($1.name, top(ofProbe: $0)) }
    }

    func svg(title: String, description: String) -> String {
        SVG.drawing(
            prefix, title, description, width: scale.width, height: height,
            ticks + phaseParts + outageParts + probeParts + waitParts + stepParts + writeParts + momentParts
        ).text
    }

    private var ticks: [SVG] {
        [SVG.strokes("tick", scale.ticks.map { (scale.x($0), 0, height) })].compactMap(\.self)
    }

    private var phaseParts: [SVG] {
        phaseSpans.map { name, from, to in
            SVG.rectangle(
                "phase \(name.replacing(" ", with: "-"))", x: scale.x(from), y: Self.phases + 3,
                width: scale.x(to) - scale.x(from), height: 20,
                words: name)
        }
    }

    /// The phases of the case, which are the spans between its moments.
    var phaseSpans: [(name: String, from: Double, to: Double)] {
        let names = [
            "steady": "fault struck", "fault": "fault struck", "confirmed": "runbook",
            "followed": "settling",
            "healthy again": "reading back",
        ]
        var spans: [(name: String, from: Double, to: Double)] = []
        var name = "steady state"
        var start = 0.0
        for moment in timeline.moments where moment.name != "steady" {
            spans.append((name, start, moment.at))
            name = names[moment.name] ?? moment.name
            start = moment.at
        }
        return (spans + [(name, start, timeline.end)]).filter { $0.to > $0.from }
    }

    private var stepParts: [SVG] {
        timeline.steps.enumerated().map { index, step in
            let end = step.end ?? timeline.end
            let kind = index == failing?.step ? "failed" : step.role.rawValue
            let exit = step.exit.map { ", exit \($0)" } ?? ""
            let took = step.end.map { ($0 - step.start).asTime } ?? "cut off"
            return SVG.rectangle(
                "step \(kind)", x: scale.x(step.start), y: Self.steps + 3,
                width: max(scale.x(end) - scale.x(step.start), 2), height: 20,
                words: "line \(step.line): \(took)\(exit)")
        }
    }

    private var outageParts: [SVG] {
        timeline.lanes.enumerated().compactMap { index, lane in
            guard let outage = lane.outage else { return nil }
            let time = lane.judgedSeconds.map { " for \($0.asTime)" } ?? ""
            return SVG.rectangle(
                "outage", x: scale.x(outage.lowerBound), y: Self.lanes + Double(index) * Self.row + 2,
                width: scale.x(outage.upperBound) - scale.x(outage.lowerBound), height: 22,
                words: lane.isOutForGood ? "\(lane.store) is not back" : "\(lane.store) was down\(time)")
        }
    }

    /// It covers the phases and the outages, so that what remains of their bars is as long as the verdict says.
    private var waitParts: [SVG] {
        guard let wait = timeline.wait else { return [] }
        let width = scale.x(wait.upperBound) - scale.x(wait.lowerBound)
        return [
            SVG.rectangle(
                "uncounted", x: scale.x(wait.lowerBound), y: 0, width: width, height: height,
                words: "not counted: the drill itself delayed the recovery")
        ]
    }

    private var writeParts: [SVG] {
        timeline.lanes.enumerated().flatMap { index, lane in
            let top = Self.lanes + Double(index) * Self.row
            func marks(_ kind: String, _ moments: [Double], from: Double, to: Double) -> SVG? {
                var places: [Double] = []
                for place in moments.map({ (scale.x($0) * 2).rounded() / 2 }) where place != places.last {
                    places.append(place)
                }
                return SVG.strokes(kind, places.map { ($0, top + from, top + to) })
            }
            return [
                SVG(
                    "path",
                    [("class", "base"), ("d", "M0 \(SVG.number(top + 13))H\(SVG.number(scale.width))")]),
                marks("acknowledged", lane.acknowledged, from: 4, to: 12),
                marks("refused", lane.refused, from: 14, to: 23),
                marks("unknown", lane.unknown, from: 14, to: 19),
            ].compactMap(\.self)
        }
    }

    private var probeParts: [SVG] {
        timeline.probes.enumerated().flatMap { index, probe in
            probe.failures.map {
                let seconds = $0.seconds(outside: timeline.wait)
                return SVG.rectangle(
                    "probe", x: scale.x($0.from), y: top(ofProbe: index) + 7,
                    width: max(scale.x($0.to) - scale.x($0.from), 2), height: 12,
                    words: "probe \(probe.name) failed for about \(seconds.asTime): \($0.seen)")
            }
        }
    }

    private var momentParts: [SVG] {
        timeline.moments.compactMap { moment in
            SVG.strokes(
                "moment \(moment.name.replacing(" ", with: "-"))", [(scale.x(moment.at), 0, height)])
        }
    }
}
