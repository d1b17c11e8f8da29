import Evidence
import Testing

/// The gate and a run both write their JUnit files with this type.
struct JUnitSuiteTests {
    @Test(arguments: [
        ("a\u{FFFE}b\u{FFFF}", "a\u{FFFD}b\u{FFFD}"), ("\u{1B}[31m\u{0}\u{9B}", " [31m  "),
        ("<\u{301}&\u{301}\"\u{301}]]>", "&lt;\u{301}&amp;\u{301}&quot;\u{301}]]&gt;"), ("Käse 🔑", "Käse 🔑"),
    ])
    func `any text is well formed at each place`(text: String, written: String) {
        var suite = JUnitSuite(text)
        suite.add(text, of: text, .failure, reasons: [text], output: text)
        let expected = """
            <?xml version="1.0" encoding="UTF-8"?>
            <testsuite name="\(written)" tests="1" failures="1" errors="0" skipped="0">
              <testcase classname="\(written)" name="\(written)"><failure message="\(written)">\(written)</failure>\
            <system-out>\(written)</system-out></testcase>
            </testsuite>

            """
        #expect(suite.text == expected)
    }

    @Test func `reasons and output have no secret`() {
        var suite = JUnitSuite("run")
        suite.add(
            "case", of: "drill", .failure, reasons: ["it says \("hunter".asQuote)"],
            output: "https://app:hunter@db")
        #expect(suite.text.contains("it says [withheld]") && !suite.text.contains("hunter"))
    }
}
