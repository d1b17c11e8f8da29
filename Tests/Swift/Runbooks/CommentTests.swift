import Testing

@testable import Runbooks

/// What a block says only in its comments is named, and its other comments are not.
@Suite struct CommentTests {
    private static let readings = ["", Wild.wide]

    @Test(
        arguments: [
            "#!/bin/bash\nset -e\nrm -f /srv/lock", "# /usr/local/bin/clean\n\n\n#!/bin/sh\nrm -f /srv/lock",
        ],
        readings)
    func `a script's text is not run without a question`(script: String, reading: String) throws {
        #expect(try Wild(sh: script, reading).named(.undecided) == ["```sh"])
        #expect(try !Wild(sh: script, reading).isDrillable())
        #expect(try Wild(sh: script, reading + "\nsteps: [{block: rm -f, run: always}]").isDrillable())
    }

    @Test(arguments: [
        ("date\n\n# 3. Replace the disk\n# 4. Look\nuptime", ["# 3. Replace the disk"], true),
        (
            "# Step 1: Stop\ndate\n# Step 2: New disk\n# It is in the drawer.\n# Step 3: Look\nuptime",
            ["# Step 2: New disk"], true
        ),
        ("# 1) Reinstall the system\n\n# 2) Look\nuptime", ["# 1) Reinstall the system"], false),
        ("# 1. Look\nuptime\n# 2. Tell the team", ["# 2. Tell the team"], false),
        ("# Insert the backup disk\n\nuptime", ["# Insert the backup disk"], false),
        ("date\n# Then unseal it in the browser\n\nuptime", ["# Then unseal it in the browser"], false),
        ("date\n# Unplug the old disk\n# Look again\nuptime", ["# Unplug the old disk"], false),
        ("date\n# Optional:\n# rm -rf /srv/cache\ntouch /srv/done", ["# Optional:"], false),
        ("date\n# Optional: warm the cache\n\ntouch /srv/done", ["# Optional: warm the cache"], false),
        (
            "date\n# Étape 2 : changer le disque\n# Étape 3 : voir\nuptime",
            ["# Étape 2 : changer le disque"], true
        ),
    ])
    func `a step that is only a comment is named`(script: String, named: [String], isPartial: Bool) throws {
        for reading in Self.readings {
            // A section is drilled only in part if the step is between two others.
            let wild = try Wild(sh: script, reading)
            #expect(try wild.named(.proseStep) == named)
            #expect(try wild.isDrillable() && wild.checked()[0].isPartial == isPartial)
        }
    }

    @Test(
        arguments: [
            "```sh\ndate\n# Optional: empty the cache\nrm -rf /srv/cache\n```",
            "```sh\nrm -rf /srv/cache  # optional\n```",
            "```sh\n# 2. Empty the cache (optional)\nrm -rf /srv/cache\n```",
            "```sh\n# Facultatif : vider le cache\nrm -rf /srv/cache\n```",
            "Optionally, empty the cache:\n\n```sh\nrm -rf /srv/cache\n```",
            "### Empty the cache (optional)\n\n```sh\nrm -rf /srv/cache\n```",
        ], readings)
    func `an optional change is asked about until a setting answers`(text: String, reading: String) throws {
        let wild = try Wild(text, reading)
        #expect(try !wild.isDrillable() && wild.messages(.alternative).count { $0.has("optional;") } == 1)
        for answer in ["always", "never"] {
            let settled = try Wild(text, reading + "\nsteps: [{block: rm -rf, run: \(answer)}]")
            #expect(try settled.named(.alternative) == [])
        }
    }

    @Test(arguments: ["# Optional: look at it\nuptime", "# Remount it if needed\ntouch /srv/remount"])
    func `an optional look, and a change if needed, get only a note`(script: String) throws {
        let wild = try Wild(sh: script)
        #expect(try wild.isDrillable() && wild.named(.alternative).count == 1)
    }

    @Test(
        arguments: [
            "cat >job.sh <<'EOF'\n#!/bin/sh\n# 1. One\n# 2. Two\nEOF",
            "# 1. Stop it\ntouch /srv/stop\n# 2. Start it\n# It takes a while.\ntouch /srv/start",
            "date\n\n# ======\n# Step 2: Restore\n# ======\n\n# 1. Unpack\ntouch /srv/a",
            "# This will:\n# 1. stop it\n# 2. restore it\ntouch /srv/restore",
            "date\n# 3 replicas are enough\n# 10.0.0.1 is the router\nuptime\n# 200 OK",
            "uptime\n# Should show: 1/1 Running\n\ndate\n# All pods are Running",
            "# Wait 5 minutes\nsleep 300\n# Manually start the job\ntouch /srv/job",
            "# The flag -f is optional\nrm -f /srv/lock",
            "# Restores the shop.\n\n# shellcheck disable=SC2086\ntouch /srv/a\n# rm /srv/old\ndate",
        ], readings)
    func `a harmless comment is no finding`(script: String, reading: String) throws {
        #expect(try Wild(sh: script, reading).checked().flatMap(\.findings).map(\.message) == [])
    }
}
