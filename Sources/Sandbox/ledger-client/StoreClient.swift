/// What a client learns of one write.
enum Answer: Equatable {
    /// The store has confirmed the write.
    case acknowledged
    /// The store rejected the write, or no part of it reached the store; the text says which.
    case refused(String)
    /// Any other outcome: the write may or may not be stored.
    case unknown(String)
}

/// A record that was read back from a store.
struct Found {
    /// The record's name in the store.
    var name: String
    var content: String

    /// The write's number, such as 7 for `ledger-7`; 0 for a name that no client writes.
    func number(after prefix: String) -> Int {
        guard name.hasPrefix(prefix), let number = Int(name.dropFirst(prefix.count)), number > 0,
            name == prefix + String(number)
        else { return 0 }
        return number
    }
}

/// One store as its clients reach it; each client is used by one thread.
///
/// A client waits for each answer until its deadline. A write counts as refused only if it certainly did not happen,
/// because the checker blames the store for any refused write that is there. Every other write without an
/// acknowledgement is unknown.
protocol StoreClient: AnyObject {
    /// The prefix before the number in the names that this client reads back.
    var namePrefix: String { get }

    /// Sends the write once, and never again.
    ///
    /// - Parameter timeout: How many milliseconds the client waits for the answer.
    func write(_ number: Int, _ content: String, timeout: Int) -> Answer

    /// Everything that is there, including what no client wrote.
    func readAll(by deadline: Deadline) throws -> [Found]
}

/// Why a store cannot be used or read.
struct StoreError: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
}
