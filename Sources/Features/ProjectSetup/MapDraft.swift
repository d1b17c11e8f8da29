import Foundation
import Runbooks

/// The lines that `drillctl init` writes into RECOVERY_MAP.md.
enum MapDraft {
    static let waiversHead = "| profile | section | reason | waived until |\n|---|---|---|---|"

    static func row(
        _ profile: String, _ section: String, drill: String, case name: String = ProjectDraft.firstCase,
        classes: String = "ansible, recovery", loss: String = "0 writes"
    ) -> String {
        "| \(profile) | \(cell(section)) | \(drill) | \(name) | \(classes) | 15 min | \(loss) | - | - | - | - |"
    }

    static func waiver(
        _ profile: String, _ section: String, until day: Day = Day(Date(timeIntervalSinceNow: 90 * 86_400))
    ) -> String {
        "| \(profile) | \(cell(section)) | no drill yet | \(day) |"
    }

    /// Escapes a text for a cell of a Markdown table, so that it is read back unchanged.
    private static func cell(_ text: String) -> String { text.replacing(/[\\|*_`<&\[]/) { "\\\($0.0)" } }
}
