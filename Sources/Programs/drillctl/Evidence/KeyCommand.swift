import ArgumentParser
import Evidence

/// Commands about the keys that sign evidence.
struct KeyCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "key", abstract: "Make a key that signs evidence.", subcommands: [New.self])

    struct New: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Make a key pair that signs evidence.",
            discussion: """
                Writes an Ed25519 key in PEM: the private key to PATH, readable only by you, and the public \
                key to PATH.pub. It never overwrites a file. Drills sign with the key in \
                ~/.config/recovery-drills/key, or with the one that DRILL_KEY names. CI needs only the \
                public key. Prints the public key in hexadecimal.

                Example:
                  $ drillctl key new
                """)

        @Argument(help: "Where to write the private key. By default where drills look for it.") var path:
            String?

        func run() throws { print(try SigningKey.create(at: path ?? SigningKey.standardPath())) }
    }
}
