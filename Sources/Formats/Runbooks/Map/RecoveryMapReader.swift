/// Reads the map's tables and collects all errors, so that an author can fix them in one go.
struct RecoveryMapReader {
    private enum Column: String, CaseIterable {
        case profile, section, drill, cases, date, recovery
        case changeClasses = "change classes"
        case recoveryBudget = "recovery budget"
        case lossBudget = "loss budget"
        case sectionSHA256 = "section sha256"
        case lastVerdict = "last verdict"
    }

    private enum WaiverColumn: String, CaseIterable {
        case profile, section, reason
        case until = "waived until"
    }

    /// A row with a wrong title is compared with each heading, and with each other row.
    private static let mostRows = 1_000

    /// A drill's row may end before the columns that `drillctl map update` writes.
    private static let requiredCells = 7

    private let name: String
    private let document: MarkdownDocument
    private let source: SourceText
    private var problems: [RunbookProblem] = []

    init(text: String, name: String) {
        self.name = name
        document = MarkdownDocument(parsing: text)
        source = SourceText(text)
    }

    mutating func read() throws(RunbookError) -> (rows: [RecoveryMap.Row], waivers: [RecoveryMap.Waiver]) {
        var rows: [RecoveryMap.Row] = []
        var waivers: [RecoveryMap.Waiver] = []
        var tables = 0
        var read: [Int] = []
        for index in document.nodes.indices where document.nodes[index].kind == .table {
            if let table = MapTable<Column>(index, of: document, with: .drill) {
                tables += 1
                read += table.rows.map(table.line)
                for complaint in table.complaints { report(complaint.line, complaint.message) }
                if table.isWhole { rows += table.rows.compactMap { row($0, table) } }
            } else if let table = MapTable<WaiverColumn>(index, of: document, with: .until) {
                read += table.rows.map(table.line)
                for complaint in table.complaints { report(complaint.line, complaint.message) }
                if table.isWhole { waivers += table.rows.compactMap { waiver($0, table) } }
            }
        }
        if tables == 0 {
            let columns = Column.allCases.map(\.rawValue).joined(separator: ", ")
            throw RunbookError(
                file: name, line: 1, "has no table with a column \"drill\"; its columns are \(columns)")
        }
        let lines = (rows.map(\.line) + waivers.map(\.line)).sorted()
        if let line = lines.dropFirst(Self.mostRows).first {
            report(line, "the map has more than the limit of \(Self.mostRows) rows and waivers; remove some")
        }
        reportDuplicates(rows, waivers)
        reportStrayRows(besides: Set(read))
        guard problems.isEmpty else {
            throw RunbookError(problems.sorted { ($0.line ?? 0) < ($1.line ?? 0) })
        }
        return (rows, waivers)
    }

    private mutating func report(_ line: Int, _ message: String) {
        problems.append(RunbookProblem(file: name, line: line, message: message))
    }

    /// A blank line or a comment ends a table, and Markdown reads the rows below it as text.
    private mutating func reportStrayRows(besides read: Set<Int>) {
        var skipped = read
        var ofOtherTables: Set<Int> = []
        for (index, node) in document.nodes.enumerated() {
            if node.kind == .table {
                ofOtherTables.formUnion(document.children(of: index).map { document.nodes[$0].line })
            }
            guard node.fence != nil || node.isComment else { continue }
            skipped.formUnion(
                node.line...node.line + SourceText.split(node.literal).count - (node.isComment ? 1 : 0))
        }
        func isRule(_ line: Int) -> Bool {
            source.line(line).contains("-") && source.line(line).allSatisfy("|-: \t".contains)
        }
        for line in source.lines.indices.map({ $0 + 1 }) where !skipped.contains(line) {
            let cells = TableLine(String(source.line(line))).cells
            guard cells.count >= WaiverColumn.allCases.count, !isRule(line) else { continue }
            let isDrill =
                cells.count >= Self.requiredCells && cells.contains { RecoveryBudget($0) != nil }
                && cells.contains { ChangeClass(rawValue: String($0.prefix { $0 != "," })) != nil }
            let isInNoTable =
                !ofOtherTables.contains(line) && !isRule(line + 1) && source.line(line).trimmed.hasPrefix("|")
            guard isDrill || isInNoTable else { continue }
            report(line, "this row is outside the tables of the map; put it directly below their other rows")
        }
    }

