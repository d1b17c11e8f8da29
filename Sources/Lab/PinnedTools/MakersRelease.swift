import Boundary
import DrillManifest
import Foundation
import Machines

/// Downloads one program from its makers, and checks it before it is unpacked.
struct MakersRelease {
    let download: ProfileManifest.Tool.Release.Download
    /// An empty folder for this download.
    let scratch: String

    private var name: String { URL(filePath: download.url).lastPathComponent }

    /// Puts the program below a prefix, and returns the download's SHA-256.
    ///
    /// - Parameter pinned: The SHA-256 in the lock file; without one, the makers' published checksum counts.
    func install(in prefix: String, pinned: String?) async throws -> String {
        let file = try await fetch(download.url, as: name)
        let digest = try FileDigest.sha256(of: file)
        let expected = if let pinned { pinned } else { try await published() }
        // Some makers publish only an MD5. That shows a damaged download, and the lock file then pins the SHA-256.
        guard try await expected == (expected.count == 32 ? md5(of: file) : digest) else {
            throw DrillError(
                "\(download.url) does not match the SHA-256 in \(pinned == nil ? download.checksum : ToolLock.fileName)",
                lastSeen: digest, next: "do not use it; try again, and find out why if it differs again")
        }
        let target = URL(filePath: "\(prefix)/\(download.file)")
        try HostFiles.makePrivateFolder(target.deletingLastPathComponent().path)
        try FileManager.default.moveItem(
            atPath: await program(named: target.lastPathComponent, in: file), toPath: target.path)
        try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: target.path)
        return digest
    }

    /// Throws unless its makers offer the program and its checksum.
    func find() async throws {
        // Not each server answers HEAD.
        _ = try await fetch(download.url, as: name, options: ["--range", "0-0"])
        _ = try await published()
    }

    private func md5(of file: String) async throws -> String {
        String(try await HostCommand.run(["md5sum", file], deadline: .seconds(300)).text.prefix(32))
    }

    private func fetch(_ url: String, as name: String, options: [String] = []) async throws -> String {
        try await Installer.run(
            [
                "curl", "--fail", "--silent", "--show-error", "--location", "--proto-redir", "=https",
                "--retry", "3", "--output", "\(scratch)/\(name)",
            ] + options + [url],
            next: "check that \(url) exists, and that this host reaches it")
        return "\(scratch)/\(name)"
    }

    /// The published checksum; its file has a digest alone, or lines as `sha256sum` prints them.
    private func published() async throws -> String {
        let text = HostFiles.text(try await fetch(download.checksum, as: ".checksum")) ?? ""
        let lines = text.split(whereSeparator: \.isNewline).compactMap {
            $0.wholeMatch(of: /([0-9a-f]{64}|[0-9a-f]{32})(?:\s+\*?(\S+))?\s*/)
        }
        guard
            let line = lines.first(where: {
                $0.2.map { $0.split(separator: "/").last == name[...] } ?? (lines.count == 1)
            })
        else {
            throw DrillError("\(download.checksum) has no SHA-256 of \(name)")
        }
        return String(line.1)
    }

    /// The path of the program: the download itself or, in an archive, the file whose name starts with the program's.
    private func program(named program: String, in file: String) async throws -> String {
        let folder = "\(scratch)/.unpacked"
        let unpack: [String]
        if name.hasSuffix(".zip") {
            unpack = ["python3", "-m", "zipfile", "--extract", file, folder]
        } else if name.hasSuffix(".tgz") || name.hasSuffix(".tar.gz") {
            unpack = ["tar", "--extract", "--no-same-owner", "--file", file, "--directory", folder]
        } else {
            return file
        }
        try HostFiles.makePrivateFolder(folder)
        try await Installer.run(
            unpack, next: "check that \(download.url) is an archive of the type that its name shows")
        let members = try FileManager.default.subpathsOfDirectory(atPath: folder).sorted().filter {
            (try? FileManager.default.attributesOfItem(atPath: "\(folder)/\($0)")[.type])
                as? FileAttributeType == .typeRegular
        }
        guard let member = members.first(where: { URL(filePath: $0).lastPathComponent.hasPrefix(program) })
        else {
            throw DrillError(
                "\(download.url) does not contain \(program)",
                lastSeen: members.prefix(10).joined(separator: ", "))
        }
        return "\(folder)/\(member)"
    }
}
