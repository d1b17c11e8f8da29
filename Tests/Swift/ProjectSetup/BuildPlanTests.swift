import Basics
import Foundation
import Testing

@testable import Provisioning

/// What Buildah gets for a Dockerfile, and what its failure says.
///
/// Tests/Labs/test_builds.py runs the real program.
struct BuildPlanTests {
    private func plan(_ text: String, target: String? = nil, arguments: [String: String] = [:]) -> BuildPlan {
        BuildPlan(of: text, target: target, arguments: arguments)
    }

    private func failure(_ dockerfile: String, output: String) -> BuildFailure {
        BuildFailure(
            of: "shop", file: "Dockerfile", output: BuildOutput(output, of: plan(dockerfile)), log: "",
            missed: [], gitIgnores: { _ in false })
    }

    @Test(arguments: 0..<40)
    func `each instruction is found at its line, and reaches Buildah as it is written`(seed: Int) {
        let forms = [
            "RUN make \\\n# a comment\n\n  install", "run <<-'END' cat\nFROM a\n# text\n\tEND",
            "ENV A=\"it's <<B\"",
            "COPY [\"a b\", \"/c\"]", "RUN echo $((1<<2)) \\  \n  done",
            "RUN --mount=type=cache,target=/c make",
            "COPY <<A <<B /\n1\nA\n2\nB", "FROM base",
        ]
        // The digest of a seed is a list of random numbers.
        let dice = "\(seed)".utf8.sha256.prefix(12).compactMap(\.hexDigitValue)
        var text = "FROM a AS base\n"
        var expected = [(line: 1, written: "FROM a AS base")]
        for number in dice {
            if number >= forms.count { text += "\n  # RUN nothing \\\n" }
            expected.append((text.count { $0 == "\n" } + 1, forms[number % forms.count]))
            text += forms[number % forms.count] + "\n"
        }
        let found = Dockerfile(text).stages.flatMap(\.instructions)
        #expect(found.map(\.line) == expected.map(\.line) && found.map(\.written) == expected.map(\.written))
        #expect(plan(text).recipes.map(\.text) == ["\n" + expected.map { $0.written + "\n" }.joined()])
    }

    @Test func `only what the target mounts is built before it`() {
        let text = """
            FROM a AS wheels
            RUN --mount=source=./needs.txt,target=/n make
            FROM a AS app
            RUN --mount=type=cache,target=/c \\
                --mount=from=Wheels,target=/w install
            FROM a AS tests
            RUN --mount=target=. check
            """
        let recipes = plan(text, target: "app").recipes.map(\.text)
        #expect(recipes.count == 3 && recipes[0] == "FROM scratch\nCOPY ./needs.txt /needs.txt\n")
        #expect(recipes[1].hasSuffix("recipe-0-id,source=./needs.txt,target=/n\" make\n"))
        #expect(
            recipes[2].contains(
                "target=/c --mount=\"type=bind,from=sandbox.invalid/recipe-1-id,target=/w\" install"))
    }

    @Test func `a variable changes the steps from its first use on`() {
        func lines(_ value: String) -> [Substring] {
            let text = "FROM a\nRUN slow\nARG V\nWORKDIR /$V\n"
            return plan(text, arguments: ["V": value]).recipes[0].text.split(separator: "\n")
        }
        #expect(zip(lines("1"), lines("2")).map { $0 == $1 } == [true, true, true, false, true])
    }

    @Test(arguments: [
        ([""], "", true), ([".git/HEAD"], "*.md", true), (["app"], "", false), ([""], "**/.git", false),
        ([""], ".git/", false), ([""], ".*\n!.git", true), ([""], "*\n!.gitignore", false),
    ])
    func `a repository is made only for a build that sees it`(
        sources: [String], ignored: String, isSeen: Bool
    ) {
        #expect(StandInRepository.isSeen(by: sources, ignored: ignored) == isSeen)
    }

    @Test(arguments: [
        ("[1/2] STEP 2/2: RUN make", 3), ("[2/2] STEP 2/3: RUN make", 7),
        ("[2/2] STEP 3/3: RUN make     install", 8),
        ("[2/2] STEP 1/3: FROM debian:12", 6), ("[2/2] STEP 2/5: RUN of the base", 6),
    ])
    func `a failed step is found in its stage`(step: String, line: Int) {
        let dockerfile =
            "ARG V=12\nFROM gcc AS build\nRUN make\n\n# RUN make\nFROM debian:$V\nrun make\nRUN make \\\n    install\n"
        let output =
            "\(step)\nno rule\nsubprocess exited with status 2\nError: building at STEP \"RUN make\": exit status 2\n"
        let facts = failure(dockerfile, output: output).explanation.facts
        #expect(
            facts[1].hasPrefix("Dockerfile:\(line): ") && facts.suffix(2) == ["no rule", "exit status 2"])
    }

    @Test(arguments: [
        ("main.c:429: error: expected `;`\nError: exit status 1", false),
        ("Error: reading manifest 9 in docker.io/library/a: manifest unknown", false),
        ("npm error code E429\nError: exit status 1", true),
        (
            "Error: reading manifest 9 in docker.io/library/a: toomanyrequests: You have reached your limit",
            true
        ),
        ("Error: reading manifest 9: received unexpected HTTP status: 503 Service Unavailable", true),
        ("Error: building at STEP \"RUN a\": RUN only supports the --mount and --network flag", true),
        ("Killed\nError: exit status 137", true),
    ])
    func `the source is blamed only for what any builder refuses`(said: String, mayBeRight: Bool) {
        #expect(
            failure("FROM a\nRUN a\n", output: "STEP 2/2: RUN a\n\(said)\n").sourceMayBeRight == mayBeRight)
    }
}
