import EmbeddedPython
import Foundation
package import Surveys

/// The input for one step of the questions in one place, and the command that runs the step there.
package struct QuestionRequest: Encodable, Sendable {
    /// A module in `Sources/Python/questions`.
    package enum Step: String, Encodable, Sendable {
        /// Each machine reports what can be asked about it.
        case overview
        /// The operator's side asks the questions that a client would.
        case clients
        /// Each machine asks the questions that its own services would.
        case insiders
        /// The operator's side logs in, and asks for the pages there.
        case sessions
        /// The operator's side sends the forms.
        case sending
        /// The operator's side begins sessions, or tries those that it has begun.
        case oldSessions = "old_sessions"
        /// Each machine names the programs in its containers, as it also does among `insiders`.
        case programs = "lasting_programs"
        /// The operator's side looks for logins; this step belongs to no round.
        case doors
        /// The operator's side asks only about the ways into the built-in cluster; this belongs to no round either.
        case ways = "ways_in"

        package var isOnMachines: Bool { [.overview, .insiders, .programs].contains(self) }
    }

    /// The questions that are asked together.
    package enum Round: String, Codable, Sendable {
        /// All that needs no login, and sends no form.
        case clients
        case behindLogins, forms, oldSessions
        /// What `drillctl watch` asks of the apps.
        case watch

        package var steps: [Step] {
            switch self {
            case .clients: [.overview, .clients, .insiders]
            case .behindLogins: [.overview, .sessions, .insiders]
            case .forms: [.overview, .sending, .insiders]
            case .oldSessions: [.oldSessions]
            case .watch: [.sessions, .programs]
            }
        }
    }

    /// How many seconds ago the lab became healthy after its change or its boot, and was first asked since.
    package struct Ages: Sendable {
        package let healthy: Double
        package let asked: Double

        package init(healthy: Double, asked: Double) {
            self.healthy = healthy
            self.asked = asked
        }
    }

    /// An entry of the manifest's `logins`.
    package struct Account: Encodable, Sendable {
        let url: String
        let user: String
        let password: String

        package init(url: String, user: String, password: String) {
            self.url = url
            self.user = user
            self.password = password
        }
    }

    /// What the command prints; Swift only passes `chosen` and `view` back to Python.
    package struct Reply: Decodable, Sendable {
        let answers: [Answer]
        let unasked: [Answers.Unasked]
        let ways: [String: ClusterWays]?
        /// The questions that later rounds repeat.
        package let chosen: String
        /// What the later steps of this round need to know of a machine.
        package let view: String
    }

    package var step = Step.overview
    package var place = ""
    /// The address of each machine; no question goes anywhere else.
    package var addresses: [String: String] = [:]
    /// The machine that each name, alias and address leads to.
    package var names: [String: String] = [:]
    package var operatorAddress = ""
    package var slowdown = 1
    /// The ``Reply/chosen`` of the first round in the base; nil in that round.
    package var chosen: String?
    /// Whether the reply has new questions, chosen in this lab, although the answers are those to ``chosen``.
    package var isNextBase = false
    /// The ``Reply/view`` of each machine that runs.
    package var views: [String: String] = [:]
    /// The URLs that the probes request.
    package var urls: [String] = []
    /// Pairs of a user and a database, which a stranger may try.
    package var logins: [[String]] = []
    package var round = Round.clients
    package var pagesWithForms: [Answer.PageWithForms] = []
    /// The manifest's `logins`.
    package var accounts: [Account] = []
    /// The values that a page may show.
    package var tables: [TableValues] = []
    /// The data on this machine, for the first round.
    package var files: [ServiceFile] = []
    /// Vault's address, if no environment variable gives it.
    package var vault: String?
    /// The folders in Vault that the ledger's clients write to.
    package var ownSecrets: [String] = []
    /// Whether to ask for keys and for the clients of databases; a drill's survey compares all settings instead.
    package var asksForKeys = false
    /// For how long the lab has been healthy since its change or its boot; nil in the base.
    package var secondsHealthy: Double?
    /// For how long it has been asked since then.
    package var secondsAsked: Double?

    package init() {}

    /// The command that takes ``input()``, and prints a ``Reply`` as JSON.
    package static let command = ["python3", "-IS", "-c", Python.Questions.begin]

    /// The sources of the questions, by the names of their modules.
    package static let modules = Python.Questions.modules
        .merging(["sites": Python.Components.sites]) { own, _ in own }

    /// The standard input of ``command``.
    package func input() throws -> String { try Self.line(of: self) + Self.sources.get() }

    /// The Python sources as one JSON line, including the survey's modules, which the questions import.
    private static let sources = Result {
        try line(of: modules.merging(SurveyRequest.modules) { own, _ in own })
    }

    private static func line(of value: some Encodable) throws -> String {
        String(decoding: try JSONEncoder().encode(value), as: UTF8.self) + "\n"
    }
}

/// The questions that the first round in the base has chosen, and that each later round asks again.
package struct Questionnaire: Codable, Sendable {
    /// The questions that were chosen for each step and place, keyed like `overview on pi1`.
    private var chosen: [String: String] = [:]
    package let logins: [[String]]
    package let round: QuestionRequest.Round
    package private(set) var tables: [TableValues]
    package var pagesWithForms: [Answer.PageWithForms] = []

    package init(formsOn pages: [Answer.PageWithForms]) {
        self.init(.forms)
        pagesWithForms = pages
    }

    /// Starts a questionnaire; a stranger tries each database with each role, first with the role of the same name.
    package init(_ round: QuestionRequest.Round, for survey: LabSurvey = LabSurvey()) {
        self.round = round
        tables = TableValues.all(in: survey)
        let databases = Set(survey.items(.database).compactMap { $0.about["database"] }).sorted()
        let roles = Set(survey.items(.role).map { role in String(role.name.prefix { !" @".contains($0) }) })
            .sorted()
        logins = databases.map { [$0, $0] } + roles.flatMap { role in databases.map { [role, $0] } }
    }

    /// Lets a page show the values that a later survey has found, such as newer rows, in place of the old ones.
    package mutating func addValues(of survey: LabSurvey) {
        tables += TableValues.all(in: survey).filter { !tables.contains($0) }
    }

    package subscript(step: QuestionRequest.Step, place: String) -> String? {
        get { chosen["\(step) on \(place)"] }
        set { chosen["\(step) on \(place)"] = newValue }
    }
}
