import ArgumentParser
import Evidence
import Foundation

/// Prints the head of a trail, which is to be kept elsewhere.
struct HeadCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "head", abstract: "Print how far the trail of evidence has come, to keep it elsewhere.",
        discussion: """
            Prints one line of JSON: the trail's name, the count of its entries, the hash of the last one, \
            and a signature if you have a key. Keep it where nobody who can change the evidence \
            can write: `drillctl verify --head` then finds every later change.

            Exits 2 when there is no trail, or one whose order, hashes or signatures do not hold.

            Example, which verifies against the old one before the new one takes its place:
              $ drillctl verify --head ~/head.json &&
                  drillctl head >~/head.new && mv ~/head.new ~/head.json
            """)

    @Argument(help: "The evidence folder, if not that of `drillctl verdicts`.") var path: String?

    func run() throws {
        let root = path.map { URL(filePath: $0) } ?? Verdicts.store.root
        print(try ChainHead(of: root, signedBy: SigningKey.standard()).json())
    }
}
