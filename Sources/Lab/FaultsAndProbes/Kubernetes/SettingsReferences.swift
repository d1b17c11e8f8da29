/// The ConfigMaps and Secrets that a pod's spec names for its volumes and variables.
struct SettingsReferences: Decodable {
    private enum Key: CodingKey {
        case volumes, projected, sources, initContainers, containers, env, envFrom, valueFrom
        case configMap, configMapRef, configMapKeyRef, secret, secretRef, secretKeyRef
    }

    private struct Reference: Decodable {
        let name: String?
        let secretName: String?
    }

    /// Each reference as kind and name, such as `ConfigMap pgbouncer`.
    private(set) var names: Set<String> = []

    init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: Key.self)
        for key in fields.allKeys where try !fields.decodeNil(forKey: key) {
            switch key {
            case .volumes, .sources, .initContainers, .containers, .env, .envFrom:
                names.formUnion(try fields.decode([Self].self, forKey: key).flatMap(\.names))
            case .projected, .valueFrom:
                names.formUnion(try fields.decode(Self.self, forKey: key).names)
            case .configMap, .configMapRef, .configMapKeyRef:
                names.insert("ConfigMap \(try fields.decode(Reference.self, forKey: key).name ?? "")")
            case .secret, .secretRef, .secretKeyRef:
                let reference = try fields.decode(Reference.self, forKey: key)
                names.insert("Secret \(reference.secretName ?? reference.name ?? "")")
            }
        }
    }
}
