import Basics

/// The effects of a change as lines for a terminal.
///
/// Losses come first, then the other effects, grouped by service. If the list is too long, the service with the most effects
/// is collapsed into one line, then the next one, until the list fits.
struct EffectList {
    private typealias Effect = Verdict.ChangeReport.Effect

    private struct Line {
        let sign: String
        let what: String
        var detail: String
        /// Whether it is printed even if the list is too long.
        var mustStay = false
    }

    /// The harmless effects on one service or one database.
    private struct Group {
        /// Nil for the effects that belong to no service.
        let name: String?
        let effects: [Effect]
        let database: Verdict.ChangeReport.Database?
        var isSummedUp = false
    }

    /// How many lines fit on a screen beside the rest of a verdict.
    static let screen = 20
    /// With more rewritten tables than this, a database gets one line for all of them.
    private static let mostRewrittenTables = 2

    private var lines: [Line] = []
    private var leftOut = 0

    /// - Parameter limit: The maximum number of lines; nil gives each effect its own line.
    init(of change: Verdict.ChangeReport, within limit: Int?) {
        guard !change.effects.isEmpty else { return }
        let serious = change.effects.filter { [.lost, .notSeen, .declared].contains($0.kind) }
        let losses = limit == nil ? serious.map(Self.line) : Self.joiningRewrites(serious)
        var groups = Self.groups(of: change, besides: serious)
        let untouched = (change.databases ?? []).filter { database in
            !groups.contains { $0.name == database.name }
        }
        repeat {
            lines = losses + groups.flatMap(Self.lines) + Self.line(forUntouched: untouched)
        } while lines.count > limit ?? .max && Self.sumUpLargest(of: &groups)
        guard let limit else { return }
        lines = lines.map(Self.shortened)
        guard lines.count > limit else { return }
        let kept = lines.enumerated().filter { index, line in index < limit - 1 || line.mustStay }
        leftOut = lines.count - kept.count
        lines = kept.map(\.element)
    }

    /// The lines in two columns.
    var text: [String] {
        let widths = lines.filter { !$0.detail.isEmpty }.map(\.what.count)
        let width = widths.filter { $0 <= 60 }.max() ?? 0
        let shown = lines.map { line in
            let words = line.detail.isEmpty ? line.what : "\(line.what.padded(to: width))  \(line.detail)"
            return "\(line.sign) \(words)"
        }
        return shown + (leftOut == 0 ? [] : ["`drillctl report` lists \(leftOut.withCommas) more."])
    }

    /// Keeps the first three differences of a changed item.
    private static func shortened(_ line: Line) -> Line {
        let phrases = line.detail.split(separator: ", ")
        guard line.sign == "~", !line.mustStay, phrases.count > 4 else { return line }
        var short = line
        short.detail = phrases.prefix(3).joined(separator: ", ") + ", and \(phrases.count - 3) more"
        return short
    }

    private static func line(for effect: Effect) -> Line {
        let isDeclared = effect.kind == .declared
        return Line(
            sign: effect.sign, what: effect.what, detail: effect.detail + (isDeclared ? " (declared)" : ""),
            mustStay: isDeclared)
    }

    private static func joiningRewrites(_ losses: [Effect]) -> [Line] {
        losses.compactMap { loss in
            guard let grouping = loss.grouping, grouping.rewrittenTable != nil else { return line(for: loss) }
            let similar = losses.filter { other in
                other.kind == loss.kind && other.grouping?.group == grouping.group
                    && other.grouping?.rewrittenTable != nil
            }
            guard similar.count > mostRewrittenTables else { return line(for: loss) }
            guard similar.first == loss else { return nil }
            let largestFirst = similar.compactMap(\.grouping).sorted {
                ($1.rows ?? 0, $0.rewrittenTable ?? "") < ($0.rows ?? 0, $1.rewrittenTable ?? "")
            }
            let tables = largestFirst.compactMap(\.rewrittenTable).joined(separator: ", ")
            let detail = "values are overwritten in \(similar.count) tables: \(tables)"
            return line(for: Effect(loss.kind, grouping.group, detail))
        }
    }

