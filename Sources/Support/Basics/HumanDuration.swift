extension Double {
    /// This number of seconds in readable form: `35 ms`, `4.2 s`, `3 min 05 s`, `1 h 02 min`.
    ///
    /// A negative or non-finite number is `?`.
    package var asTime: String {
        guard isFinite, self >= 0, self < 1e12 else { return "?" }
        let milliseconds = Int((self * 1_000).rounded())
        if milliseconds < 100 { return "\(milliseconds) ms" }
        let tenths = Int((self * 10).rounded())
        if tenths < 600 { return "\(tenths / 10).\(tenths % 10) s" }
        let whole = Int(rounded())
        if whole < 3_600 { return "\(whole / 60) min \(twoDigits(whole % 60)) s" }
        let minutes = Int((self / 60).rounded())
        return "\(minutes / 60) h \(twoDigits(minutes % 60)) min"
    }

    /// These seconds as the length of a pause, such as `24 h` or `7 days`.
    package var asPause: String {
        let day = 86_400.0
        let isWholeDays = self > day && truncatingRemainder(dividingBy: day) == 0
        if isWholeDays || self > 10 * day { return "\(Int(self / day)) days" }
        // Leave out a last unit that is zero, so that `24 h 00 min` becomes `24 h`.
        return asTime.replacing(/\s00 \w+$/, with: "")
    }

    private func twoDigits(_ number: Int) -> String { number < 10 ? "0\(number)" : "\(number)" }
}

extension Duration {
    /// This duration in readable form, such as `3 min 05 s`.
    package var asTime: String { seconds.asTime }

    /// Like ``asTime``, but without the decimal of a whole number, for a sentence: `30 s`, and not `30.0 s`.
    package var inWords: String { asTime.replacing(".0 s", with: " s") }

    /// This duration in seconds, rounded to the millisecond: the form that verdicts and journals hold.
    package var seconds: Double {
        let (whole, attoseconds) = components
        return ((Double(whole) + Double(attoseconds) / 1e18) * 1_000).rounded() / 1_000
    }
}
