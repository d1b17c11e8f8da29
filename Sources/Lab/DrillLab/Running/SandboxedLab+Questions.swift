package import DrillManifest
import Foundation
package import Machines
import Provisioning
package import Questions
import StrictYAML
import Surveys

extension SandboxedLab {
    func choose(_ questions: Questionnaire, by survey: LabSurvey) async throws -> (
        questions: Questionnaire, answers: Answers
    ) {
        var request = commonRequest
        request.files = try ServiceFile.all(in: survey, besides: InstalledFiles(in: sandbox).atBuild())
        var questions = questions
        let answers = try await ask(&questions, by: request)
        return (questions, answers)
    }

    func answers(to questions: Questionnaire, since ages: QuestionRequest.Ages?) async throws -> Answers {
        var request = commonRequest
        request.secondsHealthy = ages?.healthy
        request.secondsAsked = ages?.asked
        var questions = questions
        return try await ask(&questions, by: request)
    }

    /// Runs the steps of one round; the first round adds its questions.
    private func ask(_ questions: inout Questionnaire, by common: QuestionRequest) async throws -> Answers {
        let machines = try await sandbox.runningMachines()
        var common = common
        common.logins = questions.logins
        common.round = questions.round
        common.pagesWithForms = questions.pagesWithForms
        var answers = Answers()
        for step in questions.round.steps {
            let requests = (step.isOnMachines ? machines : [Testbed.outside]).map { place in
                var request = common
                if !step.isOnMachines { request.tables = questions.tables }
                if !step.isOnMachines, step != .clients { request.accounts = accounts }
                request.step = step
                request.place = place
                request.chosen = questions[step, place]
                request.files.removeAll { step != .insiders || $0.machine != place }
                return request
            }
            for (place, reply) in try await replies(to: requests) {
                answers.add(reply)
                questions[step, place] = reply.chosen
                if step == .overview { common.views[place] = reply.view }
            }
        }
        return answers
    }

    /// Sends the requests in parallel, and returns the replies by the place that was asked.
    private func replies(to requests: [QuestionRequest]) async throws -> [String: QuestionRequest.Reply] {
        try await withThrowingTaskGroup(of: (place: String, printed: String).self) { group in
            for request in requests {
                group.addTask {
                    let printed = try await testbed.output(
                        of: QuestionRequest.command, on: request.step.isOnMachines ? request.place : nil,
                        input: request.input(), timeout: .seconds(240))
                    return (request.place, printed)
                }
            }
            return try await group.reduce(into: [:]) { replies, one in
                replies[one.place] = try JSONDecoder().decode(
                    QuestionRequest.Reply.self, from: Data(one.printed.utf8))
            }
        }
    }

    /// The logins of the base, each with the password that a change has given it.
    private var accounts: [QuestionRequest.Account] {
        (base ?? profile).manifest.logins.map { old in
            let new = profile.manifest.logins.first { $0.url == old.url && $0.user == old.user } ?? old
            return .init(url: old.url, user: old.user, password: new.password)
        }
    }

    private var commonRequest: QuestionRequest {
        let built = base ?? profile
        let manifest = built.manifest
        var request = QuestionRequest()
        for machine in sandbox.plan.machines {
            request.addresses[machine.name] = machine.address
            let aliases = manifest.machines.first { $0.name == machine.name }?.aliases ?? []
            for name in [machine.name, machine.address] + aliases { request.names[name] = machine.name }
        }
        request.operatorAddress = LabPlan.operatorAddress
        request.slowdown = testbed.slowdown
        request.urls = manifest.probedURLs
        request.vault = manifest.vaultAddress
        request.ownSecrets = manifest.vaultFoldersOfStores
        request.asksForKeys = built.isBaseOfChange
        return request
    }
}

extension Testbed {
    /// Asks the built-in cluster who gets each request, and compares that with an earlier state.
    package func waysIn(after earlier: WaysIn?) async throws -> WaysIn {
        var request = QuestionRequest()
        request.step = .ways
        request.chosen = earlier?.chosen
        request.isNextBase = true
        request.slowdown = slowdown
        for machine in sandbox.plan.machines { request.addresses[machine.name] = machine.address }
        let printed = try await output(
            of: QuestionRequest.command, input: request.input(), timeout: .seconds(120))
        return try WaysIn(JSONDecoder().decode(QuestionRequest.Reply.self, from: Data(printed.utf8)))
    }
}

extension Profile {
    /// Asks for the pages behind the logins, and for the programs of the containers; no form is sent.
    package func appsInUse(in sandbox: Sandbox) async throws -> AppsInUse {
        AppsInUse(try await system(in: sandbox).answers(to: Questionnaire(.watch), since: nil))
    }
    /// The addresses at which the sites of the probes ask for a login.
    ///
    /// - Parameter run: Runs a command with an input on the operator's side of a running lab, and returns its output.
    package func loginPages(asking run: (_ words: [String], _ input: String) async throws -> String)
        async throws
        -> [String]
    {
        var request = QuestionRequest()
        request.step = .doors
        request.urls = manifest.probedURLs
        for machine in manifest.machines {
            // The operator's side knows each machine by its name.
            request.addresses[machine.name] = machine.name
            request.views[machine.name] = "{}"
            for name in [machine.name] + machine.aliases { request.names[name] = machine.name }
        }
        let printed = try await run(QuestionRequest.command, request.input())
        var answers = Answers()
        answers.add(try JSONDecoder().decode(QuestionRequest.Reply.self, from: Data(printed.utf8)))
        return Set(answers.loginPages).sorted()
    }
}

extension ProfileManifest {
    /// The names of the probes that ask for a page or a port.
    ///
    /// A new or edited probe is left out, since it may fail until the change is applied.
    package func clientProbes(sharedWith base: ProfileManifest) -> Set<String> {
        let unchanged = Set(base.probes.map(\.value.canonicalText))
        let own = probes.filter { probe in
            unchanged.contains(probe.value.canonicalText)
                && probe.value.words.contains(/:\/\/|:\d{2,5}\b|\b(curl|wget|nc)\s/)
        }
        return Set(own.map(\.key))
    }

    /// The addresses in the probes that run on the operator's side, without their parameters.
    fileprivate var probedURLs: [String] {
        let ofOperator = probes.map(\.value).filter { (try? $0.anyMapping()["on"]) == nil }
        return ofOperator.flatMap { probe in
            probe.words.matches(of: /https?:\/\/[a-z0-9][\w.-]*(?::\d+)?(?:\/[\w.\/~%-]*)?/).map {
                String($0.0)
            }
        }
    }

    fileprivate var vaultFoldersOfStores: [String] {
        stores.compactMap { store in
            guard let keys = try? store.value.anyMapping(), let mount = try? keys["mount"]?.string(),
                let path = try? keys["path"]?.string()
            else { return nil }
            return "\(mount)/\(path)/"
        }
    }
}

extension YAMLNode {
    /// All its texts in one line.
    fileprivate var words: String { leaves.compactMap { try? $0.string() }.joined(separator: " ") }
}
