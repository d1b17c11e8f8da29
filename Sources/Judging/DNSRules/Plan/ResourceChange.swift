import DrillManifest

/// What a plan does to a resource.
package enum PlannedAction: String, Sendable, Encodable, CaseIterable {
    case create, update, replace, delete, forget, move, `import`, keep

    /// Whether the resource as it is now is destroyed, or no longer managed.
    var removes: Bool { [.replace, .delete, .forget].contains(self) }
    /// Whether only the state's bookkeeping changes, if anything.
    var leavesAlone: Bool { [.move, .import, .keep].contains(self) }
}

/// One resource in a plan, with the few attributes that the rules read.
package struct ResourceChange: Sendable {
    let address: ResourceAddress
    /// Its address in the state, which differs after a `moved` block.
    let previousAddress: ResourceAddress
    let type: String
    let action: PlannedAction
    /// Whether the real object is deleted; one that is only forgotten stays.
    let destroys: Bool
    /// The attributes before the change; nil if the resource is created.
    package let before: Attributes?
    /// The attributes after the change; nil if the resource is deleted or forgotten.
    let after: Attributes?

    init(_ entry: Entry, in plan: String) throws {
        guard let address = ResourceAddress(entry.address),
            let previousAddress = entry.previousAddress.map(ResourceAddress.init) ?? address
        else { throw DrillError("\(plan) has a resource whose address cannot be read") }
        let change = entry.change
        let action: PlannedAction =
            switch change.actions.sorted() {
            case ["create"]: .create
            case ["update"]: .update
            case ["create", "delete"], ["create", "forget"]: .replace
            case ["delete"]: .delete
            case ["forget"]: .forget
            case ["no-op"] where entry.previousAddress != nil: .move
            case ["no-op"]: change.importing == nil ? .keep : .import
            default:
                throw DrillError(
                    "\(plan) has an unknown action for \(entry.address)", next: "use a newer drillctl")
            }
        self.address = address
        self.previousAddress = previousAddress
        self.action = action
        destroys = change.actions.contains("delete")
        type = entry.type
        before = action == .create ? nil : Attributes(change.before, sensitive: change.beforeSensitive)
        after =
            action == .delete || action == .forget
            ? nil : Attributes(change.after, unknown: change.afterUnknown, sensitive: change.afterSensitive)
    }
}

extension ResourceChange {
    /// The attributes of a resource before or after its change.
    package struct Attributes: Sendable {
        private let values: Fields?
        private let unknown: Fields?
        private let sensitive: Fields?

        fileprivate init(_ values: Fields?, unknown: Fields? = nil, sensitive: Fields?) {
            self.values = values
            self.unknown = unknown
            self.sensitive = sensitive
        }

        /// An attribute's text; nil if it is not set, or unknown until apply.
        subscript(key: Key) -> String? { isUnknown(key) ? nil : values?.texts[key] }

        func isUnknown(_ key: Key) -> Bool { unknown?.marked.contains(key) == true }

        func isSensitive(_ key: Key) -> Bool { sensitive?.marked.contains(key) == true }

        /// Whether a boolean attribute is known to be true.
        func isOn(_ key: Key) -> Bool { values?.marked.contains(key) == true }

        /// A text as a report may show it.
        func shown(_ key: Key) -> String {
            isSensitive(key) ? "(sensitive)" : self[key] ?? "(unknown)"
        }
    }

    /// The attributes that are read; no other value of a plan is kept.
    enum Key: String, CodingKey, CaseIterable {
        case id, zone, name, type, content, value, hostname, priority, proxied, data, target, settings
        case status, nameservers
        case flattenCNAME = "flatten_cname"
        case flattenAllCNAMEs = "flatten_all_cnames"
        case cnameFlattening = "cname_flattening"
        case foundationDNS = "foundation_dns"
        case nameServerSet = "ns_set"
        case settingID = "setting_id"
        case zoneMode = "zone_mode"
        case zoneID = "zone_id"

        /// The attributes that are read from inside this one.
        fileprivate var inner: [Key] {
            switch self {
            case .data: [.target]
            case .settings: [.flattenCNAME, .cnameFlattening]
            case .nameservers: [.type, .nameServerSet]
            default: []
            }
        }
    }

    /// An object of values, or a parallel object such as `after_unknown` that marks values with `true`.
    fileprivate struct Fields: Decodable, Sendable {
        var texts: [Key: String] = [:]
        var marked: Set<Key> = []

        init(from decoder: any Decoder) throws {
            if let isMarked = try? decoder.singleValueContainer().decode(Bool.self) {
                marked = isMarked ? Set(Key.allCases) : []
                return
            }
            let object = try decoder.container(keyedBy: Key.self)
            for key in object.allKeys {
                texts[key] = try? object.decode(String.self, forKey: key)
                if (try? object.decode(Bool.self, forKey: key)) == true { marked.insert(key) }
            }
            for key in [Key.priority, .nameServerSet] where object.contains(key) {
                texts[key] = (try? object.decode(Int.self, forKey: key)).map(String.init)
            }
            for key in object.allKeys where !key.inner.isEmpty {
                // Before version 5, the provider has a list with one object.
                let list = try? object.decode([Fields].self, forKey: key)
                guard let fields = list?.first ?? (try? object.decode(Fields.self, forKey: key)) else {
                    continue
                }
                for inner in key.inner { texts[inner] = fields.texts[inner] }
                marked.formUnion(fields.marked.intersection(key.inner))
            }
        }
    }

    /// An item of `resource_changes`.
    struct Entry: Decodable {
        fileprivate let address: String
        fileprivate let previousAddress: String?
        fileprivate let mode: String?
        fileprivate let type: String
        fileprivate let change: PlannedValues

        var isManaged: Bool { mode != "data" && mode != "ephemeral" }

        private enum CodingKeys: String, CodingKey {
            case address, mode, type, change
            case previousAddress = "previous_address"
        }
    }

    fileprivate struct PlannedValues: Decodable {
        let actions: [String]
        let before: Fields?
        let after: Fields?
        let afterUnknown: Fields?
        let beforeSensitive: Fields?
        let afterSensitive: Fields?
        let importing: Fields?

        enum CodingKeys: String, CodingKey {
            case actions, before, after, importing
            case afterUnknown = "after_unknown"
            case beforeSensitive = "before_sensitive"
            case afterSensitive = "after_sensitive"
        }
    }
}
