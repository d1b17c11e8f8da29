import Testing

@testable import Runbooks

/// Prose that names a place, warns or offers a choice is asked about, in English and French; other prose is not.
@Suite struct DoubtTests {
    private static let block = "```bash\nrm -f /srv/lock\n```"

    /// The kinds of the findings that are no notes; `BLOCK` in the text stands for a block.
    private func asked(_ text: String, _ settings: String = Wild.wide) throws -> [RunbookFinding.Kind] {
        try Wild(text.replacing("BLOCK", with: Self.block), settings).checked().flatMap(\.findings)
            .filter { !$0.isNote }.map(\.kind)
    }

    @Test(
        arguments: [
            "On pi3:\n\nBLOCK",
            "On the Shuttle. The archives are in the usual folder.\n\n1. Unpack:\n\nBLOCK",
            "The disk is full. From the NAS, clean up.\n\nBLOCK",
            "Run everything below on pi2.\n\n1. Look:\n\nBLOCK\n\n2. Remove:\n\nBLOCK",
            "All commands are run on the database server.\n\n### Clean\n\nBLOCK",
            "1. Log in with `ssh pi2`.\n2. Remove it:\n\nBLOCK",
            "1. Connect to the backup host.\n2. Remove it:\n\nBLOCK",
            "Inside the Vault pod:\n\nBLOCK", "Open a shell in it.\n\nBLOCK",
            "Free the disk on pi2:\n\nBLOCK",
            "BLOCK\n\nRun the command above on pi2.", "### On the worker\n\nClean up.\n\nBLOCK",
            "```bash\nrm -f /srv/lock  # on pi2\n```", "[AGENT] On pi2:\n\nBLOCK",
            "Sur le serveur pi2 :\n\nBLOCK", "Connectez-vous au serveur en SSH, puis :\n\nBLOCK",
            "Toutes les commandes se lancent depuis le noeud maitre.\n\n1. Nettoyer :\n\nBLOCK",
            "```bash\n# Dans le conteneur\nrm -f /srv/lock\n```",
        ], [Wild.wide, ""])
    func aPlaceIsAskedAboutUntilASettingAnswers(_ text: String, _ settings: String) throws {
        #expect(try asked(text, settings) == [.login])
        #expect(try asked(text, settings + "\nsteps: [{heading: Vault is sealed, on: pi2}]") == [])
    }

    @Test func aPlaceForAllHoldsForEachBlock() throws {
        let text = "Run everything below on pi2.\n\n```sh\nls\n```\n\nThen:\n\nBLOCK"
        #expect(try asked(text, "steps: [{block: ls, on: pi2}]") == [.login])
        let nested = try Wild(
            "# Recovery\n\nRun all commands on pi2.\n\n## Vault is sealed\n\n\(Self.block)", isWhole: true)
        #expect(try nested.section().findings.map(\.line) == [3])
    }

    @Test(arguments: [
        "Ne lancez JAMAIS cette commande, elle détruit les données :\n\nBLOCK",
        "À ne pas exécuter en production :\n\nBLOCK",
        "BLOCK\n\nNever run the command above in an incident.",
        "BLOCK\n\nDo not use this while clients write.",
        "BLOCK\n\nN'exécutez pas la commande ci-dessus.\n\n```sh\ndate\n```",
        "❌ Wrong:\n\nBLOCK\n\n✅ Right:\n\n```sh\ndate\n```", "Bad:\n\nBLOCK\n\nGood:\n\n```sh\ndate\n```",
        "```sh\n# en dernier recours\nrm -f /srv/lock\n```",
        "```sh\nrm -f /srv/lock\n# never run the line above\n```",
    ])
    func aWarningIsAskedAboutUntilASettingAnswers(_ text: String) throws {
        #expect(try asked(text) == [.doNotRun])
        #expect(try asked(text, Wild.wide + "\nsteps: [{block: rm -f, run: always}]") == [])
    }

    @Test(arguments: [
        "```sh\ndate\n```\n\nOu bien, si cela ne suffit pas :\n\nBLOCK",
        "```sh\ndate\n```\n\nSinon :\n\nBLOCK",
        "```sh\n# For workers:\ndate\n\n# For the control plane:\nrm -f /srv/lock\n```",
        "Pour les workers :\n\n```sh\ndate\n```\n\nPour le maître :\n\nBLOCK",
        "### Debian\n\n```sh\ndate\n```\n\n### Fedora\n\nBLOCK",
    ])
    func aChoiceIsAskedAboutUntilASettingAnswers(_ text: String) throws {
        #expect(try asked(text) == [.alternative])
        #expect(try asked(text, Wild.wide + "\nsteps: [{block: rm -f, run: always}]") == [])
    }

    @Test(arguments: [
        "The lock is left over from the last backup, and nothing else needs it.\n\nBLOCK\n\nIt should be gone now.",
        "On the other hand, the lock may be old. For example:\n\nBLOCK\n\nFor example:\n\nBLOCK",
        "The pods run on three nodes, and none of them is ready.\n\n```sh\nkubectl get pods\n```",
        "On pi2:\n\n```sh\nfile=/srv/lock\nssh pi2 rm $file\n```", "From your laptop:\n\nBLOCK",
        "On pi2:\n\n```sh\nssh pi2\nrm -f /srv/lock\n```",
        "Le verrou date de la dernière sauvegarde, et plus rien ne s'en sert.\n\nBLOCK",
        "On supprime le pod et le verrou.\n\nBLOCK",
        "Où est le verrou ? Il est dans le dossier habituel :\n\nBLOCK",
        "Pour vérifier :\n\nBLOCK\n\nPour nettoyer :\n\nBLOCK",
    ])
    func plainProseGetsNoFinding(_ text: String) throws {
        #expect(
            try Wild(text.replacing("BLOCK", with: Self.block), Wild.wide).checked().flatMap(\.findings) == []
        )
    }

    @Test(
        arguments: [
            ("Redémarrez le routeur, puis attendez cinq minutes.", .proseStep),
            ("Ensuite, débranchez le câble.", .proseStep),
            ("Delete the cluster using `clustertool template delete` and wait.", .inlineCommand),
            ("It is cleared by `flushtool --all`.", .inlineCommand),
            ("Videz-le avec `flushtool cache`.", .inlineCommand),
            ("Then <code>kubectl -n erp rollout restart deploy/erp</code>.", .inlineCommand),
            ("Then <kbd>ssh pi1 date</kbd>.", .inlineCommand),
            ("Führen Sie diesen Befehl niemals aus, er zerstört alle Daten.", .undecided),
            ("このコマンドは絶対に実行しないでください。", .undecided),
        ] as [(String, RunbookFinding.Kind)])
    func proseThatIsNotPlayedOrNotUnderstoodGetsANote(_ text: String, _ kind: RunbookFinding.Kind) throws {
        let findings = try Wild(text + "\n\n" + Self.block, Wild.wide).checked().flatMap(\.findings)
        #expect(findings.map(\.kind) == [kind] && findings.map(\.isNote) == [true])
    }

    @Test func aThirdLanguageIsATable() throws {
        let text = "Führen Sie diesen Befehl niemals aus, er zerstört alle Daten:\n\n" + Self.block
        let wild = try Wild(
            text, "words: {german: {common: sie diesen er alle, warning: führen * niemals|nie aus}}")
        #expect(try wild.checked().flatMap(\.findings).map(\.kind) == [.doNotRun])
    }
}
