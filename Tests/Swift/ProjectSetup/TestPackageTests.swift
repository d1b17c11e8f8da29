import DrillManifest
import ProjectSetup
import Testing

struct TestPackageTests {
    @Test func eachDrillGetsATestAndOneWithoutIsNoticed() async throws {
        let repository = try UsersRepository()
        try await repository.initialize()
        let (package, url) = (
            TestPackage(of: Checkout(path: repository.path)), "https://example.org/tool.git"
        )
        #expect(try package.problems() == [])
        #expect(
            try package.write(dependingOn: url).written == [
                "drills/Package.swift", "drills/Tests/WebIsDown.swift",
            ])
        #expect(try repository.text("drills/Package.swift").contains(#"package: "tool""#))
        try repository.shell("git check-ignore --quiet drills/.build/a")

        try repository.shell("sed -i s/WebIsDown/Renamed/ RECOVERY_MAP.md")
        #expect(try package.problems().first?.contains("Renamed has no test") == true)
        #expect(try package.write(dependingOn: url).written == ["drills/Tests/Renamed.swift"])
        #expect(try package.problems() == [])
    }
}
