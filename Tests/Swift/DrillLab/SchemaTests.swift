import DrillManifest
import StrictYAML
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// The JSON Schema for editors knows what the decoder knows; `make lint` holds the manifests against it.
struct SchemaTests {
    private let schema: YAMLMapping

    init() throws {
        schema = try YAMLNode(contentsOf: "\(Installation.folder)/docs/profile.schema.json").anyMapping()
    }

    private func components(_ kind: String) throws -> [String: Set<String>] {
        let forms = try schema.require("definitions").anyMapping().require(kind).anyMapping().require("anyOf")
            .list()
        return try forms.reduce(into: [:]) { all, form in
            let keys = try form.anyMapping().require("properties")
            guard let name = try keys.anyMapping()["use"]?.anyMapping().require("const").string() else {
                return
            }
            all[name] = Set(try keys.entries().map(\.key)).subtracting(["use"] + ConfirmProbe.keys)
        }
    }

    @Test func hasEveryKeyOfTheManifest() throws {
        #expect(
            try schema.require("properties").entries().map(\.key).sorted() == ProfileManifest.keys.sorted())
    }

    @Test func hasEveryComponentWithItsKeys() throws {
        #expect(try components("action") == Components.actions.mapValues { Set($0.keys) })
        #expect(try components("probe") == Components.probes.mapValues { Set($0.keys) })
    }
}
