import Testing

@testable import drillctl

/// How the targets of `drillctl forward` are read, and what is printed of them.
@Suite struct ForwardTargetTests {
    private let machines = ["pi3": "10.77.0.3", "erp.lab.test": "10.77.0.3"]

    @Test(
        arguments: [
            ("erp.lab.test:443", "erp.lab.test:443", 8443...8542),
            ("9443:ERP.lab.test:443", "erp.lab.test:443", 9443...9443),
            ("pi3:5432", "pi3:5432", 5432...5531), ("10.77.0.3:65535", "10.77.0.3:65535", 65535...65535),
        ] as [(String, String, ClosedRange<UInt16>)])
    func isRead(_ text: String, _ remote: String, _ ports: ClosedRange<UInt16>) throws {
        let target = try ForwardTarget(parsing: text)
        #expect("\(target)" == remote && target.localPorts == ports)
        #expect(try target.address(among: machines) == "10.77.0.3")
    }

    @Test(arguments: [
        "", "pi3", "443", ":443", "pi3:", "pi3:0", "pi3:65536", "pi3:+80", "pi3:https", "0:pi3:443",
        "a b:443",
        "0.0.0.0:8443:pi3:443", "https://erp.lab.test",
    ])
    func isRefused(_ text: String) {
        #expect(throws: (any Error).self) { try ForwardTarget(parsing: text) }
    }

    @Test(arguments: ["pi4:443", "localhost:443", "10.77.0.254:443"])
    func isNoMachine(_ text: String) throws {
        let target = try ForwardTarget(parsing: text)
        let error = #expect(throws: (any Error).self) { try target.address(among: machines) }
        #expect(
            error.map { "\($0)" }?.contains("not a machine of the lab; last seen: erp.lab.test, pi3") == true)
    }

    @Test func aNameAndACertificateAreExplainedOnlyWhereTheyMatter() throws {
        func notice(_ target: String, _ scheme: String?) throws -> String {
            let offer = ForwardNotice.Offer(
                target: try ForwardTarget(parsing: target), localPort: 8443, scheme: scheme)
            return ForwardNotice(sandbox: "s-4f2a", offers: [offer], authority: "/s/ca.pem").text
        }
        let web = try notice("erp.lab.test:443", "https")
        #expect(web.contains("MAP erp.lab.test:443 127.0.0.1:8443") && web.contains("MAP * ~NOTFOUND"))
        #expect(
            web.hasSuffix(
                #"--cacert /s/ca.pem --resolve erp.lab.test:8443:127.0.0.1 https://"erp.lab.test":8443/"#))
        // The usual browser would send such a link to production, and with such a line, production's to the lab.
        #expect(!web.contains("://erp") && !web.contains("/etc/hosts"))
        #expect(try notice("10.77.0.1:80", "http").hasSuffix("http://127.0.0.1:8443/"))
        #expect(try notice("pi3:5432", nil).hasSuffix("Ctrl-C:\n  127.0.0.1:8443  -> pi3:5432"))
    }
}
