import Basics

extension JournalEntry {
    /// What this entry has of a step's or a program's output, for the local log.
    var output: (title: String, text: String)? {
        switch self {
        case .stepFinished(let step):
            let ending = step.exit.map { ", exit status \($0)" } ?? ""
            return ("step at line \(step.line)\(ending)", [step.stdout, step.stderr].joined(separator: "\n"))
        case .logged(let log):
            return (log.of.map { "\($0), from \(log.machine)" } ?? "log of \(log.machine)", log.text)
        case .steady(let probes), .whole(let probes):
            return ("probes", probes.seen.sorted(by: <).map { "\($0): \($1)" }.joined(separator: "\n"))
        case .confirmed(let fault): return ("confirmation of \(fault.fault)", fault.seen)
        case .note(let note): return note.fields["seen"].map { (note.text, $0) }
        case .verdict(let verdict): return (verdict.result.rawValue, verdict.reason)
        case .inject, .stepStarted, .humanAnswered, .followed, .ledger: return nil
        }
    }

    /// The entry without the fields that are nothing but output; nil if it has no others.
    var withoutOutput: JournalEntry? {
        switch self {
        case .stepFinished(var step):
            step.stdout = .withheld
            step.stderr = ""
            step.truncated = false
            return .stepFinished(step)
        case .logged: return nil
        case .steady(let probes): return .steady(probes.withoutOutput)
        case .whole(let probes): return .whole(probes.withoutOutput)
        case .confirmed(var fault):
            fault.seen = .withheld
            return .confirmed(fault)
        case .note(var note):
            if note.fields["seen"] != nil { note.fields["seen"] = .withheld }
            return .note(note)
        case .inject, .stepStarted, .humanAnswered, .followed, .ledger, .verdict: return self
        }
    }
}

extension JournalEntry.Observed {
    fileprivate var withoutOutput: Self { Self(seen: seen.mapValues { _ in .withheld }, seconds: seconds) }
}
