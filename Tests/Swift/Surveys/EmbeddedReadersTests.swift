import Foundation
import Surveys
import Testing

struct EmbeddedReadersTests {
    @Test func eachFileIsEmbeddedByteForByte() throws {
        let folder = URL(filePath: #filePath).deletingLastPathComponent()
            .appending(path: "../../../Sources/Python/survey").standardized
        let names = try FileManager.default.contentsOfDirectory(atPath: folder.path)
            .filter { $0 != "__pycache__" }
        #expect(names.count == SurveyRequest.modules.keys.count { $0 != "cluster_api" })
        for name in names {
            let embedded = try #require(SurveyRequest.modules[name.replacing(".py", with: "")], "\(name)")
            #expect(try Data(embedded.utf8) == Data(contentsOf: folder.appending(path: name)), "\(name)")
        }
    }
}
