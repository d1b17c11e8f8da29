import Basics
import Foundation

/// How a lab's answers differ from those of its base.
package struct AnswerComparison: Sendable {
    package private(set) var differences: [AnswerDifference] = []
    /// The questions that the base has answered, and that could not be asked now.
    package private(set) var unasked: [Answers.Unasked]

    private let earlier: [String: Answer]
    private let later: [String: Answer]
    private let roles: RoleComparison
    private let errors: NewErrors

    package init(of answers: Answers, with base: BaseAnswers) {
        earlier = base.byID
        errors = NewErrors(in: answers, unlike: base)
        later = answers.byID
        roles = RoleComparison(from: earlier, to: later)
        unasked = answers.unasked.filter { gap in base.steady.contains { $0.kind == gap.kind } }
        let incomplete = Set((answers.unasked + base.unasked).map(\.kind))
        let changed = base.steady.flatMap { old in
            if let new = later[old.id] { return differences(from: old, to: new) }
            return incomplete.contains(old.kind) ? [] : differences(without: old)
        }
        let new = answers.all.filter { !base.seen.contains($0.id) && !incomplete.contains($0.kind) }
        let ofWays = (answers.ways ?? [:]).sorted { $0.key < $1.key }.flatMap { place, ways in
            WayComparison(of: ways, with: base.ways?[place] ?? ClusterWays()).changes
                .flatMap { differences(of: $0, on: place) }
        }
        let programs = ProgramComparison(before: base.steady, now: answers.all, seen: base.seen)
        let all =
            changed + (incomplete.contains(.program) ? [] : programs.differences)
            + new.sorted { $0.id < $1.id }.flatMap(differences(ofNew:)) + ofWays
        differences = Answer.Kind.allCases.flatMap { kind in all.filter { $0.answer.kind == kind } }
    }

    /// Adds the comparison of another part of the same round, such as the one behind the logins.
    package mutating func add(_ other: AnswerComparison) {
        let known = Set(differences.map(\.sentence))
        differences += other.differences.filter { !known.contains($0.sentence) }
        unasked += other.unasked
    }

    private func differences(from old: Answer, to new: Answer) -> [AnswerDifference] {
        let isLost = old.outcome == .works && new.outcome != .works
        let contrast = "gave \(old.said), and now gives \(new.said)"
        switch new.kind {
        case .port where isLost:
            let isUsed =
                old.matters || earlier.values.contains { $0.isServedPage && $0.portLabel == old.portLabel }
            return [.init(isUsed ? .lost : .unsure, new, "can no longer be reached: \(new.said)")]
        case .port:
            return old.outcome == .works ? [] : differences(ofNew: new)
        // A closed port is reported once, and not again for each page behind it.
        case .page where isBehindOpenPort(new):
            if old.isRouted == true, new.isRouted != true, new.outcome == .missing, new.matters {
                return [.init(.lost, new, "\(contrast), since no route takes it")]
            }
            guard let weight = weight(ofPage: new, after: old) else {
                return closedData(from: old, to: new) + openedData(from: old, to: new)
            }
            // A style sheet gets a new name with each release. The base has answered in a sandbox of its own, which
            // has drawn other ids, as for its commits.
            let isPassing = old.isAsset == true || old.name.contains(/[0-9a-f]{8}(-?[0-9a-f]{4}){4}/)
            return weight == .listed && isPassing ? [] : [.init(weight, new, contrast)]
        case .login where isLost:
            return [.init(.lost, new, "no longer works: it gives \(new.said)")]
        case .variable where isLost:
            let remark = new.matters ? "" : ", which its new image may read under another name"
            return [.init(new.matters ? .lost : .unsure, new, "no longer has \(new.said)\(remark)")]
        case .certificate where isLost && isBehindOpenPort(new):
            return [.init(.lost, new, "is no longer accepted: \(new.said)")]
        case .name where isLost, .recipient where isLost:
            return [.init(.lost, new, contrast)]
        case .access where isLost:
            return [.init(.lost, new, "is lost for \(new.said)")]
        case .stranger:
            return admissions(new.grants.subtracting(old.grants), of: new)
        case .database:
            return closedDatabases(from: old, to: new)
        case .key where !isKept(old):
            let isGenerated = old.matters || new.matters
            return [.init(isGenerated ? .lost : .unsure, new, "has another value")]
        case .role:
            return roles.differences(from: old, to: new)
        default:
            return []
        }
    }

    /// The differences if an answer of the base is now missing; the survey reports a service or machine that is gone.
    private func differences(without old: Answer) -> [AnswerDifference] {
        switch old.kind {
        case .role: roles.losses(of: old.grants, by: old)
        case .key where old.matters && !isKept(old): [.init(.unsure, old, "is no longer in the settings")]
        default: []
        }
    }

    /// The differences for an answer that the base never gave.
    private func differences(ofNew new: Answer) -> [AnswerDifference] {
        switch new.kind {
        case .port where new.outcome == .works:
            return [.init(.listed, new, "can now be reached from outside its machine")]
        case .page where [.missing, .broken, .silent].contains(new.outcome):
            return [
                .init(hasFailedAlike(new) ? .listed : .lost, new, "is newly linked, and gives \(new.said)")
            ]
        case .stranger:
            return admissions(new.grants, of: new)
        case .role:
            return roles.differences(from: nil, to: new)
        case .error where new.matters:
            return [errors.difference(of: new)]
        default:
            return []
        }
    }

    /// Whether the same site has such dead links in the base, as it has if the lab does not serve its style sheets.
    private func hasFailedAlike(_ page: Answer) -> Bool {
        earlier.values.contains {
            $0.kind == .page && $0.site == page.site && $0.outcome == page.outcome && $0.matters
        }
    }

    /// An app may give its errors and its login with status 200, so a page must still show the tables that it showed.
    private func closedData(from old: Answer, to new: Answer) -> [AnswerDifference] {
        guard old.outcome == .works, new.outcome == .works, let now = new.shows else { return [] }
        let lost = (old.shows ?? [:]).filter { now[$0.key] == nil }.sorted {
            ($1.value, $0.key) < ($0.value, $1.key)
        }
        guard !lost.isEmpty else {
            let isLocked = old.login == nil && new.login != nil && now.isEmpty
            return isLocked ? [.init(.lost, new, "was open, and now shows a login")] : []
        }
        let rows = lost.map { "\($0.value.counting("row")) of `\($0.key)`" }.inWords
        let redirect = new.said != old.said ? ": it gives \(new.said)" : ""
        return [.init(.lost, new, "showed \(rows), and shows none\(redirect)")]
    }

    /// An app may show its login with status 200, so only the text tells what a stranger gets.
    private func openedData(from old: Answer, to new: Answer) -> [AnswerDifference] {
        if let base = old.privacy, let texts = new.privacy?.opened(since: base) {
            return [
                .init(
                    .opened, new,
                    "is now open: a stranger sees \(texts.seen) of its \(texts.all.counting("line"))")
            ]
        }
        guard old.login == "form", new.login == nil, old.shows?.isEmpty == true,
            let table = new.shows?.keys.min()
        else { return [] }
        return [.init(.opened, new, "showed a login, and now shows rows of `\(table)` to a stranger")]
    }

    private func differences(of way: WayChange, on place: String) -> [AnswerDifference] {
        func found(_ weight: AnswerDifference.Weight, _ detail: String) -> [AnswerDifference] {
            [
                .init(
                    weight, way.subject.answer(on: place, outcome: weight == .lost ? .broken : .works), detail
                )
            ]
        }
        func both(_ names: [String]) -> String { names.joined(separator: " and ") }
        /// What the page's own answer has shown is not reported for its route too.
        func pageWent(from old: Answer.Outcome, to new: Answer.Outcome) -> Bool {
            guard case .route(let request) = way.subject else { return false }
            let page = "\(place): page \(request)"
            return earlier[page]?.outcome == old && later[page]?.outcome == new
        }
        switch way.kind {
        case .equalRoutes(let workloads):
            return found(.lost, "has equal routes to \(both(workloads)), so Traefik may choose either")
        case .otherApp(let before, let now):
            return found(.lost, "now goes to \(both(now)), and went to \(both(before))")
        case .moreClients(let networks, let areStrangers):
            let list = networks.map(\.description).joined(separator: ", ")
            return found(areStrangers ? .opened : .listed, "now lets in \(list), unlike in the base")
        case .unguardedPage(let page, let guards):
            return found(.opened, "serves \(page) without \(both(guards.map(\.description)))")
        case .lostGuards(var guards):
            if pageWent(from: .login, to: .works) { guards.remove(.login) }
            let lost = guards.map(\.description).sorted()
            return lost.isEmpty
                ? [] : found(.opened, "reaches its app without \(lost.inWords), unlike in the base")
        case .newGuards(var guards):
            if pageWent(from: .works, to: .login) { guards.remove(.login) }
            if pageWent(from: .works, to: .refused) { guards.remove(.addressList) }
            let new = guards.map(\.description).sorted()
            return new.isEmpty ? [] : found(.lost, "may now refuse clients, since it has got \(new.inWords)")
        case .fewerClients(let networks):
            return found(.lost, "no longer lets in all of \(networks.map(\.description).inWords)")
        case .unrouted:
            return found(.lost, "now has a route only under further conditions")
        }
    }

    private func weight(ofPage new: Answer, after old: Answer) -> AnswerDifference.Weight? {
        let ofStatus = weight(ofStatus: new, after: old)
        guard old.isServedPage, let host = new.otherHost, host != old.otherHost, ofStatus != .opened else {
            return ofStatus
        }
        return isKnown(host) ? ofStatus ?? .listed : .lost
    }

    /// Whether the base redirected visitors to this host, or the lab had a site there and still has it.
    private func isKnown(_ host: String) -> Bool {
        earlier.values.contains { old in
            if old.otherHost == host { return true }
            guard old.isServedPage, let new = later[old.id], new.isServedPage, new.otherHost == nil else {
                return false
            }
            return URL(string: String(old.name.trimmingPrefix("page ")))?.host() == host
        }
    }

    private func weight(ofStatus new: Answer, after old: Answer) -> AnswerDifference.Weight? {
        switch (old.outcome, new.outcome) {
        case (.works, .works): nil
        // The questions come faster than a visitor's, so a limit may stop some of them.
        case (.works, .limited), (.login, .limited):
            later.values.contains { $0.isServedPage && $0.site == new.site } ? .listed : .lost
        case (.works, .missing): new.matters ? .lost : .listed
        case (.works, _): .lost
        case (.login, .works), (.refused, .works): .opened
        case (.login, .broken), (.login, .silent), (.login, .refused): .lost
        case (.login, .missing): new.matters ? .lost : .listed
        default: nil
        }
    }

    private func isBehindOpenPort(_ answer: Answer) -> Bool {
        answer.portLabel.flatMap { later[$0] }?.outcome != .silent
    }

    private func admissions(_ deeds: Set<String>, of answer: Answer) -> [AnswerDifference] {
        guard let first = deeds.min() else { return [] }
        let more = deeds.count > 1 ? ", and for \((deeds.count - 1).counting("more login"))" : ""
        return [.init(.opened, answer, "need no password to \(first)\(more)")]
    }

    /// Reports databases that are no longer open, as lost only if another one is: a service may connect only on demand.
    private func closedDatabases(from old: Answer, to new: Answer) -> [AnswerDifference] {
        let closed = old.grants.subtracting(new.grants).sorted()
        let opened = new.grants.subtracting(old.grants).sorted()
        if closed.isEmpty { return [] }
        if opened.isEmpty { return [.init(.listed, new, "is no longer \(closed.inWords)")] }
        return [.init(.lost, new, "was \(closed.inWords), and is now \(opened.inWords)")]
    }

    /// Whether a key's values still exist; a key may move to another file, or stay as the fallback of a new one.
    private func isKept(_ key: Answer) -> Bool {
        key.grants.isSubset(of: later.values.filter { $0.kind == .key }.flatMap(\.grants))
    }
}
