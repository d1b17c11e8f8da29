import TestSupport
import Testing

/// What `gate --run` does to `git push`.
@Suite(.slow) struct PushTests {
    private static let branches = "git -C ../server.git for-each-ref --format='%(refname:short)' refs/heads"

    private static func drilled() async throws -> Laptop {
        let one = try await Laptop.first()
        try await one.edit()
        try one.drill()
        return one
    }

    @Test func `a push publishes only what it always did`() async throws {
        let one = try await Self.drilled()
        try await one.expect(
            "git branch drill-evidence-old; drillctl gate --run; ! git config remote.origin.push",
            says: "added line 2 to .git/hooks/pre-push", "to undo this",
            "next: git push --set-upstream origin HEAD\n")
        try await one.expect("! git push", says: "has no upstream branch")
        try await one.sh("for dry in --dry-run --dry -n -nv -fn; do git push $dry origin HEAD; done")
        try await one.sh("git init --bare ../fork; git push ../fork HEAD")
        #expect(try await one.sh("\(Self.branches); git -C ../fork branch") == "main\n  one\n")
        try await one.sh("git -c push.autoSetupRemote=true push; git rev-parse @{upstream}")
        #expect(try await one.sh(Self.branches) == "drill-evidence\nmain\none\n")
        try await one.sh("git push origin HEAD drill-evidence; git push origin HEAD drill-evidence")
    }

    @Test func `no push rewinds the evidence, or fails because another clone has sent some`() async throws {
        let one = try await Laptop.first()
        let two = try await one.clone("two")
        try await one.promote()
        try await two.promote()
        try await one.sh(
            "git push; git push --all; git push --all --force; git fetch; git push --force-with-lease")
        for update in ["+origin/drill-evidence~:drill-evidence", ":drill-evidence"] {
            try await one.expect("! git push origin \(update)", says: "would remove evidence")
        }
        try await one.sh("drillctl gate --run; git push origin HEAD drill-evidence")
        for place in [one, two] { try await place.sh(Laptop.ci) }
    }

    @Test func `a server that refuses the evidence still takes the change`() async throws {
        let one = try await Self.drilled()
        try await one.expect(
            """
            git -C ../server.git config receive.hideRefs refs/heads/drill-evidence
            drillctl gate --run; git push -u origin HEAD
            """, says: "the evidence was not sent")
        try await one.sh("git -C ../server.git config --unset receive.hideRefs; git push; \(Laptop.ci)")
    }

    @Test func `the user's own hook runs once, with its input and its veto`() async throws {
        let one = try await Self.drilled()
        try await one.expect(
            #"""
            printf '#!/bin/bash -eu\nread -r ref _; echo "$1 gets $ref" | tee -a ../calls; [ -e ../allowed ]\n' >.git/hooks/pre-push
            chmod +x .git/hooks/pre-push; drillctl gate --run; ! git push -u origin HEAD:one
            """#, says: "origin gets HEAD")
        #expect(try await one.sh("cat ../calls") == "origin gets HEAD\n")
        #expect(try await one.sh(Self.branches) == "drill-evidence\nmain\n")
        try await one.sh("touch ../allowed; git push -u origin HEAD; \(Laptop.ci)")
    }

    @Test(arguments: [
        "drillctl gate --run; sed -i '2s/^/#/' .git/hooks/pre-push", "git config core.hooksPath ~/shared",
        "git config core.hooksPath tracked", "ln -s /bin/true .git/hooks/pre-push",
    ])
    func `without the hook, the printed command sends the evidence`(setUp: String) async throws {
        let one = try await Self.drilled()
        try await one.sh(setUp)
        let said = try await one.sh("drillctl gate --run; [ ! -e ~/shared ]; [ ! -e tracked ]")
        let command = try #require(said.firstMatch(of: /next: (sh .*)/), "\(said)").1
        try await one.sh("\(command); \(Laptop.ci)")
    }

    @Test func `the empty commit can ask for a passphrase, and its hooks can print a lot`() async throws {
        let one = try await Self.drilled()
        try await one.expect(
            #"""
            git push -u origin HEAD
            ssh-keygen -q -t ed25519 -N open-sesame -f ../ssh
            git config gpg.format ssh; git config user.signingKey ~/ssh; git config commit.gpgSign true
            printf '#!/bin/sh\nseq 30000 >&2\n' >.git/hooks/pre-commit; chmod +x .git/hooks/pre-commit
            { timeout 300 sh -c 'until grep -qs passphrase ../screen; do sleep 0.1; done'; echo open-sesame; } |
                timeout 300 script --quiet --flush --return --command 'drillctl gate --run' ../screen | tail
            git cat-file commit HEAD; ! grep open-sesame ../screen
            """#, says: "added an empty commit", "BEGIN SSH SIGNATURE")
    }
}