    /// The groups in the order of their first effects; a database that has only losses is a group too.
    private static func groups(of change: Verdict.ChangeReport, besides serious: [Effect]) -> [Group] {
        let harmless = change.effects.dropFirst(serious.count)
        let names = change.effects.compactMap(\.grouping?.group).distinct.map(Optional.some) + [nil]
        return names.map { name in
            Group(
                name: name, effects: harmless.filter { $0.grouping?.group == name },
                database: change.databases?.first { $0.name == name })
        }
    }

    /// Collapses the longest group into one line; returns false if no group can get shorter.
    private static func sumUpLargest(of groups: inout [Group]) -> Bool {
        let lengths = groups.map { $0.name == nil ? 0 : lines(of: $0).count }
        guard let most = lengths.max(), most > 1, let index = lengths.firstIndex(of: most) else {
            return false
        }
        groups[index].isSummedUp = true
        return true
    }

    private static func lines(of group: Group) -> [Line] {
        guard let name = group.name else { return group.effects.map(line) }
        let tables = group.database.map { [unchangedTables(of: $0)] } ?? []
        guard group.isSummedUp else {
            return group.effects.map(line)
                + tables.map { Line(sign: "=", what: name, detail: $0, mustStay: true) }
        }
        let detail = (tables + [summary(of: group.effects)]).joined(separator: "; ")
        return [Line(sign: "~", what: name, detail: detail, mustStay: group.database != nil)]
    }

    private static func line(forUntouched databases: [Verdict.ChangeReport.Database]) -> [Line] {
        guard !databases.isEmpty else { return [] }
        let detail = unchangedTables(
            databases.map(\.unchanged).reduce(0, +), of: databases.map(\.tables).reduce(0, +))
        let names = databases.map(\.name).joined(separator: ", ")
        return [Line(sign: "=", what: names, detail: detail, mustStay: true)]
    }

    private static func unchangedTables(of database: Verdict.ChangeReport.Database) -> String {
        let count = unchangedTables(database.unchanged, of: database.tables)
        guard database.unchanged < database.tables, let kept = database.largestKept, !kept.isEmpty else {
            return count
        }
        return "\(count), and of the largest, these keep all old values: \(kept.inWords)"
    }

    private static func unchangedTables(_ count: Int, of all: Int) -> String {
        "\(count.withCommas) of \(all.counting("table")) \(count == 1 ? "is" : "are") unchanged"
    }

    /// Such as `1 unit restarted, 146 files changed, 3 files added`.
    private static func summary(of effects: [Effect]) -> String {
        var counts: [(noun: String, verb: String, count: Int)] = []
        for effect in effects {
            guard let grouping = effect.grouping else { continue }
            let verb = effect.detail == "restarted" ? effect.detail : effect.kind.rawValue
            if let index = counts.firstIndex(where: { $0.noun == grouping.noun && $0.verb == verb }) {
                counts[index].count += grouping.count
            } else {
                counts.append((grouping.noun, verb, grouping.count))
            }
        }
        return counts.map { "\($0.count.counting($0.noun)) \($0.verb)" }.joined(separator: ", ")
    }
}

extension Verdict {
    /// The effects of a change, and the checks that do not hold, while its other checks still run.
    package var effectsSoFar: [String] {
        let effects = change.map { EffectList(of: $0, within: EffectList.screen / 2).text } ?? []
        let harms = (checks ?? []).filter { !$0.holds }.map {
            "! \($0.name): \($0.seen.prefix { !$0.isNewline })"
        }
        let heading = harms.isEmpty ? "no harm so far" : "this may be harm"
        return [heading + (effects.isEmpty && harms.isEmpty ? ", and no effect" : ":")]
            + (harms + effects).map { "  \($0)" }
    }
}
