extension Verdict {
    /// What the clients wrote, over all stores, and what is left of it.
    package struct Ledger: Codable, Sendable, Equatable {
        /// Writes that the store acknowledged.
        package var acknowledged: Int
        /// Writes that the store refused.
        package var refused: Int
        /// Writes that got no answer, so that it is not known whether they were stored.
        package var unknown: Int
        /// Acknowledged writes that were gone afterwards; null when they were not read back.
        @ExplicitNull package var lost: Int?
        /// How many of the lost writes were allowed to be lost, because the backups of a destroyed machine lag behind.
        package var conceded: Int
        /// The lost writes of each store, by their numbers in the case's ledger.
        ///
        /// Written as `1-3, 7`; nil if none was lost, and in older verdicts.
        package var lostWrites: [String: String]?
        /// For each store that lost writes, how many seconds before the fault the oldest of them was acknowledged.
        package var recoveryPointSeconds: [String: Double]
        /// For each store whose only copy was destroyed, how many seconds its backups may lag behind.
        package var concededSeconds: [String: Double]
        /// For each store, the second of the case at which its allowed loss ends; by default, the fault's confirmation.
        package var concededUntil: [String: Double]?

        /// Creates the counts; leave `lost` nil until the writes have been read back.
        package init(acknowledged: Int = 0, refused: Int = 0, unknown: Int = 0, lost: Int? = nil) {
            self.acknowledged = acknowledged
            self.refused = refused
            self.unknown = unknown
            self.lost = lost
            conceded = 0
            recoveryPointSeconds = [:]
            concededSeconds = [:]
        }

        /// Reads the counts; older verdicts lack those of conceded writes, which are then 0.
        package init(from decoder: any Decoder) throws {
            let container = try decoder.container(keyedBy: CodingKeys.self)
            acknowledged = try container.decode(Int.self, forKey: .acknowledged)
            refused = try container.decode(Int.self, forKey: .refused)
            unknown = try container.decode(Int.self, forKey: .unknown)
            lost = try container.decodeIfPresent(Int.self, forKey: .lost)
            conceded = try container.decodeIfPresent(Int.self, forKey: .conceded) ?? 0
            concededUntil = try container.decodeIfPresent([String: Double].self, forKey: .concededUntil)
            lostWrites = try container.decodeIfPresent([String: String].self, forKey: .lostWrites)
            recoveryPointSeconds =
                try container.decodeIfPresent([String: Double].self, forKey: .recoveryPointSeconds) ?? [:]
            concededSeconds =
                try container.decodeIfPresent([String: Double].self, forKey: .concededSeconds) ?? [:]
        }
    }
}
