import Evidence
import Foundation

/// How old the running program is, compared with the sources of the checkout.
///
/// Evidence names the checkout's commit. If the program was built before an edit, or before another commit was checked
/// out, that commit is not the code that ran.
package struct BuildAge {
    /// What drills are built from, below the checkout.
    package static let sources = SourceDigest.harness + ["Drills"]

    /// The time up to which the program includes edits of its sources; if nil, every source counts as newer.
    ///
    /// After a build without `make` this is when the program was linked, so an edit during that build goes unnoticed.
    let current: Date?

    /// The age of the program that this process runs.
    package static var own: BuildAge { BuildAge(of: Bundle.main.executablePath) }

    init(current: Date?) { self.current = current }

    /// Reads the age of a program from its file and from the marks `begun` and `ended` of `make build` beside it.
    ///
    /// A source may be edited between its compilation and the end of the build, and a build with nothing to link leaves
    /// the program's date as it was. So the program is as old as the beginning of the build, unless it was linked after
    /// that build, without `make`.
    init(of program: String?) {
        let linked = program.flatMap(Self.modified)
        let folder = program.map { URL(filePath: $0).deletingLastPathComponent() }
        let begun = folder.flatMap { Self.modified($0.appending(path: "begun").path) }
        let ended = folder.flatMap { Self.modified($0.appending(path: "ended").path) }
        if let linked, let begun, let ended, linked <= ended { current = begun } else { current = linked }
    }

    /// The path of the first source that is newer than the program; nil if there is none.
    package func newerSource(in checkout: String, below sources: [String] = sources) -> String? {
        let current = current ?? .distantPast
        let paths = sources.lazy.flatMap { source in files(at: "\(checkout)/\(source)") }
        return paths.first { path in
            guard let modified = Self.modified(path) else { return false }
            return modified > current
        }
    }

    /// The file at a path, or everything below it that is compiled or embedded.
    private func files(at path: String) -> [String] {
        let below = (try? FileManager.default.subpathsOfDirectory(atPath: path)) ?? []
        let compiled = [".swift", ".c", ".h", ".mustache", ".css", ".py", ".sh"]
        if path.hasSuffix(".swift") { return [path] }
        let names = below.filter { name in compiled.contains { suffix in name.hasSuffix(suffix) } }
        return names.map { "\(path)/\($0)" }
    }

    private static func modified(_ path: String) -> Date? {
        (try? FileManager.default.attributesOfItem(atPath: path))?[.modificationDate] as? Date
    }
}
