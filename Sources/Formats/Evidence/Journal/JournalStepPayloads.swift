/// What the journal records about the runbook's steps.
extension JournalEntry {
    /// A step that begins.
    package struct StepStarted: Codable, Sendable, Equatable {
        /// Its line in the runbook, counted from 1.
        package var line: Int
        /// Who follows it.
        package var role: StepRole
        /// What is run or done.
        package var command: String

        /// Records a beginning.
        package init(line: Int, role: StepRole, command: String) {
            self.line = line
            self.role = role
            self.command = command
        }
    }

    /// A step that has ended.
    package struct StepFinished: Codable, Sendable, Equatable {
        /// Its line in the runbook, counted from 1.
        package var line: Int
        /// Who followed it.
        package var role: StepRole
        /// What was run or done.
        package var command: String
        /// What it wrote to standard output; for a block that a human runs, everything that the terminal showed.
        package var stdout: String
        /// What it wrote to standard error.
        package var stderr: String
        /// Its exit status; absent if nothing was run, or if it was stopped at its deadline.
        package var exit: Int?
        /// How long it took.
        package var seconds: Double
        /// Whether output was left out here for its size.
        package var truncated: Bool

        /// Records an end.
        package init(
            line: Int, role: StepRole, command: String, stdout: String, stderr: String, exit: Int?,
            seconds: Double, truncated: Bool = false
        ) {
            self.line = line
            self.role = role
            self.command = command
            self.stdout = stdout
            self.stderr = stderr
            self.exit = exit
            self.seconds = seconds
            self.truncated = truncated
        }
    }

    /// Something that the simulated operator did.
    package struct HumanAnswered: Codable, Sendable, Equatable {
        /// The line of the runbook that asked for it, counted from 1.
        package var line: Int
        /// The prompt that was answered, such as `Unseal Key (will be hidden):`, or what the operator saw.
        package var prompt: String
        /// The name of the secret that was typed, never its value, or what the operator did.
        package var gave: String

        /// Records an answer.
        package init(line: Int, prompt: String, gave: String) {
            self.line = line
            self.prompt = prompt
            self.gave = gave
        }
    }
}
