import Evidence

/// A timeline as the template needs it: the drawing, the labels over it, and a table of the same numbers.
struct TimelinePage {
    /// A row's name at the left.
    struct RowName {
        let rowName: String
        let top: String
    }
    /// One line of the table.
    struct Line {
        let from: String
        let to: String
        let what: String
        let detail: String
        let link: String?
    }
    /// One store's line of the table.
    struct StoreLine {
        let store: String
        let acknowledged: Int
        let refused: Int
        let unknown: Int
    }

    let drawing: String
    let height: String
    let headHeight: String
    let stepsHeight: String
    let rowNames: [RowName]
    let moments: [TimelineDrawing.Label]
    let stepMarks: [TimelineDrawing.Label]
    let ticks: [TimelineDrawing.Label]
    let lines: [Line]
    let storeLines: [StoreLine]
    let hasProbes: Bool
    let hasWait: Bool

    init(_ timeline: Timeline, failing: FailingPoint?, of verdict: Verdict, prefix: String) {
        let drawing = TimelineDrawing(timeline, failing: failing, prefix: prefix)
        moments = drawing.momentLabels
        stepMarks = drawing.stepLabels
        ticks = drawing.tickLabels
        self.drawing = drawing.svg(
            title: "Timeline of \(verdict.drill) / \(verdict.case)",
            description:
                "\(timeline.end.asTime) from the case's beginning, to scale, with "
                + "\(timeline.steps.count) steps and the writes of \(timeline.lanes.count) stores. The table below has the numbers."
        )
        height = SVG.number(drawing.height)
        headHeight = "\((moments.map(\.row).max() ?? 0) * 18 + 20)"
        stepsHeight = "\((stepMarks.map(\.row).max().map { $0 + 1 } ?? 0) * 18)"
        rowNames = drawing.rows.map { RowName(rowName: $0.name, top: SVG.number($0.top)) }
        lines = Self.lines(timeline, drawing.phaseSpans, failing: failing, prefix: prefix)
        storeLines = timeline.lanes.map { lane in
            StoreLine(
                store: lane.store, acknowledged: lane.acknowledged.count, refused: lane.refused.count,
                unknown: lane.unknown.count)
        }
        hasProbes = !timeline.probes.isEmpty
        hasWait = timeline.wait != nil
    }

    private static func lines(
        _ timeline: Timeline, _ phases: [(name: String, from: Double, to: Double)], failing: FailingPoint?,
        prefix: String
    ) -> [Line] {
        let phaseLines = phases.map {
            (
                at: $0.from,
                line: Line(from: $0.from.asTime, to: $0.to.asTime, what: "phase", detail: $0.name, link: nil)
            )
        }
        let moments = timeline.moments.map {
            (at: $0.at, line: Line(from: $0.at.asTime, to: "", what: $0.name, detail: $0.detail, link: nil))
        }
        let steps = timeline.steps.enumerated().map { index, step in
            let failed = index == failing?.step ? ", failed here" : ""
            let detail = "line \(step.line), \(step.role == .human ? "a person" : "the shell")\(failed)"
            return (
                at: step.start,
                line: Line(
                    from: step.start.asTime, to: step.end?.asTime ?? "cut off", what: "step",
                    detail: detail,
                    link: "\(prefix)-step-\(index + 1)")
            )
        }
        let probes = timeline.probes.flatMap(\.failures).map {
            (
                at: $0.from,
                line: Line(
                    from: $0.from.asTime, to: $0.to.asTime, what: "probe \($0.probe) failed", detail: $0.seen,
                    link: nil)
            )
        }
        let waits = [timeline.wait].compactMap(\.self).map {
            (
                at: $0.lowerBound,
                line: Line(
                    from: $0.lowerBound.asTime, to: $0.upperBound.asTime, what: "not counted",
                    detail: "the drill itself delayed the recovery", link: nil)
            )
        }
        // Lines that begin at the same moment keep their order, which puts the phase first.
        return (phaseLines + moments + waits + steps + probes).enumerated()
            .sorted { ($0.element.at, $0.offset) < ($1.element.at, $1.offset) }.map(\.element.line)
    }
}
