import Evidence

/// The labels over a timeline, which are HTML and so are not stretched with the drawing.
extension TimelineDrawing {
    /// A label over the drawing, as the template needs it.
    struct Label {
        let words: String
        let kind: String
        let row: Int
        /// The label's position, in CSS.
        let place: String
        /// The anchor of the step that the label links to.
        var target: String?

        /// Places a label by its beginning, or by its end, in hundredths of the drawing's width.
        init(_ words: String, kind: String, row: Int = 0, at percent: Double, endsThere: Bool = false) {
            let side = endsThere ? "right:\(SVG.number(100 - percent))%" : "left:\(SVG.number(percent))%"
            self.words = words
            self.kind = kind
            self.row = row
            place = "\(side);top:\(row * 18)px"
        }
    }

    /// The moments' names, placed so that none covers another on a phone.
    var momentLabels: [Label] {
        var placer = LabelPlacer()
        let recovered = timeline.moments.last { $0.name == "healthy again" }
        return timeline.moments.compactMap { moment in
            let seconds = moment == recovered ? timeline.recoverySeconds : nil
            let words = seconds.map { "healthy after \($0.asTime)" } ?? moment.name
            return placer.place(
                words, kind: moment.name.replacing(" ", with: "-"), at: scale.percent(moment.at))
        }
    }

    /// The line numbers of the steps, each a link to its transcript.
    ///
    /// The failed step is placed first, so that it always has a label. Steps without room for a label are only in the
    /// table.
    var stepLabels: [Label] {
        var placer = LabelPlacer(rows: 2)
        let order = timeline.steps.indices.sorted { first, second in
            (first == failing?.step ? 0 : 1, first) < (second == failing?.step ? 0 : 1, second)
        }
        return order.compactMap { index in
            let step = timeline.steps[index]
            let kind = index == failing?.step ? "failed" : step.role.rawValue
            var label = placer.place(":\(step.line)", kind: kind, at: scale.percent(step.start))
            label?.target = "\(prefix)-step-\(index + 1)"
            return label
        }
    }

    var tickLabels: [Label] {
        scale.ticks.map { Label(Scale.clock($0), kind: "tick", at: scale.percent($0)) }
    }
}
