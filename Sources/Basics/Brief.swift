extension String {
    /// This reason in at most three lines of a terminal.
    ///
    /// Its parts, which semicolons separate, share the room, so that one long error does not hide the next one. The
    /// first is the likeliest cause, and may take half.
    package var brief: String {
        let (width, mostParts) = (360, 5)
        let line = split(whereSeparator: \.isNewline).joined(separator: " ")
        guard line.count > width else { return line }
        let all = line.split(separator: "; ")
        guard let first = all.first else { return String(line.prefix(width)) }
        let others = all.dropFirst().prefix(mostParts - 1) + (all.count > mostParts ? ["…"] : [])
        let needed = others.reduce(0) { $0 + $1.count + 2 }
        let head = first.clipped(to: Swift.max(width / 2, width - needed))
        var (room, share) = (width - head.count - 2 * others.count, width)
        for (done, length) in others.map(\.count).sorted().enumerated() {
            share = room / (others.count - done)
            guard length <= share else { break }
            room -= length
        }
        return ([head] + others.map { $0.clipped(to: share) }).joined(separator: "; ")
    }
}

extension Substring {
    /// Without its middle if it is too long; its end stays, since a program often names the cause last.
    fileprivate func clipped(to width: Int) -> String {
        count > width ? "\(prefix(width - width / 4 - 3)) … \(suffix(width / 4))" : String(self)
    }
}
