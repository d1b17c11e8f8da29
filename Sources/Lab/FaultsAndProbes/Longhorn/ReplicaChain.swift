import EmbeddedPython

/// Commands for the chain of images in a replica's folder; `chain.py` says what each prints.
enum ReplicaChain {
    /// What is printed in place of the digest of a snapshot that lacks an image.
    static let missing = "-"

    static func digest(_ snapshots: [String], in folder: String) -> [String] {
        python + ["digest", folder] + snapshots
    }

    static func corrupt(oneOf snapshots: [String], in folder: String) -> [String] {
        python + ["corrupt", folder] + snapshots
    }

    static func find(_ blocks: [String], in folder: String) -> [String] {
        python + ["find", folder] + blocks
    }

    private static let python = [
        "python3", "-I", "-c", Python.Components.chain,
    ]
}
