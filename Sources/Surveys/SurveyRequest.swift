import Foundation

/// What the readers are to read in one place, and the command that has them do it there.
package struct SurveyRequest: Encodable, Sendable {
    /// A function in `Sources/Python/survey` that asks one real program.
    package enum Reader: String, Encodable, Sendable {
        case units, cron, ports, containers, kubernetes, vault, postgres, mariadb, folders, claims, sqlite
    }

    package var place: String
    package var readers: [Reader]
    /// How long they may take together.
    package var seconds: Int
    /// The data folders that the manifest names.
    package var folders: [String] = []
    /// The SQLite databases that an earlier survey has found, which may not be open now.
    package var databases: [String] = []
    /// The ``LabSurvey/Item/about`` of each claim, by its name.
    package var claims: [String: [String: String]] = [:]
    /// Vault's address, if no variable has it.
    package var vault: String?

    package init(_ readers: [Reader], in place: String, seconds: Int) {
        (self.readers, self.place, self.seconds) = (readers, place, seconds)
    }

    /// The command that takes ``input()``, and prints a ``LabSurvey`` as JSON.
    package static let command = ["python3", "-IS", "-c", text(PackageResources.start_py)]

    /// The readers' sources, by the names of their modules.
    package static let modules = [
        "survey": PackageResources.survey_py, "place": PackageResources.place_py,
        "rows": PackageResources.rows_py, "system": PackageResources.system_py,
        "kubernetes": PackageResources.kubernetes_py, "vault": PackageResources.vault_py,
        "postgres": PackageResources.postgres_py, "mariadb": PackageResources.mariadb_py,
        "sqlite": PackageResources.sqlite_py, "folders": PackageResources.folders_py,
    ].mapValues(text)

    /// The standard input of ``command``.
    package func input() throws -> String {
        struct Input: Encodable { let modules: [String: String], request: SurveyRequest }
        return String(
            decoding: try JSONEncoder().encode(Input(modules: Self.modules, request: self)), as: UTF8.self)
    }

    private static func text(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }
}
