import Testing

@testable import Surveys

/// How the effects of a change show the settings of a container.
struct ValueEditTests {
    @Test func `the image comes first, then arguments, mounts and ports`() {
        let web = "spec.template.spec.containers[web]"
        let edits = [
            ValueEdit(name: "spec.replicas", old: "1", new: "2"),
            ValueEdit(name: "\(web).ports[http].containerPort", old: "80", new: "8080"),
            ValueEdit(name: "\(web).volumeMounts[data].mountPath", old: "/data", new: "/srv"),
            ValueEdit(name: "\(web).args", old: "--quiet --keep=15d", new: "--quiet --keep=90d"),
            ValueEdit(
                name: "\(web).image", old: "git.test:5000/acme/shop:1.2.3",
                new: "git.test:5000/acme/shop:1.2.4"),
        ]
        #expect(
            edits.sorted().map(\.phrase) == [
                "shop 1.2.3 → 1.2.4", "args of web: --keep=15d → --keep=90d",
                "volumeMounts[data].mountPath of web changed from /data to /srv",
                "ports[http].containerPort of web changed from 80 to 8080",
                "spec.replicas changed from 1 to 2",
            ])
    }

    @Test func `an image from another registry is named in full`() {
        let edit = ValueEdit(name: "containers[web].image", old: "quay.io/shop:1", new: "ghcr.io/shop:1")
        #expect(edit.phrase == "quay.io/shop:1 → ghcr.io/shop:1")
    }
}
