import Foundation

/// The Ed25519 private key that signs evidence: a file that only its owner can read.
package struct SigningKey: Sendable {
    /// The environment variable that names the file.
    package static let variable = "DRILL_KEY"

    /// The public key that verifies its signatures.
    package let publicKey: PublicKey
    private let key: Data

    /// By default a new key, from the system's source of randomness.
    init(_ key: Data = Data((0..<32).map { _ in .random(in: 0...255) })) {
        guard let other = Ed25519.publicKey(of: key) else { fatalError("OpenSSL has no Ed25519") }
        self.key = key
        publicKey = PublicKey(other)
    }

    /// Reads a key from its PEM file.
    ///
    /// - Throws: ``EvidenceError`` with code `badKey` if the file cannot be read, has another form, or gives any access
    ///   to others than its owner.
    package init(contentsOf path: String) throws {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else {
            throw EvidenceError(
                .badKey,
                "cannot read the signing key \(path): \(String(cString: strerror(errno))); "
                    + "make one with 'drillctl key new \(path)'")
        }
        let file = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        var status = stat()
        guard fstat(descriptor, &status) == 0, status.st_mode & 0o077 == 0 else {
            throw EvidenceError(
                .badKey,
                "the signing key \(path) is accessible to other users: run 'chmod 600 \(path)', and "
                    + "replace the key if somebody may have read it")
        }
        guard let data = try? file.readToEnd(),
            let key = KeyFile.privateKey.bytes(in: String(decoding: data, as: UTF8.self))
        else {
            throw EvidenceError(
                .badKey,
                "\(path) has no Ed25519 private key in PEM; make one with 'drillctl key new PATH'")
        }
        self.init(key)
    }

    /// The key in the file that `DRILL_KEY` names; nil if the variable is not set, and evidence is then left unsigned.
    package static func named(
        in environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws -> SigningKey? {
        let path = environment[variable] ?? ""
        return path.isEmpty ? nil : try SigningKey(contentsOf: path)
    }

    /// Makes a new key pair: the private key at `path`, for its owner only, and the public key beside it, with `.pub`
    /// appended.
    ///
    /// Existing files are never overwritten. Missing folders are created, accessible to their owner only.
    package static func create(at path: String) throws -> PublicKey {
        let file = URL(filePath: path)
        let publicFile = URL(filePath: path + ".pub")
        try FileManager.default.createDirectory(
            at: file.deletingLastPathComponent(), withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
        let made = SigningKey()
        try write(KeyFile.privateKey.text(of: made.key), to: file, mode: 0o600)
        do {
            try write(made.publicKey.pem, to: publicFile, mode: 0o644)
        } catch {
            unlink(file.path)
            throw error
        }
        return made.publicKey
    }

    /// The signature of some bytes.
    func signature(of bytes: Data) throws -> Data {
        if let signature = Ed25519.signature(of: bytes, by: key) { return signature }
        throw EvidenceError(.badKey, "OpenSSL could not sign with the key \(publicKey)")
    }

    private static func write(_ text: String, to file: URL, mode: mode_t) throws {
        let descriptor = open(file.path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode)
        guard descriptor >= 0 else {
            let advice = errno == EEXIST ? "; a key is never overwritten, so choose another path" : ""
            throw EvidenceError(
                .badKey, "cannot make the key \(file.path): \(String(cString: strerror(errno)))\(advice)")
        }
        let handle = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        do {
            try handle.write(contentsOf: Data(text.utf8))
            try handle.synchronize()
        } catch {
            unlink(file.path)
            throw EvidenceError(.badKey, "cannot write the key \(file.path): \(error.localizedDescription)")
        }
    }
}
