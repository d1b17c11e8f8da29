import DrillEngine
import DrillManifest
import Machines
import Testing

@testable import Apply

/// Which edits of an app's own repository need a lab, if no image is built from the edited file.
struct IdleCloneTests {
    @Test(arguments: [("README.md", false), ("chart/README.md", true), ("deploy/app.yaml", true)])
    func `only what Argo CD may read needs a lab`(file: String, needsLab: Bool) throws {
        let app = try UsersRepository(["chart/Chart.yaml": "", file: ""])
        try app.commit()
        let manifest = """
            schema: 4
            root: ../..
            base: one-node
            gitops:
              repositories: {"git@forge.test:me/lab.git": ., "git@forge.test:me/app.git": \(app.path)}
              roots: root.yaml
            """
        let project = try UsersRepository([
            "drills/sandbox/profile.yml": manifest, "drills/sandbox/parity.yml": "", "root.yaml": "",
        ])
        try project.commit()
        try app.write("edited", to: file)
        let checkout = Checkout(path: project.path)
        let profile = try project.profile()
        let bases = try LabRevisions(of: profile, in: checkout, since: "HEAD", here: app.path)
        defer { bases.remove() }
        let environment = try DrillEnvironment(checkout: checkout, profile: profile, provider: NoMachines()) {
            _ in
        }
        #expect((try ProfileChange(of: profile, in: environment, since: bases).idleFiles == nil) == needsLab)
    }
}
