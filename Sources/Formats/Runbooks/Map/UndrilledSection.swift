/// A section of a profile's runbook that no drill of this profile follows.
package struct UndrilledSection: Sendable {
    enum State {
        case waived(until: Day)
        case ended(on: Day)
        /// Another lab has a drill for it.
        case drilled(profile: String)
        case forgotten
    }

    package let profile: String
    package let title: String
    let state: State

    /// Whether a game day may pass without it.
    package var isExcused: Bool {
        switch state {
        case .waived, .drilled: true
        case .ended, .forgotten: false
        }
    }

    package var reason: String {
        switch state {
        case .waived(let day): "no drill until \(day)"
        case .ended(let day): "its waiver ended on \(day)"
        case .drilled(let profile): "drilled in \(profile)"
        case .forgotten: "no drill, and no waiver"
        }
    }
}
