import Surveys
import Testing

struct PathTests {
    @Test(arguments: [
        ("/srv/app", "/", true), ("/", "/", true), ("/srv/app", "/srv", true), ("/srv/app", "/srv/", true),
        ("/srv/app", "/srv/app", true), ("/srv/apple", "/srv/app", false), ("/", "/srv", false),
        ("shop", "/", false),
    ])
    func `a path is at each folder above it`(path: String, folder: String, isAt: Bool) {
        #expect(path.isAt(folder) == isAt)
    }
}
