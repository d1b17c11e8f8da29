import StrictYAML

/// How a person does a step that has no `[HUMAN]` mark; the fields are those of an entry in `human.yml`.
package struct ManualStep: Sendable, Hashable {
    /// A prompt, and the names of the secrets that are typed there in turn.
    package struct Answer: Sendable, Hashable {
        package let prompt: String
        package let secrets: [String]
    }

    package let minutes: Double
    /// What is done at the machines before anything is typed.
    package let action: String?
    package let answers: [Answer]

    init(_ node: YAMLNode) throws(YAMLError) {
        let fields = try node.mapping(keys: ["minutes", "does", "answers"])
        minutes = try fields.require("minutes").double()
        guard minutes >= 0 else { throw node.error("`minutes` must be 0 or more") }
        action = try fields["does"]?.string()
        answers = try (fields["answers"]?.list() ?? []).map { node throws(YAMLError) in
            let answer = try node.mapping(keys: ["prompt", "type"])
            let prompt = try answer.require("prompt").string().trimmed
            let secrets = try answer.require("type").strings()
            guard !prompt.isEmpty, !secrets.isEmpty else {
                throw node.error("an answer needs the text of a prompt and the name of at least one secret")
            }
            return Answer(prompt: prompt, secrets: secrets)
        }
    }

    var canonical: String {
        "manual \(minutes) \(action ?? "-") "
            + answers.map { ([$0.prompt] + $0.secrets).map(\.delimited).joined() }.joined(separator: " ")
    }
}
