/// Converts seconds to horizontal positions in a drawing, which begins at 0 seconds.
struct Scale {
    /// The seconds at the right end; more than 0.
    let end: Double
    /// The drawing's width, in its own units.
    let width = 1000.0

    init(end: Double) { self.end = max(end, 1) }

    /// The position of a second, in the drawing's units.
    func x(_ second: Double) -> Double { min(max(second, 0), end) / end * width }

    /// The position of a second in percent of the width, for labels that are placed over the drawing.
    func percent(_ second: Double) -> Double { min(max(second, 0), end) / end * 100 }

    /// The round times to mark on an axis, in seconds, and no more than fit on a phone.
    var ticks: [Double] {
        let steps: [Double] = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200]
        let step = steps.first { end / $0 <= 5 } ?? end
        return Array(stride(from: 0, through: end, by: step))
    }

    /// Seconds in the short form that an axis has room for: `0:30`, `12:00`, `1:05:00`.
    static func clock(_ seconds: Double) -> String {
        // A damaged file may hold any number.
        guard seconds.isFinite, abs(seconds) < 1e12 else { return "?" }
        let whole = Int(seconds.rounded())
        let padded = { (number: Int) in number < 10 ? "0\(number)" : "\(number)" }
        let minutes = whole / 60
        let head = minutes < 60 ? "\(minutes)" : "\(minutes / 60):\(padded(minutes % 60))"
        return "\(head):\(padded(whole % 60))"
    }
}
