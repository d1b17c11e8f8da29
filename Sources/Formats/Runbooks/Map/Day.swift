package import Foundation

/// A day of the calendar in UTC, written as in ISO 8601: `2027-01-31`.

package struct Day: Sendable, Hashable, Comparable, Decodable, CustomStringConvertible {
    /// The ISO text, which sorts in calendar order.
    package let description: String

    private static let style = Date.ISO8601FormatStyle().year().month().day()

    /// Reads `2027-01-31`; nil for any other form, and for a day that does not exist.
    package init?(_ text: String) {
        guard let date = try? Self.style.parse(text), Self.style.format(date) == text else { return nil }
        description = text
    }

    /// The day of a moment.
    package init(_ moment: Date) {
        description = Self.style.format(moment)
    }

    /// Reads the ISO text; throws `DecodingError` for any other text.
    package init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        let text = try container.decode(String.self)
        guard let day = Day(text) else {
            throw DecodingError.dataCorruptedError(
                in: container, debugDescription: "'\(text)' is not a date such as 2027-01-31")
        }
        self = day
    }

    /// Whether the left day is the earlier one.
    package static func < (left: Day, right: Day) -> Bool { left.description < right.description }
}
