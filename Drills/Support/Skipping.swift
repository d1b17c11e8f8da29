import Synchronization
import Testing

/// Keeps a suite that has drilled nothing from being shown as passed.
///
/// Swift Testing skips a test without arguments, but lets its suite pass. It also lets a suite pass if all its cases
/// were cancelled.
final class Skipping: SuiteTrait, TestTrait, TestScoping {
    let isRecursive = true

    private let hasCases: @Sendable (_ suite: String) throws -> Bool
    private let hasRunACase = Atomic(false)
    /// A profile that cannot be read gives every suite the same error, which is reported once.
    private static let reported = Mutex<Set<String>>([])

    fileprivate init(hasCases: @escaping @Sendable (String) throws -> Bool) { self.hasCases = hasCases }

    func prepare(for test: Test) throws {
        let hasCases = try? hasCases(test.nameOfSuite)
        // A suite whose cases cannot be chosen must begin, so that it can report the error.
        if hasCases == nil, test.isSuite { return }
        if hasCases != true { try Test.cancel("it has no case among those that are chosen") }
    }

    func scopeProvider(for test: Test, testCase: Test.Case?) -> Skipping? { self }

    func provideScope(
        for test: Test, testCase: Test.Case?,
        performing function: @Sendable @concurrent () async throws -> Void
    ) async throws {
        if testCase != nil {
            defer { if !Task.isCancelled { hasRunACase.store(true, ordering: .relaxed) } }
            return try await function()
        }
        guard test.isSuite else { return try await function() }
        do {
            _ = try hasCases(test.nameOfSuite)
        } catch {
            let isNew = Self.reported.withLock { $0.insert("\(error)").inserted }
            if !isNew { try Test.cancel("the suite that has failed says why") }
            Issue.record("\(error)", sourceLocation: test.sourceLocation)
            return try await function()
        }
        try await function()
        if !hasRunACase.load(ordering: .relaxed) { try Test.cancel("none of its cases has run") }
    }
}

extension Trait where Self == Skipping {
    /// Skips a suite if this function returns nothing for the suite's name.
    static func skipped<Case>(without cases: @escaping @Sendable (String) throws -> [Case]) -> Self {
        Skipping { try !cases($0).isEmpty }
    }

    /// Skips a suite, and those in it, unless a condition is true.
    static func skipped(unless condition: @escaping @Sendable () throws -> Bool) -> Self {
        Skipping { _ in try condition() }
    }
}

extension Test {
    fileprivate var nameOfSuite: String { id.nameComponents.dropLast(isSuite ? 0 : 1).last ?? name }
}
