/// What a table's definition says about its ids, and about the tables that its rows point to.
struct TableKeys: Codable, Sendable, Equatable {
    /// The column whose value the database generates for each new row.
    var id: String?
    /// The columns that the database fills with the time of the insert.
    var times: [String] = []
    /// For each column with a foreign key, the table that it points to.
    var targets: [String: String] = [:]
}
