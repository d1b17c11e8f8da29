/// Reports commands that do not run where the text says, for example on the operator's side after "On the master node".
struct PlaceDoubts {
    private(set) var findings: [RunbookFinding] = []
    /// The lines of the remarks that have been obeyed or already reported.
    private var settled: Set<Int> = []
    /// The index of each remark's finding, by the remark's line, until a login follows it.
    private var asked: [Int: Int] = [:]
    /// Whether nothing has been typed since the last login.
    private var isFresh = false
    /// The line at which each command of `make` or Ansible was typed on the operator's side.
    private var ofRepository: [[String]: Int] = [:]

    /// Records a login or an `exit`, which satisfies the remarks before it that name a place.
    mutating func shellChanged(at line: Int, in entry: StepPlan.Entry) {
        settled.formUnion(entry.remarks(aboutPlaceOf: line).map(\.line))
        isFresh = true
        asked = [:]
    }

    /// Checks where the commands of the next statement are typed.
    mutating func typed(
        _ commands: ArraySlice<ShellScript.Command>, at line: Int, in entry: StepPlan.Entry, logins: [Login]
    ) {
        let remarks = entry.remarks(aboutPlaceOf: line).filter { !settled.contains($0.line) }
        // Skip assignments: they only prepare the command that the remark is about.
        guard commands.contains(where: { !$0.words.isEmpty && $0.words[0].text != "export" }) else { return }
        defer { isFresh = false }
        askAboutRepetition(of: commands, at: line, in: entry, logins: logins)
        noteOtherUser(in: entry, logins: logins)
        guard !remarks.isEmpty || !asked.isEmpty else { return }
        let calls = commands.flatMap(Call.all)
        let isPlaced = entry.rule.on != nil || entry.prompts[line]?.host != nil
        if !isPlaced, let remark = entry.place, !fits(remark, calls: calls, logins: logins, lasts: true) {
            extendSuggestion(for: remark, to: entry)
        }
        for remark in remarks {
            let lasts = remark.cues.has(.everything) || remark.position == .title || remark.position == .apart
            if !remark.namesPlace || !lasts || !isPlaced && !remark.cues.has(.everything) {
                settled.insert(remark.line)
            }
            guard !isPlaced, !fits(remark, calls: calls, logins: logins, lasts: lasts) else { continue }
            settled.insert(remark.line)
            let place = "on: \(remark.cues.machine ?? "MACHINE")"
            asked[remark.line] = findings.count
            findings.append(
                RunbookFinding(
                    .undrillable, .login, line: remark.line,
                    "\(remark.text.quoted) seems to name a machine, but line \(line) is typed \(logins.place); "
                        + "set `\(place)` or `on: operator`",
                    suggest: remark.position == .title
                        ? .rule(.heading, line: remark.line, place)
                        : .blocks([entry.line], place)))
            return
        }
    }

    /// Reports `make` or Ansible that runs on a machine after it ran on the operator's side: a logout may be missing.
    private mutating func askAboutRepetition(
        of commands: ArraySlice<ShellScript.Command>, at line: Int, in entry: StepPlan.Entry, logins: [Login]
    ) {
        for words in commands.map({ $0.words.map(\.text) })
        where ["make", "ansible-playbook"].contains(words.first) {
            if logins.isEmpty { ofRepository[words] = line }
            guard let host = logins.compactMap(\.host).last, entry.rule.on == nil,
                entry.prompts[line]?.host == nil, let earlier = ofRepository[words]
            else { continue }
            findings.append(
                RunbookFinding(
                    .undrillable, .login, line: line,
                    "\(words.joined(separator: " ").quoted) is typed on \(host) here, but on the operator's side at line \(earlier); set `on: operator` or `on: \(host)`",
                    suggest: .rule(.block, line: entry.line, "on: operator")))
        }
    }

    /// Notes "As user backup:" above a block that does not change to that user.
    private mutating func noteOtherUser(in entry: StepPlan.Entry, logins: [Login]) {
        guard let host = logins.compactMap(\.host).last, entry.step.item.has(anyOf: ["user", "root"]),
            let words = entry.step.item.firstMatch(
                of: /\b[Aa]s (?:the )?(?:user `?([a-z][\w-]*)|`?([a-z][\w-]*)`? user|`?(root))/),
            let user = (words.1 ?? words.2 ?? words.3).map(String.init), logins.last?.user != user
        else { return }
        let typed = (logins.compactMap(\.block) + entry.step.blocks).map(\.script).joined()
        guard !typed.has(anyOf: ["\(user)@", "sudo", "su ", "runuser"]) else { return }
        findings.append(
            RunbookFinding(
                .note, .login, line: entry.line,
                "the text names the user \(user), but this is typed as the one who logs in to \(host); `on: \(user)@\(host)` would change that",
                suggest: .rule(.block, line: entry.line, "on: \(user)@\(host)")))
    }

    /// Adds a block to the suggestion for a remark, so that one round of suggestions fixes all of the remark's blocks.
    private mutating func extendSuggestion(for remark: Remark, to entry: StepPlan.Entry) {
        guard let index = asked[remark.line], case .blocks(let lines, let place) = findings[index].suggestion,
            lines.last != entry.line
        else { return }
        findings[index].suggestion = .blocks(lines + [entry.line], place)
    }

    private func fits(_ remark: Remark, calls: [Call], logins: [Login], lasts: Bool) -> Bool {
        if calls.contains(where: \.goesElsewhere) { return true }
        guard remark.namesPlace else { return !logins.isEmpty || calls.contains(where: \.isClient) }
        if remark.cues.has(.operator) { return logins.isEmpty }
        return !logins.isEmpty && (isFresh || lasts)
    }
}

extension StepPlan.Entry {
    /// The last comment and the last prose that say where a line is typed.
    fileprivate func remarks(aboutPlaceOf line: Int) -> [Remark] {
        let begun = commentsOnPlaces.partitionPoint { $0.reach.lowerBound > line }
        return [commentsOnPlaces[..<begun].last, place].compactMap(\.self)
    }
}
