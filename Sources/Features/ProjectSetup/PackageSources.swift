import DrillManifest
import Provisioning

/// The hosts from which the steps of a Dockerfile download.
///
/// A host that is missing here costs one build, whose failure names it.
enum PackageSources {
    private static let ubuntu = ["archive.ubuntu.com", "security.ubuntu.com", "ports.ubuntu.com"]

    /// The programs that install packages, with the hosts that they use by default.
    private static let managers: [(programs: Set<Substring>, hosts: [String])] = [
        (["apk"], ["dl-cdn.alpinelinux.org"]),
        (["pip", "pip3", "pipx", "pipenv", "poetry", "pdm", "uv"], ["pypi.org", "files.pythonhosted.org"]),
        (["npm", "npx", "pnpm", "bun"], ["registry.npmjs.org"]),
        (["yarn"], ["registry.yarnpkg.com", "registry.npmjs.org"]),
        (["corepack"], ["repo.yarnpkg.com", "registry.npmjs.org"]),
        (["go"], ["proxy.golang.org", "sum.golang.org", "storage.googleapis.com"]),
        (["cargo"], ["index.crates.io", "static.crates.io"]),
        (["gem", "bundle"], ["rubygems.org", "index.rubygems.org"]),
        (["composer"], ["repo.packagist.org", "packagist.org", "github.com"]),
        (["pecl"], ["pecl.php.net"]),
        (["mvn", "mvnw"], ["repo.maven.apache.org"]),
        (["dotnet"], ["api.nuget.org"]),
        (["conda", "mamba", "micromamba"], ["conda.anaconda.org"]),
    ]

    static func hosts(of dockerfile: Dockerfile) -> [String] {
        let steps = dockerfile.instructions()
        let scripts = steps.filter { $0.keyword == "RUN" }.map(\.script)
        // A program has an argument, and follows no slash but that of `bin/` or `./`. So `/root/.cache/pip` is none.
        let programs = Set(
            scripts.flatMap {
                $0.matches(of: /(?:^|[\s;&|("]|bin\/|\.\/)(\w[\w-]*)(?=[ \t]+[\w-]|",)/).map(\.1)
            })
        var hosts = managers.filter { !$0.programs.isDisjoint(with: programs) }.flatMap(\.hosts)
        if !programs.isDisjoint(with: ["apt", "apt-get", "install-php-extensions"]) {
            let isUbuntu = dockerfile.images.contains { "\($0)".contains(/ubuntu|jammy|noble/) }
            hosts += ["deb.debian.org"] + (isUbuntu ? ubuntu : [])
        }
        let texts = scripts + steps.filter { $0.keyword == "ADD" }.map(\.script)
        let named = texts.flatMap {
            $0.matches(of: /\bhttps?:\/\/((?:[A-Za-z0-9-]+\.)+[A-Za-z]+)(?![\w.:@$-])/)
        }
        return hosts + named.map { $0.1.lowercased() }
    }
}
