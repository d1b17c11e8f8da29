import DrillKit
import Foundation

#if canImport(FoundationXML)
    import FoundationXML
#endif

/// One test of a run's `junit.xml`.
struct CaseResult: Sendable {
    enum Outcome { case passed, notPassed, notRun }

    let drill: String
    let name: String
    let outcome: Outcome
    /// Why it has not passed, or has not run.
    let diagnosis: String

    static func all(inRun folder: URL) throws -> [CaseResult] {
        let document = try XMLDocument(
            data: Data(contentsOf: folder.appending(path: "junit.xml")), options: [])
        return (document.rootElement()?.elements(forName: "testcase") ?? []).map(CaseResult.init)
    }

    private init(_ test: XMLElement) {
        let group = test.attribute(forName: "classname")?.stringValue ?? ""
        drill = group.components(separatedBy: ".").last ?? group
        name = test.attribute(forName: "name")?.stringValue ?? ""
        let failure = (test.elements(forName: "failure") + test.elements(forName: "error")).first
        let skip = test.elements(forName: "skipped").first
        outcome = failure != nil ? .notPassed : skip != nil ? .notRun : .passed
        // The first line is the reason in one sentence, which the further lines say more clearly.
        let text = (failure ?? skip)?.stringValue ?? ""
        diagnosis = String(text.split(separator: "\n", maxSplits: 1).last ?? "")
    }

    /// Whether it is of a case, or of one of its variants in a bad night.
    func belongs(to one: DrillCase) -> Bool {
        drill == one.drill && (name == one.name || name.hasPrefix("\(one.name) ["))
    }
}
