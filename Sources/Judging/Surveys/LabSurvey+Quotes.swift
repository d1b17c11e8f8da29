import Basics

extension LabSurvey {
    /// Marks what a reader has copied from a program's error or log; all else in a survey is names and counts.
    mutating func markQuotes() {
        for index in unread.indices where unread[index].isTimeout != true {
            unread[index].reason = unread[index].reason.asQuote
        }
        let unreadable = "it could not be read: "
        for index in items.indices {
            if let doubt = items[index].doubt, doubt.hasPrefix(unreadable) {
                items[index].doubt = doubt.asQuote(after: unreadable)
            }
            items[index].refusals = items[index].refusals?.mapValues(\.asQuote)
        }
    }
}
