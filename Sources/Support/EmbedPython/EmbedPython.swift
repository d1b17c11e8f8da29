import Foundation
import PackagePlugin

/// Turns the files in `Sources/Python` into Swift strings, so that `drillctl` needs no folder of resources beside it.
///
/// SwiftPM's own `embedInCode` writes each file as an array with one number for each byte. For this much text, the
/// compiler then needs minutes, and a string costs it almost nothing.
@main
struct EmbedPython: BuildToolPlugin {
    func createBuildCommands(context: PluginContext, target: any Target) -> [Command] {
        let script = context.package.directoryURL.appending(path: "Sources/Support/EmbedPython/embed.sh")
        let output = context.pluginWorkDirectoryURL.appending(path: "Embedded.swift")
        // SwiftPM warns of each file that no command reads, so this includes what Python leaves in `__pycache__`.
        let files = target.sourceModule?.sourceFiles.filter { $0.type == .unknown }.map(\.url) ?? []
        return [
            .buildCommand(
                displayName: "Embedding Python", executable: URL(filePath: "/bin/bash"),
                arguments: [script.path, target.directoryURL.path, output.path],
                inputFiles: [script] + files, outputFiles: [output])
        ]
    }
}
