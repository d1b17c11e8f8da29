import EmbeddedPython
import Foundation
package import Surveys

/// What one step of the questions needs to know in one place, and the command that runs it there.
package struct QuestionRequest: Encodable, Sendable {
    /// A module in `Sources/Python/questions`; a round has these steps in this order.
    package enum Step: String, Encodable, Sendable {
        /// Each machine says what there is to ask.
        case overview
        /// The operator's side asks as a client does.
        case clients
        /// Each machine asks as its services do.
        case insiders
    }

    /// What the command prints; only Python reads its two texts.
    package struct Reply: Decodable, Sendable {
        let answers: [Answer]
        let unasked: [Answers.Unasked]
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
    /// The ``Reply/view`` of each machine that runs.
    package var views: [String: String] = [:]
    /// The addresses that the probes ask.
    package var urls: [String] = []
    /// Pairs of a user and a database, which a stranger may try.
    package var logins: [[String]] = []
    /// The data on this machine, for the first round.
    package var files: [ServiceFile] = []
    /// Vault's address, if no variable has it.
    package var vault: String?
    /// The folders in Vault that the ledger's clients write to.
    package var ownSecrets: [String] = []
    /// After a recovery, the survey compares all settings, and so their keys too.
    package var asksForKeys = false
    /// For how long the lab has been healthy since its change or its boot; nil in the base.
    package var secondsHealthy: Double?

    package init() {}

    /// The command that takes ``input()``, and prints a ``Reply`` as JSON.
    package static let command = ["python3", "-IS", "-c", Python.Questions.begin]

    /// The sources of the questions, by the names of their modules.
    package static let modules = Python.Questions.modules
        .merging(["sites": Python.Components.sites]) { own, _ in own }

    /// The standard input of ``command``.
    package func input() throws -> String { try Self.line(of: self) + Self.sources.get() }

    /// The questions import some of the survey's readers.
    private static let sources = Result {
        try line(of: modules.merging(SurveyRequest.modules) { own, _ in own })
    }

    private static func line(of value: some Encodable) throws -> String {
        String(decoding: try JSONEncoder().encode(value), as: UTF8.self) + "\n"
    }
}

/// The questions that the first round in the base has chosen, and that each later round asks again.
package struct Questionnaire: Codable, Sendable {
    /// Each ``QuestionRequest/Reply/chosen``, by its step and its place.
    private var chosen: [String: String] = [:]
    package let logins: [[String]]

    /// Begins one for a lab; a stranger tries each database with each role, and first with the role of its name.
    package init(for survey: LabSurvey) {
        let databases = Set(survey.items(.database).compactMap { $0.about["database"] }).sorted()
        let roles = Set(survey.items(.role).map { role in String(role.name.prefix { !" @".contains($0) }) })
            .sorted()
        logins = databases.map { [$0, $0] } + roles.flatMap { role in databases.map { [role, $0] } }
    }

    package subscript(step: QuestionRequest.Step, place: String) -> String? {
        get { chosen["\(step) on \(place)"] }
        set { chosen["\(step) on \(place)"] = newValue }
    }
}
