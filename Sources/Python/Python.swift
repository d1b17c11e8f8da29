/// The source code of the programs in this folder, such as `Python.Survey.start` for `survey/start.py`.
///
/// The plugin `EmbedPython` adds one type for each folder. Its `modules` has all files of that folder. A key is the file's
/// name without `.py`.
package enum Python {
    /// The command that runs a program which imports some others of `components`, each after those that it needs.
    package static func command(running program: String, importing modules: [String]) -> [String] {
        let loader = """
            import sys, types
            for module in \(modules):
                sys.modules[module] = types.ModuleType(module)
                exec(sys.argv.pop(1), vars(sys.modules[module]))
            exec(sys.argv.pop(1))
            """
        return ["python3", "-IS", "-c", loader] + modules.compactMap { Components.modules[$0] } + [program]
    }
}
