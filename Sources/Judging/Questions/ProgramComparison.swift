/// Finds the programs that have run beside the first one of a container, and are gone with none in their place.
struct ProgramComparison {
    let before: [Answer]
    let now: [Answer]
    /// The ids of the answers of all rounds in the base.
    let seen: Set<String>

    var differences: [AnswerDifference] {
        let running = Set(now.compactMap(\.program?.command))
        let oldServices = Set(before.map(\.service))
        let new = now.filter { isWorking($0) && !seen.contains($0.id) }
        let gone = before.filter { isWorking($0) && !running.contains($0.program?.command ?? "") }
        return gone.filter { old in
            // Other checks report a container that is gone as a whole.
            guard old.program?.part == .beside,
                now.contains(where: { $0.program != nil && $0.service == old.service })
            else { return false }
            // A program may get another name, or a container of its own.
            let successors = new.count { $0.service == old.service || !oldServices.contains($0.service) }
            return gone.count { $0.service == old.service } > successors
        }.map { old in
            var missing = old
            // It may still start.
            missing.outcome = .silent
            return AnswerDifference(.lost, missing, "is gone or keeps dying, and no other runs in its place")
        }
    }

    private func isWorking(_ answer: Answer) -> Bool { answer.program.map { $0.part != .starter } ?? false }
}
