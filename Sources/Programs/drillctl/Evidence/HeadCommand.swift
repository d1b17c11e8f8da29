import ArgumentParser
import Evidence
import Foundation

/// Prints the latest hash of the evidence chain, for the user to store elsewhere.
struct HeadCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "head", abstract: "Print the evidence chain's latest hash, to store elsewhere.",
        discussion: """
            Prints one line of JSON: the chain's name, its number of entries, the hash of the last entry, \
            and a signature if you have a key. Store it where people who can change the evidence cannot \
            write. `drillctl verify --head` then detects any later change to these entries.

            Exits 2 when there is no chain, or when its order, hashes or signatures are invalid.

            Example that verifies against the old head before replacing it:
              $ drillctl verify --head ~/head.json &&
                  drillctl head >~/head.new && mv ~/head.new ~/head.json
            """)

    @Argument(help: "The evidence folder. By default the same as for `drillctl verdicts`.") var path: String?

    func run() throws {
        let root = path.map { URL(filePath: $0) } ?? Verdicts.store.root
        print(try ChainHead(of: root, signedBy: SigningKey.standard()).json())
    }
}