    private mutating func row(_ index: Int, _ table: MapTable<Column>) -> RecoveryMap.Row? {
        let line = table.line(of: index)
        guard cellCount(at: line) != WaiverColumn.allCases.count else {
            report(line, "this waiver is in the table of drills; move it to the table with \"waived until\"")
            return nil
        }
        let cells = table.cells(of: index)
        let before = problems.count
        func required(_ column: Column) -> String {
            if cells[column] == nil { report(line, "\(column.rawValue) is empty; fill it in") }
            return cells[column] ?? ""
        }
        let cases = list(required(.cases), ";", "case", line)
        let classes = list(required(.changeClasses), ",", "change class", line)
            .compactMap { changeClass($0, line) }
        let recovery = RecoveryBudget(required(.recoveryBudget))
        if recovery == nil, let text = cells[.recoveryBudget] {
            report(
                line, "recovery budget \"\(text)\" is not understood; write for example 90 s, 10 min or 2 h")
        }
        let loss = LossBudget(required(.lossBudget))
        if loss == nil, let text = cells[.lossBudget] {
            report(line, "loss budget \"\(text)\" is not understood; write for example 0 writes or 5 s")
        }
        let digest = cells[.sectionSHA256]
        if let digest, digest.utf8.count != 64 || !digest.utf8.allSatisfy("0123456789abcdef".utf8.contains) {
            report(line, "section sha256 is not 64 lower-case hex digits; leave it empty until drilled")
        }
        let profile = required(.profile)
        let section = required(.section)
        let drill = required(.drill)
        guard problems.count == before, let recovery, let loss else { return nil }
        let written: [Column] = [.sectionSHA256, .lastVerdict, .date, .recovery]
        return RecoveryMap.Row(
            file: name, line: line, profile: profile, section: section, drill: drill, cases: cases,
            changeClasses: classes, recoveryBudget: recovery, lossBudget: loss, sectionSHA256: digest,
            lastVerdict: cells[.lastVerdict], date: cells[.date], recovery: cells[.recovery],
            writtenPlaces: written.compactMap { table.places[$0] })
    }

    private mutating func waiver(_ index: Int, _ table: MapTable<WaiverColumn>) -> RecoveryMap.Waiver? {
        let line = table.line(of: index)
        let cells = table.cells(of: index)
        if cellCount(at: line) >= Self.requiredCells, cells[.until].flatMap({ Day($0) }) == nil {
            report(
                line, "this drill is in the table of waivers; move it to the table with \"recovery budget\"")
            return nil
        }
        for column in WaiverColumn.allCases where cells[column] == nil {
            report(line, "\(column.rawValue) is empty; fill it in")
        }
        let until = cells[.until].flatMap { Day($0) }
        if until == nil, let text = cells[.until] {
            report(line, "waived until \"\(text)\" is not a date; write for example 2027-01-31")
        }
        guard let profile = cells[.profile], let section = cells[.section], let until
        else { return nil }
        return RecoveryMap.Waiver(line: line, profile: profile, section: section, until: until)
    }

    /// How many cells a row has as it is written, since Markdown cuts or fills it to the width of its table.
    private func cellCount(at line: Int) -> Int { TableLine(String(source.line(line))).cells.count }

    /// The parts of a cell; a repeated part is reported, and kept once.
    private mutating func list(
        _ text: String, _ separator: Character, _ what: String, _ line: Int
    ) -> [String] {
        var parts: [String] = []
        var seen: Set<String> = []
        let written = text.split(separator: separator).map(\.whitespaceNormalised).filter { !$0.isEmpty }
        if written.isEmpty, !text.isEmpty {
            report(line, "\"\(text)\" contains only separators and no \(what); write at least one")
        }
        for part in written {
            if !seen.insert(part).inserted {
                report(line, "\(what) \"\(part)\" is written more than once; keep one")
            } else {
                parts.append(part)
            }
        }
        return parts
    }

    private mutating func changeClass(_ text: String, _ line: Int) -> ChangeClass? {
        if let known = ChangeClass(rawValue: text) { return known }
        let known = ChangeClass.allCases.map(\.rawValue).joined(separator: ", ")
        report(line, "change class \"\(text)\" is unknown; choose one of: \(known)")
        return nil
    }

    private mutating func reportDuplicates(_ rows: [RecoveryMap.Row], _ waivers: [RecoveryMap.Waiver]) {
        for same in Dictionary(grouping: rows, by: { [$0.profile, $0.section, $0.drill] }).values {
            for row in same.dropFirst() {
                let what = "drill \(row.drill) of section \"\(row.section)\" in profile \(row.profile)"
                report(row.line, "\(what) has a row at line \(same[0].line) already; keep one")
            }
        }
        for same in Dictionary(grouping: waivers, by: { [$0.profile, $0.section] }).values {
            for waiver in same.dropFirst() {
                let what = "section \"\(waiver.section)\" of profile \(waiver.profile)"
                report(waiver.line, "\(what) is waived at line \(same[0].line) already; keep one")
            }
        }
    }
}
