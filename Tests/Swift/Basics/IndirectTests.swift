import Basics
import Foundation
import Testing

@Suite struct IndirectTests {
    private struct Holder: Codable, Equatable {
        @Indirect var numbers: [Int]
        @Indirect var name: String?
    }

    @Test func `a copy does not change with its original`() {
        var original = Holder(numbers: [1])
        let copy = original
        original.numbers.append(2)
        #expect(copy.numbers == [1] && original.numbers == [1, 2])
    }

    @Test(arguments: [#"{"numbers":[1]}"#, #"{"name":"a","numbers":[]}"#])
    func `its JSON is that of a plain property`(json: String) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        #expect(
            try encoder.encode(JSONDecoder().decode(Holder.self, from: Data(json.utf8))) == Data(json.utf8))
    }
}
