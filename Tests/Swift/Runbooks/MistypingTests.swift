import Testing

@testable import Runbooks

/// Characters that a word processor or a web page has left in commands.
@Suite struct MistypingTests {
    @Test(arguments: [
        ("ssh pi1 “sudo systemctl start cron”", "curly quote `“` (U+201C)"),
        ("ssh pi1 grep ‘a b’ notes", "curly quote `‘` (U+2018)"),
        ("ssh pi1 \"uptime”", "curly quote `”` (U+201D)"),
        ("echo “secret” >key", "curly quote `“`"),
        ("echo “secret” | base64", "curly quote `“`"),
        ("ssh pi1 sudo systemctl enable –now cron", "dash `–` (U+2013)"),
        ("ssh pi1 'sudo systemctl enable —now cron'", "dash `—` (U+2014)"),
        ("kubectl exec vault-0 – ls", "dash `–`"),
        ("ls -–all", "dash `–`"),
        ("[[ −f key ]]", "dash `−` (U+2212)"),
        ("ssh pi1 journalctl \\ \n  --lines 20", "a space follows the backslash"),
        ("ssh pi1 journalctl \\  # the log\n--lines 20", "a space follows the backslash"),
        ("ssh pi1 \"journalctl \\\t\n  --lines 20\"", "a space follows the backslash"),
    ])
    func eachIsNamedAtItsLine(command: String, words: String) throws {
        var wild = try Wild(sh: "true\n" + command)
        wild.profile.operatorPrograms = .operatorSide(tools: ["kubectl"])
        let findings = try wild.checked().flatMap(\.findings).filter { !$0.isNote }
        #expect(findings.map(\.line) == [5], "\(findings)")
        #expect(findings.first?.message.contains(words) == true)
    }

    @Test(arguments: [
        "logger \"the “old” disk – gone\"", "logger 'it’s —done'", "true # use “this” –now \\ \ntrue",
        "cat >notes <<END\n“a” –b \\ \n  c\nEND", "ls Anna’s 2019–2020", "echo Done – next step",
        "ssh pi1 \"logger '“a” –b'\"", "ssh pi1 logger \"“a” – b\"", "cut -f1 -d\\ \ntrue",
        "ls a\\ b \\\n  c",
    ])
    func whereTheyAreRightNothingIsSaid(command: String) throws {
        #expect(try Wild(sh: command).messages(.syntax) == [])
    }

    @Test func aCurlyQuoteInAMessageIsOnlyANote() throws {
        let wild = try Wild(sh: "echo “Done”")
        #expect(try wild.messages(.syntax).count == 1)
        #expect(try wild.isDrillable())
    }

    @Test func aLineOfAQuotedScriptIsFound() throws {
        #expect(try Wild(sh: "ssh pi1 '\n  true\n  ls –l\n'").named(.syntax) == ["ls –l"])
    }

    @Test(
        arguments: [
            ("ssh pi1 systemctl reset\u{AD}failed", "soft hyphen (U+00AD)"),
            ("ssh pi1 sudo\u{200B} sync", "U+200B"),
            ("ssh pi1 'rm /srv/\u{202E}a' # b", "U+202E"), ("ls a\u{FE0F}", "U+FE0F"),
            ("ls \u{3164}", "U+3164"),
            ("echo a\u{2060}b >key", "U+2060"), ("ls \u{1B}", "control character (U+001B)"),
        ], ["", Wild.wide])
    func anInvisibleCharacterIsNamed(command: (String, String), settings: String) throws {
        let wild = try Wild(sh: "true\n" + command.0, settings)
        #expect(try wild.messages(.syntax).map { $0.contains(command.1) } == [true])
        #expect(try !wild.isDrillable())
    }

    @Test(
        arguments: ["logger '⚠️ 👩‍💻'", "true # soft\u{AD}hyphen #1", "echo 'Fini\u{202F}!'"], ["", Wild.wide])
    func anInvisibleCharacterMayDoNoHarm(command: String, settings: String) throws {
        #expect(try Wild(sh: command, settings).isDrillable())
    }
}
