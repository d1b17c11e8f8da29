import Foundation
import Testing

/// Compares a text word for word with the one in `Golden/NAME.txt`.
///
/// With GOLDEN=write in the environment, it first writes the text there. Review the diff then.
func expectGolden(_ text: String, _ name: String, sourceLocation: SourceLocation = #_sourceLocation) throws {
    try expectGolden(text, inFile: "Tests/Swift/drillctl/Golden/\(name).txt", sourceLocation: sourceLocation)
}

/// The same for any file of the checkout.
func expectGolden(_ text: String, inFile path: String, sourceLocation: SourceLocation = #_sourceLocation)
    throws
{
    let file = "\(Program.checkout)/\(path)"
    if ProcessInfo.processInfo.environment["GOLDEN"] == "write" {
        try text.write(toFile: file, atomically: true, encoding: .utf8)
    }
    let kept = (try? String(contentsOfFile: file, encoding: .utf8)) ?? "(there is no \(file))"
    #expect(text == kept, sourceLocation: sourceLocation)
}
