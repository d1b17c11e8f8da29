import Basics
import Foundation
import Machines

/// The Dockerfiles that Buildah gets in place of the user's, so that it builds what Docker builds.
///
/// Buildah takes a step from its cache if the step's text is the same. It does not see all that the step reads. So the text
/// gets what is missing: the id of each image that the step mounts, and a digest of the variables that it may use.
struct BuildPlan {
    /// One run of Buildah.
    struct Recipe {
        let text: String
        /// The user's instruction for each step of each stage.
        let steps: [[Dockerfile.Instruction]]
    }

    /// The last builds the image, and each other one what a later one mounts.
    private(set) var recipes: [Recipe] = []
    private let dockerfile: Dockerfile
    /// The stages that are planned so far: each step's text, with the user's instruction.
    private var stages: [[(text: String, origin: Dockerfile.Instruction)]] = []
    /// All from which the variables have got their values so far.
    private var declarations: String

    /// What `builder.py` replaces by the id of a recipe's image.
    private static func placeholder(ofRecipe index: Int) -> String { "sandbox.invalid/recipe-\(index)-id" }

    init(of text: String, target: String?, arguments: [String: String]) {
        dockerfile = Dockerfile(text, arguments: arguments)
        let ofHeader = Dockerfile.Instruction.all(in: dockerfile.header.components(separatedBy: "\n"))
        declarations = (arguments.sorted(by: <).map { "\($0)=\($1)\0" } + ofHeader.map(\.command)).joined()
        let needed = dockerfile.stages(for: target)
        for (index, stage) in dockerfile.stages.enumerated() {
            let steps =
                needed.contains(index) ? steps(of: stage) : stage.instructions.map { ($0.written, $0) }
            stages.append(steps)
        }
        recipes.append(recipe(upTo: stages.count - 1))
    }

    private mutating func steps(of stage: Dockerfile.Stage) -> [(String, Dockerfile.Instruction)] {
        var steps: [(String, Dockerfile.Instruction)] = []
        var shown = ""
        for instruction in stage.instructions {
            if instruction.keyword == "ARG" { declarations += "\n\(instruction.command)" }
            // Buildah notes the values of the variables only for `RUN`, but it always notes their names.
            if !["FROM", "ARG", "RUN"].contains(instruction.keyword), instruction.written.contains("$"),
                shown != declarations
            {
                steps.append(("ARG sandbox_\(declarations.utf8.sha256.prefix(16))=1", instruction))
                shown = declarations
            }
            let flags = instruction.flags.compactMap { translated($0, of: instruction) }
            steps.append((instruction.written(withFlags: flags), instruction))
        }
        return steps
    }

    /// What Buildah gets for a flag; nil if it has no effect in a sandbox.
    private mutating func translated(_ flag: String, of instruction: Dockerfile.Instruction) -> String? {
        // Buildah knows only octal modes. Each file of the context has 644 or 755.
        if flag.contains(/^--chmod=(a|ugo)?\+x$/), !instruction.sources.isEmpty { return "--chmod=755" }
        guard let mount = Dockerfile.MountFlag(flag) else { return flag }
        // A sandbox has no secrets, and Buildah does not know each way to ask for one.
        if mount.isOfSecret, mount["required"] ?? "false" == "false" { return nil }
        guard let recipe = recipe(for: mount, of: instruction) else { return flag }
        if !recipes.contains(where: { $0.text == recipe.text }) { recipes.append(recipe) }
        let index = recipes.prefix { $0.text != recipe.text }.count
        return mount.written(from: Self.placeholder(ofRecipe: index))
    }

    /// What builds the files of a mount; nil unless they are of the context or of a stage.
    private func recipe(for mount: Dockerfile.MountFlag, of instruction: Dockerfile.Instruction) -> Recipe? {
        guard let path = mount.pathInContext else {
            return mount["from"].flatMap { dockerfile.stage(named: $0, before: stages.count) }.map(
                recipe(upTo:))
        }
        // `COPY` would read another meaning into such a path.
        let copied = path.contains(/[^\w.\/@+-]|\.\.|^-/) ? "" : path
        return Recipe(
            text: "FROM scratch\nCOPY ./\(copied) /\(copied)\n", steps: [[instruction, instruction]])
    }

    private func recipe(upTo last: Int) -> Recipe {
        let all = stages.prefix(last + 1)
        return Recipe(
            text: ([dockerfile.header] + all.joined().map(\.text)).joined(separator: "\n") + "\n",
            steps: all.map { $0.map(\.origin) })
    }
}
