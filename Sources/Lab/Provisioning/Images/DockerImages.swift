import Boundary
package import DrillManifest
import EmbeddedPython
import Foundation
import Machines

/// Gives the user's images to Docker on the machines, in a lab that his own playbooks build.
package struct DockerImages: Sendable {
    private struct Wanted: Encodable {
        let image: OwnImage
        let names: [String]
    }

    private let images: [OwnImage]
    private let files: ProfileFiles

    private static let folder = "/var/cache/drill-images"
    private static let program = ["python3", "-IS", "-c", Python.Components.docker_images]

    package init(_ images: [OwnImage], namedIn files: ProfileFiles) {
        self.images = images
        self.files = files
    }

    /// Copies the archives to some machines, where Docker loads them now or whenever it starts.
    package func deliver(to machines: some Collection<String>, in testbed: Testbed) async throws {
        let wanted = images.map { Wanted(image: $0, names: names(of: $0)) }
        let list = try String(decoding: JSONEncoder().encode(wanted), as: UTF8.self)
        let copy = #"ssh "$0" "sudo install -D -m 600 /dev/stdin \#(Self.folder)/${1##*/}" <"$1""#
        for machine in machines {
            for mount in Set(images.map(\.mount)) {
                try await testbed.with { $0.mounts.append(mount) }
                    .output(of: ["sh", "-ec", copy, machine, mount.target], timeout: .seconds(600))
            }
            try await testbed.output(
                of: Self.program + ["install", Python.Components.docker_images], on: machine, input: list,
                timeout: .seconds(600))
        }
    }

    /// Gives each Compose service whose image was replaced a new container, as `docker compose up` does.
    package func replaceContainers(in testbed: Testbed) async throws {
        for machine in testbed.sandbox.machines.keys.sorted() {
            try await testbed.output(of: Self.program + ["replace"], on: machine, timeout: .seconds(600))
        }
    }

    /// What the last delivery has replaced.
    package static func replacements(in testbed: Testbed) async throws -> [ReplacedImage] {
        var all: [ReplacedImage] = []
        for machine in testbed.sandbox.machines.keys.sorted() {
            let printed = try await testbed.output(
                of: program + ["report"], on: machine, timeout: .seconds(60))
            for var image in try JSONDecoder().decode([ReplacedImage].self, from: Data(printed.utf8)) {
                if let index = all.firstIndex(where: { $0.name == image.name }) {
                    image.users += all.remove(at: index).users
                }
                all.append(image)
            }
        }
        return all
    }

    /// Docker cannot be asked which tags it will need.
    ///
    /// So these are `latest`, and all that a file of the lab spells out.
    private func names(of image: OwnImage) -> [String] {
        guard image.name.tag == nil else { return ["\(image.name)"] }
        let short = image.name.repository.split(separator: "/").last.map { "\($0):" } ?? ""
        let texts = (files.ownPaths + files.pathsOfClones).filter {
            $0.hasSuffix(".yml") || $0.contains(/\.(yaml|j2|sh|env)$/)
        }
        .compactMap { HostFiles.text(files.hostPath(of: $0)) }.filter { $0.contains(short) }
        let written = texts.flatMap { $0.matches(of: /[\w.:\/-]+:\w[\w.-]*/) }.map { ImageName(String($0.0)) }
        return Set(written.filter(image.name.covers).map(\.description) + ["\(image.name):latest"]).sorted()
    }
}
