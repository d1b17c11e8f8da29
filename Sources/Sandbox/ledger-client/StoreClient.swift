/// What a client learns of one write.
enum Answer: Equatable {
    /// The store keeps it.
    case acknowledged
    /// The store said no, or nothing of the write ever reached it; the words say which.
    case refused(String)
    /// Anything else: it may be there or not.
    case unknown(String)
}

/// Something that was found in a store.
struct Found {
    /// What the store calls it.
    var name: String
    /// What it holds.
    var content: String

    /// The write's number, or 0 for a name that no client gives.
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
