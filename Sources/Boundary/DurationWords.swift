extension Duration {
    /// The duration for a person to read, such as `35 ms`, `0.7 s`, `30 s` or `4 min 05 s`.
    ///
    /// Errors and progress messages of Boundary, Machines, Operator and DrillKit use it. Evidence, which cannot import
    /// this module, has `asTime`, which writes `30.0 s` for columns and reports.
    public var inWords: String {
        let milliseconds = Int((self / .milliseconds(1)).rounded())
        if milliseconds < 100 { return "\(milliseconds) ms" }
        let tenths = Int((self / .milliseconds(100)).rounded())
        if tenths < 600 { return tenths % 10 == 0 ? "\(tenths / 10) s" : "\(tenths / 10).\(tenths % 10) s" }
        let seconds = Int((self / .seconds(1)).rounded())
        return "\(seconds / 60) min \(seconds % 60 < 10 ? "0" : "")\(seconds % 60) s"
    }
}
