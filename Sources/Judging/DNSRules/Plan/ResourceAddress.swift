import Foundation

/// The address of a resource, such as `module.app["erp"].postgresql_database.app`.
struct ResourceAddress: Sendable {
    /// One dot-separated part of an address, such as `app["erp"]`.
    struct Step: Sendable {
        let name: String
        /// The key of `count` or `for_each`, without quotes.
        let key: String?
    }

    let text: String
    let steps: [Step]

    /// A literal would be compiled again for each address.
    private nonisolated(unsafe) static let step =
        /([^.\[\]\s",]+)(?:\[(?:"((?:[^"\\]|\\.)*)"|([^\[\]"]+))\])?(?:\.(?!$)|$)/.matchingSemantics(
            .unicodeScalar)

    /// Splits an address, whose keys may contain dots and brackets; nil if the text is not an address.
    init?(_ text: String) {
        var steps: [Step] = []
        var rest = text[...]
        repeat {
            guard let match = rest.prefixMatch(of: Self.step) else { return nil }
            steps.append(Step(name: String(match.1), key: (match.2 ?? match.3).map(String.init)))
            rest = rest[match.range.upperBound...]
        } while !rest.isEmpty
        self.text = text
        self.steps = steps
    }
}

/// Names resources by type or address, with `*` for any text within a name or a key.
package struct ResourcePattern: Sendable {
    private let address: ResourceAddress

    /// What a pattern looks like, for errors.
    package static let expected =
        #"a type or an address, such as vault_mount, vault_policy.app or module.app["erp"]"#

    /// Reads a pattern; nil if the text is not one.
    package init?(_ text: String) {
        guard let address = ResourceAddress(text) else { return nil }
        self.address = address
    }

    /// The pattern as it was written.
    package var text: String { address.text }

    /// Whether it names a resource, or a module that the resource is in.
    ///
    /// A step without a key stands for every key. A pattern that names no module matches in every module.
    func matches(_ resource: ResourceAddress) -> Bool {
        let steps = address.steps.first?.name == "module" ? resource.steps[...] : resource.steps.suffix(2)
        return address.steps.count <= steps.count
            && zip(address.steps, steps).allSatisfy { pattern, step in
                Self.glob(pattern.name, step.name) && Self.glob(pattern.key ?? "*", step.key ?? "")
            }
    }

    private static func glob(_ pattern: String, _ text: String) -> Bool {
        fnmatch(pattern.replacing(/[\[?\\]/) { "\\" + String($0.output) }, text, 0) == 0
    }
}
