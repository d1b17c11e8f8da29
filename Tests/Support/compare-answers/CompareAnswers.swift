import Foundation
import Questions

/// Reads two replies of `Sources/Python/questions`, and prints the weight and the sentence of each way that differs.
@main struct CompareAnswers: Decodable {
    let before: QuestionRequest.Reply, after: QuestionRequest.Reply

    static func main() throws {
        let replies = try JSONDecoder().decode(
            Self.self, from: FileHandle.standardInput.readToEnd() ?? Data())
        var (base, now) = (Answers(), Answers())
        base.add(replies.before)
        now.add(replies.after)
        for found in AnswerComparison(of: now, with: BaseAnswers(base)).differences
        where found.answer.kind == .route {
            print(found.weight, found.answer.name, found.detail)
        }
    }
}
