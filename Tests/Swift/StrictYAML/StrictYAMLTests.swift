import Foundation
import StrictYAML
import Testing

struct StrictYAMLTests {
    private func value(_ text: String) throws -> YAMLNode {
        try YAMLNode(parsing: "first: 1\nkey: \(text)\n", file: "a.yml").mapping(keys: ["first", "key"])
            .require("key")
    }

    private func message(_ body: () throws -> Any) -> String? {
        #expect(throws: YAMLError.self) { try body() }?.description
    }

    @Test func anUnknownKeyNamesItsLineAndTheNearestKey() {
        let node = { try YAMLNode(parsing: "a: 1\nmachins: 2\n", file: "a.yml") }
        #expect(
            message { try node().mapping(keys: ["a", "machines"]) }
                == "a.yml:2: unknown key `machins`; did you mean `machines`?")
        #expect(
            message { try node().mapping(keys: ["a", "tools"]) }
                == "a.yml:2: unknown key `machins`; expected one of: a, tools")
    }

    @Test func aWrongTypeSaysWhatWasExpected() {
        #expect(message { try value("[1]").string() } == "a.yml:2: key: expected text, found a list")
        #expect(
            message { try value("'3'").int() }
                == "a.yml:2: key: expected a whole number, found the quoted text `3`")
        #expect(message { try value("0").int(in: 1...8) } == "a.yml:2: key: expected 1 to 8, found `0`")
        #expect(
            message { try value("30").duration() }
                == "a.yml:2: key: expected a duration such as 200ms, 30s or 2m, found `30`")
        #expect(message { try value("") } == "a.yml:1: the key `key` is missing")
    }

    @Test func valuesAreReadAsWritten() throws {
        #expect(try value("1.10").string() == "1.10")
        #expect(try value("1.5s").duration() == .milliseconds(1500))
        #expect(try value("2GiB").mebibytes() == 2048)
        #expect(try value("no").bool() == false)
        #expect(try value("one").oneOrMany().count == 1)
    }

    @Test func aliasesAndMergeKeysAreResolved() throws {
        let text = "\u{FEFF}base: &base {a: x, b: y}\r\nmine: {<<: *base, b: z}\r\n"
        let mine = try YAMLNode(parsing: text, file: "a.yml").mapping(keys: ["base", "mine"]).require("mine")
        #expect(try mine.stringsByKey() == ["a": "x", "b": "z"])
    }

    @Test(arguments: [
        (
            "secrets:\n  login:\n    user:\u{A0}anna\n    password: a\n",
            "a.yml:3: this line has a no-break space"
        ),
        ("# a\u{A0}b\nlogin:\n\u{A0}\u{A0}user: anna\n", "a.yml:3: this line has a no-break space"),
        ("user:\u{A0}anna\n", "a.yml:1: this line has a no-break space"),
        ("user:\u{2009}anna\nb: 1\n", "a.yml:1: this line has a thin space (U+2009)"),
        ("a: 1\nrun: reset\u{AD}failed\n", "a.yml:2: this text has a soft hyphen (U+00AD)"),
        ("a: 1\nru\u{2060}n: 'x'\n", "a.yml:2: this text has a word joiner"),
        (
            "a: 1\nrun: ! systemctl is-active cron\n",
            "a.yml:2: YAML takes the `!` before this value for a tag"
        ),
        ("run: !systemctl is-active cron\n", "a.yml:1: YAML takes the `!`"),
        ("run: ! [ -f x ]\n", "a.yml:1: YAML takes the `!`"),
        ("a: [!!str 1]\n", "a.yml:1: YAML takes the `!`"),
        ("a: !x {b: 1}\n", "a.yml:1: YAML takes the `!`"), ("a: !x\n", "a.yml:1: YAML takes the `!`"),
        (
            "a: 1\n<<<<<<< HEAD\nb: 1\n=======\nb: 2\n>>>>>>> other\n",
            "a.yml:2: this line is a marker of a merge"
        ),
        ("a: 1\nlogin:\n\tuser: anna\n", "a.yml:3: a tab indents this line"),
        ("```yaml\na: 1\n```\n", "a.yml:1: this line is a fence of Markdown"),
        ("a: 1\nb: \u{1B}\n", "a.yml:2: this line has a control character (U+001B)"),
    ])
    func whatAnEditorHidesIsNamed(text: String, start: String) {
        #expect(message { try YAMLNode(parsing: text, file: "a.yml") }?.hasPrefix(start) == true)
    }

    @Test func whatOnlyLooksLikeThoseIsKept() throws {
        #expect(try value("'! true'").string() == "! true")
        #expect(try value("test ! -e x  # a soft\u{AD}hyphen").string() == "test ! -e x")
        #expect(try value("|\n  ! true\n  <<<<<<< x").string() == "! true\n<<<<<<< x\n")
        #expect(try value("echo ⚠️ 👩‍💻 1️⃣").string() == "echo ⚠️ 👩‍💻 1️⃣")
        #expect(try YAMLNode(parsing: "a: !vault x\n", file: "a.yml", isForeign: true).isMapping)
        #expect(TextFile(bytes: Data("a: !vault x\n".utf8), name: "a.yml").yamlMistake == nil)
    }

    @Test func aConflictIsFoundInAnyText() throws {
        func text(_ text: String) throws -> String {
            try TextFile(bytes: Data(text.utf8), name: "R.md").text()
        }
        #expect(
            message { try text("a\r\n<<<<<<< HEAD\r\nb\r\n") }?.hasPrefix("R.md:2: this line is a marker")
                == true)
        #expect(message { try text("a\nb\n>>>>>>> feature\n") }?.hasPrefix("R.md:3: ") == true)
        #expect(try text("Title\n=======\n\n    <<<<<<< HEAD\n").hasPrefix("Title"))
    }

    @Test func aNoBreakSpaceInAValueIsKept() throws {
        #expect(try value("un\u{A0}mot").string() == "un\u{A0}mot")
        #expect(
            message { try value("3\u{A0}").int() }?.hasSuffix("(it has a no-break space (U+00A0))") == true)
    }

    @Test(
        arguments: [
            (.utf16, "a.yml:1: this file is UTF-16"), (.utf16LittleEndian, "a.yml:1: this file is UTF-16"),
            (.isoLatin1, "a.yml:2: this is not UTF-8 text"),
        ] as [(String.Encoding, String)])
    func anotherEncodingIsNamed(encoding: String.Encoding, start: String) throws {
        let file = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try #require("a: 1\nb: é\n".data(using: encoding)).write(to: file)
        defer { try? FileManager.default.removeItem(at: file) }
        #expect(message { try YAMLNode(contentsOf: file.path, name: "a.yml") }?.hasPrefix(start) == true)
        #expect(try TextFile(file.path).apparentText.hasPrefix("a: 1\nb: "))
    }

    @Test(arguments: ["a: 1\nb: [1\n", "a: 1\na: 2\n", "a:\n\t- 1\n", "a: *nowhere\n"])
    func brokenSyntaxHasALine(text: String) {
        let error = #expect(throws: YAMLError.self) { try YAMLNode(parsing: text, file: "a.yml") }
        #expect(error?.line != nil)
    }
}
