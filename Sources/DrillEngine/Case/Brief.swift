extension String {
    /// This reason in at most three lines of a terminal.
    ///
    /// Its parts, which semicolons separate, share the room, so that one long error does not hide the next one.
    package var brief: String {
        let (width, mostParts) = (360, 5)
        let line = split(whereSeparator: \.isNewline).joined(separator: " ")
        guard line.count > width else { return line }
        let all = line.split(separator: "; ")
        let parts = all.count > mostParts ? all.prefix(mostParts) + ["…"] : all[...]
        var (room, share) = (width - 2 * (parts.count - 1), width)
        for (done, length) in parts.map(\.count).sorted().enumerated() {
            share = room / (parts.count - done)
            guard length <= share else { break }
            room -= length
        }
        // A program often names the cause last.
        let tail = share / 4
        return parts.map {
            $0.count > share ? "\($0.prefix(share - tail - 3)) … \($0.suffix(tail))" : String($0)
        }
        .joined(separator: "; ")
    }
}
