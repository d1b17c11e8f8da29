import Boundary
package import DrillManifest
import Foundation
import Machines

/// Carries what plays leave in the operator's home, such as a kubeconfig, from provisioning into every sandbox.
///
/// It travels in the secret store, and so is redacted from evidence. All copying is done inside the sandbox, where no
/// link leads to the host's files.
package enum OperatorHome {
    /// Where the user's repository is mounted read-only; `~/lab` is a copy of it that plays may write to.
    static let pristine = "/profile"
    /// The marker file that is written once the home is filled; every newer file was left by the plays.
    private static let mark = ".filled"

    /// Fills the home, unless that has been done in this sandbox.
    ///
    /// Each clone gets a link beside `~/lab`, since a runbook names it as on its author's computer: `../NAME`.
    package static func fill(in testbed: Testbed) async throws {
        guard !FileManager.default.fileExists(atPath: "\(testbed.root.home)/\(mark)") else { return }
        let script = """
            [ ! -d \(pristine) ] || cp -a \(pristine)/. ~/lab
            [ ! -d /safe/home ] || cp -a /safe/home/. ~
            cd ~
            for clone in lab/\(SeededClone.place(of: "*")); do
                [ ! -d "$clone" ] || [ -e "${clone##*/}" ] || ln -s "$clone" .
            done
            : >~/\(mark)
            """
        try await testbed.output(of: ["sh", "-ec", script], timeout: .seconds(120))
    }

    /// Updates some files of `~/lab` from the user's working tree, and removes those that were deleted there.
    package static func update(
        _ files: [String], of manifest: ProfileManifest, texts: [String: String] = [:], in testbed: Testbed
    ) async throws {
        // The sandbox does not see this part of its own folder, so nobody inside can leave a link there.
        let copy = "\(testbed.sandbox.folder)/edited"
        defer { try? FileManager.default.removeItem(atPath: copy) }
        try WorkingTree(of: manifest.files.folder).keeping(files).copy(
            to: copy, replacing: manifest.addressesInFiles, texts: texts)
        let script = #"cd ~/lab; xargs -0 -r rm -rf --; cp -a /edited/. ."#
        try await testbed.with { $0.mounts.append(Mount(source: copy, target: "/edited")) }
            .output(of: ["sh", "-ec", script], input: files.joined(separator: "\0"), timeout: .seconds(120))
    }

    /// Saves the files that were written after the home was filled in the secret store, except caches and logs.
    package static func keep(in testbed: Testbed) async throws {
        try await testbed.output(of: keeping(in: "/safe/home"), timeout: .seconds(120))
    }

    /// The command that copies those files to a folder.
    ///
    /// A read-only `~/lab` is skipped: it is the profile's own folder, so its new files were saved on the host.
    static func keeping(in folder: String) -> [String] {
        let script = """
            cd ~; mkdir -p "$0"
            [ -w lab ] || set -- -o -path ./lab
            find . -xdev \\( -name '.ansible*' -o -name .cache -o -name cache -o -name __pycache__ "$@" \\) -prune \\
                -o -type f -cnewer \(mark) -exec cp --parents --target-directory="$0" {} +
            """
        return ["sh", "-ec", script, folder]
    }
}
