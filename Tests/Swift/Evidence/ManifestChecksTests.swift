import Evidence
import StrictYAML
import Testing

@Suite struct ManifestChecksTests {
    private static let files = [
        "profile.yml": """
        provision: {script: plays/install.sh}
        probes:
          page: {script: ./checks/page}
        stores:
          carts: {write: stores/write, readAll: {run: cd stores && ./read.py}}
        drills:
          Down:
            cases:
              - {name: one, inject: {run: "helm install x ~/lab/faults/chart; ansible-playbook plays/site.yml"}}
              - {name: two, inject: {run: bin/stop now}}
        """,
        "checks/page": "# Unlike install.sh.\n. \"$(dirname \"$0\")/lib.sh\"\n",
        "checks/lib.sh": "# lib.sh\n. lib.sh\n",
        "stores/write": "", "stores/read.py": "", "faults/chart/values.yaml": "", "faults/other.sql": "",
        "bin/stop": "#!/bin/sh\n", "plays/site.yml": "", "plays/install.sh": "",
    ]

    private func checks(_ files: [String: String] = files) throws -> ManifestChecks {
        try ManifestChecks(
            YAMLNode(parsing: files["profile.yml"] ?? "", file: "profile.yml"), in: "",
            among: Array(files.keys)
        ) { files[$0] }
    }

    @Test func `scripts are found through commands and other scripts, and plays are not`() throws {
        #expect(
            try checks().namedFiles == [
                "checks/page", "checks/lib.sh", "stores/write", "stores/read.py", "faults/chart/values.yaml",
                "bin/stop",
            ])
    }

    @Test(arguments: [
        "checks/lib.sh": true, "stores/write": true, "faults/chart/values.yaml": true, "bin/stop": false,
        "plays/site.yml": false, "plays/install.sh": false, "profile.yml": false,
    ])
    func `a comment at the end of a file changes a case's digest`(path: String, changes: Bool) throws {
        var edited = Self.files
        edited[path]? += "\n# more\n"
        let before = try #require(try checks().digest(drill: "Down", case: "one"))
        #expect(try (checks(edited).digest(drill: "Down", case: "one") != before) == changes)
    }

    @Test func `another case has no part in it`() throws {
        var edited = Self.files
        edited["profile.yml"]?.replace("stop now", with: "stop later")
        let (before, after) = try (checks(), checks(edited))
        #expect(before.digest(drill: "Down", case: "one") == after.digest(drill: "Down", case: "one"))
        #expect(before.digest(drill: "Down", case: "two") != after.digest(drill: "Down", case: "two"))
        #expect(before.digest(drill: "Down", case: "three") == nil)
    }
}
