import Boundary
import DrillManifest
import Foundation
import Machines
import Runbooks
import StrictYAML

/// Edits a manifest and its recovery map as text, so that everything the user has written stays as it is.
///
/// It removes only text that is still exactly as the first `init` drafted it.
struct ProjectEdit {
    private(set) var manifest: String
    private(set) var map: String
    /// The sections whose drafted rows were removed.
    private(set) var removedSections: [String] = []
    private let profile: String, manifestFile: String, mapFile: String
    /// What each file had when it was last read or written.
    private var stored: [String: String]

    init(ofProfile profile: String, manifestFile: String, mapFile: String) throws {
        self.profile = profile
        self.manifestFile = manifestFile
        self.mapFile = mapFile
        manifest = try String(contentsOfFile: manifestFile, encoding: .utf8)
        map = try String(contentsOfFile: mapFile, encoding: .utf8)
        stored = [manifestFile: manifest, mapFile: map]
    }

    /// The names below one of the manifest's keys; nil if it lacks that key.
    func names(under key: String) throws -> [String]? {
        let entry = try YAMLNode(parsing: manifest, file: manifestFile).entries().first { $0.key == key }
        return entry.map { ((try? $0.value.entries()) ?? []).map(\.key) }
    }

    /// Removes the first of these drafted texts that is in the manifest; returns whether one was removed.
    mutating func remove(drafted texts: [String]) -> Bool {
        guard let text = texts.first(where: { ProjectDraft.isUnedited($0, in: manifest) }) else {
            return false
        }
        manifest.replace(text, with: "")
        return true
    }

    /// Removes the drill that has only TODOs, with its row; returns whether there was one.
    mutating func removeOpenDrill(on machines: [String]) throws -> Bool {
        for drill in try names(under: "drills") ?? []
        where remove(drafted: machines.map { ProjectDraft.openDrill(drill, on: $0) }) {
            removedSections = try rows.filter { $0.drill == drill }.map(\.section)
            for section in removedSections {
                map.replace(MapDraft.row(profile, section, drill: drill) + "\n", with: "")
            }
            return true
        }
        return false
    }

