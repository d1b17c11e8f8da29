import Basics
import Synchronization
import Testing

@testable import Provisioning

/// Which line of an output is quoted, and which refused names are worth advice.
struct MisleadingLinesTests {
    @Test func `the first of several errors is quoted too, also if the service has tried again`() {
        let once = "error: could not read words.list: No such file\nfatal error: the start was given up\n"
        for output in [once, "starting\n\(once)", once + once + once] {
            #expect(
                LastError.of(output)
                    == "error: could not read words.list: No such file; fatal error: the start was given up")
        }
    }

    @Test(arguments: [
        "Traceback (most recent call last):\n  File \"app\", line 4\n    raise ValueError(word)\n",
        "WARNING: could not read the cache\n", "error: no route\nconnected\n",
    ])
    func `a trace, a warning and an error that has passed are no cause`(before: String) {
        #expect(LastError.of("\(before)ValueError: no words") == "ValueError: no words")
    }

    @Test func `the progress of curl is no part of its error`() {
        let output =
            "  % Total    % Received % Xferd\n\r  0     0    0 --:--:-- --:--:--     0curl: (6) Could not resolve host: a"
        #expect(LastError.of(output) == "curl: (6) Could not resolve host: a")
    }

    @Test func `a machine's new host name is no download, and the machines are asked only for new names`()
        async
    {
        let readings = Mutex(0)
        let names = OwnHostNames {
            readings.withLock { $0 += 1 }
            return ["Git.home.example"]
        }
        let refused = ["git", "git.home.example", "git.example.org"]
        #expect(await names.removed(from: []) == [])
        #expect(await names.removed(from: refused) == ["git.example.org"])
        #expect(await names.removed(from: refused) == ["git.example.org"])
        #expect(readings.withLock(\.self) == 1)
    }
}
