import Testing

@testable import ProfileLab

/// Which parts of the app a machine has, read from what the machine's own tools print.
struct CanaryAppTests {
    @Test(arguments: [
        (
            "active\nactive\n2: eth0    inet 10.77.0.10/24 scope global secondary eth0\n",
            ["app", "agent", "address"]
        ),
        ("active\nfailed\n2: eth0    inet 10.77.0.10/24 scope global secondary eth0\n", ["app", "address"]),
        ("active\nactive\n", ["app", "agent"]),
        ("inactive\nactive\n", []),
        ("inactive\ninactive\n2: eth0    inet 10.77.0.10/24 scope global secondary eth0\n", ["address"]),
        ("", []),
    ])
    func partsOfTheApp(said: String, parts: [String]) {
        #expect(CanaryApp.parts(in: said) == parts)
    }
}