    /// Adds lines at the end of one of the manifest's keys.
    mutating func add(_ new: [String], under key: String) throws {
        unfold(key)
        var lines = manifest.components(separatedBy: "\n")
        if try names(under: key) == nil { lines += ["\(key):", ""] }
        let isHead = { (line: String) in
            line.hasPrefix("\(key):")
                && line.dropFirst(key.count + 1).wholeMatch(of: /\s*(\{\})?\s*(#.*)?\s*/) != nil
        }
        guard let head = lines.firstIndex(where: isHead) else {
            throw DrillError(
                "nothing can be added to `\(key)` in \(manifestFile)",
                next: "write each of its entries on a line of its own")
        }
        let block = lines[(head + 1)...].prefix { $0.first.map { $0.isWhitespace || $0 == "#" } ?? true }
        let indent = block.lazy.compactMap { $0.prefixMatch(of: /( +)[^#\s]/)?.1 }.first
        lines[head].replace(/^(\w+:)( *\{\})?/) { $0.1 + (indent == nil && new.isEmpty ? " {}" : "") }
        lines.insert(
            contentsOf: new.map { (indent ?? "  ") + $0 },
            at: (block.lastIndex { $0.hasPrefix(" ") } ?? head) + 1)
        manifest = lines.joined(separator: "\n")
    }

    /// Adds lines at the beginning of the nested key `parent.key`.
    mutating func add(_ new: [String], under key: String, in parent: String) throws {
        guard try names(under: parent)?.contains(key) == true else {
            return try add(["\(key):"] + new.map { "  \($0)" }, under: parent)
        }
        var lines = manifest.components(separatedBy: "\n")
        let block = lines.drop { !$0.hasPrefix("\(parent):") }.dropFirst().prefix {
            $0.first?.isLetter != true
        }
        guard
            let head = block.firstIndex(where: { $0.wholeMatch(of: /\s+(\w+):\s*(?:#.*)?/)?.1 == key[...] }),
            let indent = block[(head + 1)...].lazy.compactMap({ $0.prefixMatch(of: /( +)[^#\s]/)?.1 }).first
        else {
            throw DrillError(
                "nothing can be added to `\(parent).\(key)` in \(manifestFile)",
                next: "write each of its entries on a line of its own")
        }
        lines.insert(contentsOf: new.map { indent + $0 }, at: head + 1)
        manifest = lines.joined(separator: "\n")
    }

    /// Adds a comment with an entry of `logins` for each of these pages.
    mutating func add(commentedLogins pages: [String]) {
        let entries = pages.map { "#   - {url: \(YAMLText.quoted($0)), user: admin, password: stand-in}\n" }
        let head =
            "# To have the pages behind these logins checked, name a user that the lab has.\n# logins:\n"
        if let end = manifest.firstRange(of: head)?.upperBound {
            manifest.insert(contentsOf: entries.joined(), at: end)
        } else {
            manifest += (manifest.hasSuffix("\n") ? "\n" : "\n\n") + head + entries.joined()
        }
    }

    /// Adds lines to `runbook.steps`, unless it has them.
    mutating func add(stepRules lines: [String]) throws {
        if !lines.allSatisfy(manifest.has) { try add(lines, under: "steps", in: "runbook") }
    }

    /// Rewrites `key: {a: b, c: d}` with one entry per line, if all its values are plain scalars.
    private mutating func unfold(_ key: String) {
        manifest.replace(/(?m)^(\w+): *\{([\w .\/:,-]+)\}(.*)$/) { line in
            let entries = line.2.split(separator: ",").map {
                "\n  \($0.trimmingCharacters(in: .whitespaces))"
            }
            return line.1 == key ? "\(key):\(line.3)\(entries.joined())" : String(line.0)
        }
    }

    /// Adds a drill and its row, and returns its name.
    ///
    /// If the map has a row for its section already, the drill gets the names in that row.
    mutating func add(_ drafted: DraftedDrill) throws -> String {
        var drill = drafted
        let rows = try rows
        let drills = try names(under: "drills") ?? []
        if let row = rows.first(where: {
            $0.section == drill.section && $0.cases.count == 1 && !drills.contains($0.drill)
        }) {
            drill.name = row.drill
            drill.caseName = row.cases[0]
        } else {
            let taken = drills + rows.map(\.drill)
            for number in 2...taken.count + 2 where taken.contains(drill.name) {
                drill.name = "\(drafted.name)\(number)"
            }
            append(
                MapDraft.row(
                    profile, drill.section, drill: drill.name, case: drill.caseName, classes: drill.classes,
                    loss: drill.lossBudget),
                toTableWith: "recovery budget")
        }
        for waiver in try waivers where waiver.section == drill.section {
            map.replace(draft(of: waiver), with: "")
        }
        try add(stepRules: drill.stepRules)
        try add(drill.lines, under: "drills")
        return drill.name
    }

    /// Whether a section has neither a drill nor a waiver in the user's own words.
    func isOpen(_ section: String) throws -> Bool {
        let drills = try names(under: "drills") ?? []
        return try !rows.contains { $0.section == section && drills.contains($0.drill) }
            && waivers.allSatisfy { $0.section != section || map.has(draft(of: $0)) }
    }

    /// Adds a waiver for each of these sections that has neither a row nor a waiver in the map.
    mutating func waive(_ sections: [String]) throws {
        let known = try rows.map(\.section) + waivers.map(\.section)
        for section in sections where !known.contains(section) {
            if !map.has("waived until") { map += "\n\(MapDraft.waiversHead)\n" }
            append(MapDraft.waiver(profile, section), toTableWith: "waived until")
        }
    }

    /// Adds the profile's rows and waivers of a drafted map.
    mutating func add(linesOf draft: String) throws {
        let drafted = try RecoveryMap(text: draft, name: mapFile.fileName)
        let lines = draft.components(separatedBy: "\n")
        for row in drafted.rows { append(lines[row.line - 1], toTableWith: "recovery budget") }
        try waive(drafted.waivers.map(\.section))
    }

    /// Writes the files that have changed, and returns them.
    mutating func save() throws -> [String] {
        for (file, text) in stored where (try? String(contentsOfFile: file, encoding: .utf8)) != text {
            throw DrillError(
                "\(file) was edited in the meantime, so it was not changed", next: "run `drillctl init` again"
            )
        }
        _ = try (rows, names(under: "drills"))
        let changed = [(manifestFile, manifest), (mapFile, map)].filter { stored[$0] != $1 }
        for (file, text) in changed {
            try HostFiles.write(text, to: file)
            stored[file] = text
        }
        return changed.map(\.0)
    }

    var rows: [RecoveryMap.Row] {
        get throws { try RecoveryMap(text: map, name: mapFile.fileName).rows(profile: profile) }
    }

    private var waivers: [RecoveryMap.Waiver] {
        get throws {
            try RecoveryMap(text: map, name: mapFile.fileName).waivers.filter { $0.profile == profile }
        }
    }

    private func draft(of waiver: RecoveryMap.Waiver) -> String {
        MapDraft.waiver(profile, waiver.section, until: waiver.until) + "\n"
    }

    private mutating func append(_ row: String, toTableWith column: String) {
        var lines = map.components(separatedBy: "\n")
        guard let head = lines.firstIndex(where: { $0.hasPrefix("|") && $0.has(column) }) else { return }
        lines.insert(row, at: lines[head...].prefix { $0.hasPrefix("|") }.endIndex)
        map = lines.joined(separator: "\n")
    }
}
