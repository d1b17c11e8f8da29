import Evidence
import Foundation

/// Finds out whether the running program is older than the sources in the checkout.
///
/// A verdict names the checkout's commit. That would be misleading if the program was built from older sources.
package struct BuildAge {
    /// The files and folders from which the drills and their engine are compiled, relative to the checkout.
    package static let sources = SourceDigest.harness + ["Drills"]

    /// When the program was built; nil if the program's file was not found.
    ///
    /// After `make build`, this is the start of the build. After `swift build`, only the time of linking is known, so
    /// an edit that was made during that build goes unnoticed.
    let builtAt: Date?

    package static var own: BuildAge { BuildAge(of: Bundle.main.executablePath) }

    init(current: Date?) { builtAt = current }

    init(of program: String?) {
        guard let program, let linked = Self.modified(program) else {
            builtAt = nil
            return
        }
        builtAt = Self.startOfBuild(of: program, linkedAt: linked) ?? linked
    }

    /// Returns when `make build` began to build a program; nil if the program was last built without `make`.
    ///
    /// The start of the build is more reliable than the date of the program's file. That date is later than an edit
    /// made during the build. It also stays the same if a build has nothing to link.
    private static func startOfBuild(of program: String, linkedAt linked: Date) -> Date? {
        // `make build` touches these two files when it begins and when it ends.
        let folder = URL(filePath: program).deletingLastPathComponent()
        guard let begun = modified(folder.appending(path: "begun").path),
            let ended = modified(folder.appending(path: "ended").path)
        else { return nil }
        let wasLinkedAgainLater = linked > ended
        return wasLinkedAgainLater ? nil : begun
    }

    /// The path of the first source that is newer than the program; nil if there is none.
    package func newerSource(in checkout: String, below sources: [String] = sources) -> String? {
        // If the time of the build is unknown, treat every source as newer than the program.
        let buildTime = builtAt ?? .distantPast
        let paths = sources.lazy.flatMap { source in files(at: "\(checkout)/\(source)") }
        return paths.first { path in
            guard let modified = Self.modified(path) else { return false }
            return modified > buildTime
        }
    }

    private func files(at path: String) -> [String] {
        if path.hasSuffix(".swift") { return [path] }
        let allNames = (try? FileManager.default.subpathsOfDirectory(atPath: path)) ?? []
        let sourceSuffixes = [".swift", ".c", ".h", ".mustache", ".css", ".py", ".sh"]
        let names = allNames.filter { name in sourceSuffixes.contains { suffix in name.hasSuffix(suffix) } }
        return names.map { "\(path)/\($0)" }
    }

    private static func modified(_ path: String) -> Date? {
        let attributes = try? FileManager.default.attributesOfItem(atPath: path)
        return attributes?[.modificationDate] as? Date
    }
}
