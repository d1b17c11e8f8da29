import Basics

/// A lab's answer to one question (docs/reference/changes.md).
package struct Answer: Codable, Sendable, Equatable {
    /// What was asked, in the order in which differences are reported.
    package enum Kind: String, Codable, Sendable, CaseIterable {
        /// What a client without a password may do at a port.
        case stranger
        /// Which app gets a request that enters a cluster, and what guards it.
        case route
        /// The value of a key in a service's settings.
        case key
        /// A container's variable that has a generated key or a value of Vault.
        case variable
        /// The databases that a service has open.
        case database
        /// Whether a service may read or write its data.
        case access
        case port, certificate
        /// Whether an entry of the manifest's `logins` gets a session.
        case login
        case page
        /// What a form answers and stores.
        case form
        /// Whether a session from before a change still works.
        case session
        /// A program that keeps running in a container.
        case program
        /// Whether a name server knows a name.
        case name
        /// Whether a mail server accepts a recipient.
        case recipient
        /// What a role may do in Vault, and which paths exist there.
        case role, paths
        /// An error in a service's log.
        case error
        /// A statement that a database server has refused for a missing right.
        case refusal
        /// A UDP port that listens; it is only listed, and never queried.
        case udp
    }

    package enum Outcome: String, Codable, Sendable {
        case works, refused, missing, broken
        /// A page asks for a login.
        case login
        /// A site says that it gets too many requests.
        case limited
        /// Nothing has answered, which may change once a service has started.
        case silent
    }

    package var kind: Kind
    /// A machine's name, or `vault`.
    package var place: String
    /// The question, such as `page http://office/customers`.
    package var name: String
    package var outcome: Outcome
    /// The answer for people, such as `status 500`.
    var said = ""
    /// Whether the time ran out before anything answered.
    var isLate: Bool?
    /// Whether the port is in use, the page is linked or routed, the key was generated, or the error is repeated.
    ///
    /// For a variable, it says whether the container has the image that it had in the base.
    var matters = true
    /// The parts of an answer that is a list, such as the rights of a role or the digests of a key.
    var grants: Set<String> = []
    /// The port that was asked, and the service that has answered.
    var port: Int?
    var service: String?
    /// The host to which a page redirects, if that is not its own.
    var otherHost: String?
    /// Whether the Traefik of a built-in base has found a route for a page.
    var isRouted: Bool?
    /// The service accounts that may log in with a role, as `NAMESPACE/NAME`, where `*` is any text.
    var accounts: Set<String>?
    /// For each table whose values a page shows, the number of those rows.
    var shows: [String: Int]?
    /// How a page asks for a login, or how a login was passed: `form`, `basic` or `other`.
    var login: String?
    /// Whether a page is a picture, a style sheet or the like.
    var isAsset: Bool?
    var privacy: Privacy?
    var rows: [ShownRow]?
    var forms: PageWithForms?
    var sent: SentForm?
    var program: Program?
    var logged: Logged?

    /// The answer's name in messages and in `mayDiffer`, such as `office: port 80`.
    package var label: String { "\(place): \(name)" }

    /// The label of the answer's port, which is the same as the survey's label for that port.
    package var portLabel: String? { port.map { "\(place): port \($0)" } }

    package var isTimeout: Bool { outcome == .silent && isLate == true }

    /// Whether this is a page that a visitor can use, perhaps after a login.
    var isServedPage: Bool { kind == .page && [.works, .login].contains(outcome) }

    /// The scheme, the host and the port of a page or a login.
    var site: Substring? { name.firstMatch(of: /https?:\/\/[^\/]+/)?.output }

    /// The answer with marks around what a page, a server or a log has said in its own words.
    fileprivate var markingQuotes: Answer {
        var marked = self
        if [.login, .recipient, .refusal].contains(kind) {
            marked.said = said.asQuote
        } else if let path = said.firstRange(of: " /"), [.page, .form].contains(kind) {
            // A server may redirect to a path with a token.
            marked.said = said.asQuote(after: String(said[...path.lowerBound]))
        }
        marked.logged?.quote = logged?.quote.asQuote ?? ""
        return marked
    }

    /// The key for comparing answers: the label, plus the message for an error, since a log may have many.
    var id: String { kind == .error ? "\(label): \(said)" : label }
}

/// The answers of a lab to one round of all questions.
package struct Answers: Codable, Sendable {
    /// Questions that could not be asked.
    package struct Unasked: Codable, Sendable, Hashable {
        let kind: Answer.Kind
        let place: String
        var reason: String
        var isLate: Bool?

        package var words: String { "\(place): \(kind.plural) (\(reason))" }
    }

    var all: [Answer] = []
    var unasked: [Unasked] = []
    /// For each machine with a Traefik, the ways into its cluster; nil if there is none.
    var ways: [String: ClusterWays]?

    package init() {}

    package mutating func add(_ reply: QuestionRequest.Reply) {
        all += reply.answers.map(\.markingQuotes)
        for var one in reply.unasked {
            if one.isLate != true { one.reason = one.reason.asQuote }
            unasked.append(one)
        }
        if let found = reply.ways, !found.isEmpty { ways = found }
    }

    /// Whether this round has an answer to the same question, or the same error in a log.
    package func has(_ answer: Answer) -> Bool { all.contains { $0.id == answer.id } }

    /// The statements that a server has refused during this round.
    package var refusals: [(place: String, message: String, statement: String)] {
        all.filter { $0.kind == .refusal }.map {
            ($0.place, String($0.name.trimmingPrefix("refusal ")), $0.said)
        }
    }

    /// One sentence for each login that has failed, with what was seen.
    package var failedLogins: [String] {
        all.filter { $0.kind == .login && $0.outcome != .works }.map { "the \($0.name) gives \($0.said)" }
    }

    /// The addresses of the pages that ask for a login.
    package var loginPages: [String] {
        all.filter { $0.kind == .page && $0.login != nil }.map { String($0.name.trimmingPrefix("page ")) }
    }

    package var pagesWithForms: [Answer.PageWithForms] { all.compactMap(\.forms) }

    /// How many pages a visitor can use, and for how many of them a stranger has asked.
    package var servedPages: (all: Int, asStranger: Int) {
        let pages = all.filter { $0.isServedPage && $0.isAsset != true }
        let isBehindLogins = all.contains { $0.kind == .login }
        return (pages.count, pages.count { !isBehindLogins || $0.privacy != nil })
    }

    package var onlyPages: Answers {
        var pages = Answers()
        pages.all = all.filter { $0.kind == .page }
        return pages
    }

    package var hasSession: Bool { all.contains { $0.kind == .session } }

    /// The labels of the sessions from earlier that no longer work.
    package var endedSessions: [String] {
        all.filter { $0.kind == .session && $0.outcome != .works }.map(\.label)
    }

    /// Nil if there is no answer with this label.
    package func works(_ label: String) -> Bool? { byID[label].map { $0.outcome == .works } }

    var byID: [String: Answer] { Dictionary(all.map { ($0.id, $0) }) { first, _ in first } }
}

extension Answer.Kind {
    /// What one question of this kind is about.
    var noun: String {
        switch self {
        case .stranger: "stranger's attempt"
        case .database: "open database"
        case .access: "file permission"
        case .name: "DNS lookup"
        case .recipient: "mail recipient"
        case .role: "Vault role"
        case .paths: "Vault path"
        case .error: "log"
        case .route: "guarded route"
        case .udp: "UDP port"
        case .refusal: "refused statement"
        case .key, .variable, .port, .certificate, .login, .page, .form, .session, .program: rawValue
        }
    }

    var plural: String { "\(noun)s" }
}
