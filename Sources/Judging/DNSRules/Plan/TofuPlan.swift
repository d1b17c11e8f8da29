import Basics
import DrillManifest
package import Foundation

/// The changes in a plan, as `tofu show -json` prints it.
package struct TofuPlan: Sendable {
    /// One for each managed resource, also for those that stay as they are.
    package let changes: [ResourceChange]

    /// The size of the largest plan that is read, in bytes.
    package static let largestSize = 64 << 20
    private static let mostResources = 20_000
    private static let mostRecordsOfOneName = 200

    /// Reads a plan; `name` is what errors call it.
    ///
    /// - Throws: `DrillError` if it is not a complete plan in a known format. The error quotes nothing from it.
    package init(json: Data, name: String) throws {
        let next = "run `tofu plan -out=FILE`, and give the output of `tofu show -json FILE`"
        guard json.count <= Self.largestSize else {
            throw DrillError(
                "\(name) is larger than the limit of \(Self.largestSize >> 20) MB", next: Self.split)
        }
        let document: Document
        do {
            document = try JSONDecoder().decode(Document.self, from: json)
        } catch {
            throw DrillError("\(name) \(Self.explain(error, in: json))", next: next)
        }
        guard let version = document.formatVersion, document.isPlan else {
            let isState = document.values != nil || document.lineage != nil
            throw DrillError("\(name) is \(isState ? "a state, not a plan" : "not a plan")", next: next)
        }
        guard version.wholeMatch(of: /[01]\.[0-9]+/) != nil else {
            throw DrillError(
                "\(name) has a format_version other than 0.x and 1.x, and only those are supported",
                next: "use a newer drillctl")
        }
        guard document.errored != true else {
            throw DrillError(
                "\(name) is a plan that ended with an error, so changes may be missing from it",
                next: "fix what `tofu plan` reported, and plan again")
        }
        guard document.deferredChanges?.isEmpty != false else {
            throw DrillError(
                "\(name) defers changes, so it does not list everything that will happen",
                next: "plan without deferral")
        }
        let entries = (document.resourceChanges ?? []).filter(\.isManaged)
        guard entries.count <= Self.mostResources else {
            throw DrillError(
                "\(name) has more than the limit of \(Self.mostResources) resources", next: Self.split)
        }
        changes = try entries.map { try ResourceChange($0, in: name) }
        try requireRecordsWithinLimits(in: name)
    }

    private static let split = "split the root module, and plan each part"

    /// The records of one name are compared with each other, and no name server would take such a name or text.
    private func requireRecordsWithinLimits(in plan: String) throws {
        var counts: [[String?]: Int] = [:]
        for change in changes where change.isRecord {
            let sides = [change.before, change.after].compactMap(\.self)
            func refusal(_ words: String) -> DrillError {
                DrillError("\(plan): \(change.address.text) \(words)", next: "correct that record")
            }
            for side in sides {
                let longestValue =
                    ["A", "AAAA", "CNAME", "MX", "NS"].contains(side[.type]?.uppercased()) ? 255 : 8192
                let limits: [(ResourceChange.Key, Int)] = [
                    (.name, 255), (.target, 255), (.content, longestValue), (.value, longestValue),
                ]
                for (key, limit) in limits where side[key]?.utf8.count ?? 0 > limit {
                    throw refusal(
                        "has a `\(key.rawValue)` that is longer than the limit of \(limit) characters")
                }
            }
            for name in Set(sides.filter { $0[.name] != nil }.map { [$0[.zoneID], $0[.name]?.asDomain] }) {
                counts[name, default: 0] += 1
                guard counts[name, default: 0] <= Self.mostRecordsOfOneName else {
                    throw refusal("exceeds the limit of \(Self.mostRecordsOfOneName) records with one name")
                }
            }
        }
    }

    /// Says why a file could not be decoded, without the decoder's own message, which may quote a value.
    private static func explain(_ error: any Error, in data: Data) -> String {
        let path: [any CodingKey] =
            switch error as? DecodingError {
            case .keyNotFound(let key, let context)?: context.codingPath + [key]
            case .typeMismatch(_, let context)?, .valueNotFound(_, let context)?: context.codingPath
            default: []
            }
        if !path.isEmpty {
            let place = path.map { key in key.intValue.map { "[\($0)]" } ?? ".\(key.stringValue)" }
            return "is not a plan: \(place.joined()) is missing or of the wrong type"
        }
        if data.isEmpty { return "is empty" }
        if data.starts(with: "PK".utf8) { return "is a plan in binary form, not in JSON" }
        if data.starts(with: #"{"@level""#.utf8) { return "is the log of `tofu plan -json`, not a plan" }
        return "is not a JSON object, or is cut off or nested more than 512 levels deep"
    }
}

extension TofuPlan {
    /// A value of which only the presence matters.
    fileprivate struct Present: Decodable {
        init(from decoder: any Decoder) {}
    }

    fileprivate struct Document: Decodable {
        let formatVersion: String?
        let errored: Bool?
        let resourceChanges: [ResourceChange.Entry]?
        let deferredChanges: [Present]?
        let plannedValues: Present?
        /// Present if the file is a state as `tofu show -json` prints it.
        let values: Present?
        /// Present if the file is a raw state file.
        let lineage: Present?

        /// A plan without resources has no `resource_changes`.
        var isPlan: Bool { resourceChanges != nil || plannedValues != nil }

        enum CodingKeys: String, CodingKey {
            case errored, values, lineage
            case formatVersion = "format_version"
            case resourceChanges = "resource_changes"
            case deferredChanges = "deferred_changes"
            case plannedValues = "planned_values"
        }
    }
}
