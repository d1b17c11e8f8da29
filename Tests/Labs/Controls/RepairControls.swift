import DrillTesting
import Machines
import Testing

@testable import DrillKit
@testable import ProfileLab

/// The runbook's tools for the database, on what the lab's own databases do not have.
///
/// None of them may call something whole that has lost rows.
@Suite(.onRequest, .lab())
struct RepairControls {
    @Test func unloggedRowsAreNotGivenUpUnasked() async throws {
        try await Shop.visit { shop in
            for mend in ["lab-mend-table web-shop carts", "lab-mend-database web-shop"] {
                let refusal = try await shop.run(mend)
                #expect(refusal.exit == 1 && refusal.stderr.contains("UNLOGGED"), "\(refusal)")
                #expect(try await shop.rows() == "3 orders, 2 carts")
            }
            // What the refusal advises.
            try await shop.ask("ALTER TABLE carts SET LOGGED")
            let mended = try await shop.run("lab-mend-database web-shop")
            #expect(mended.stdout.hasSuffix("web-shop is whole again\n"), "\(mended)")
            #expect(try await shop.rows() == "3 orders, 2 carts")
        }
    }

    @Test func unloggedRowsThatAreGivenUpAreToldAsLost() async throws {
        try await Shop.visit { shop in
            let mended = try await shop.run("lab-mend-database --anyway web-shop")
            #expect(mended.stdout.contains("LOST: carts"), "\(mended)")
            #expect(try await shop.rows() == "3 orders, 0 carts")
        }
    }

    @Test(arguments: [
        (#"DROP DATABASE "web-shop""#, "postgres"), (#"DROP TABLE "open orders", carts"#, Shop.name),
    ])
    func whatWasDroppedComesBackOrIsToldAsLost(_ drop: String, in database: String) async throws {
        try await Shop.visit { shop in
            _ = try await shop.server.ask(drop, in: database)
            let back = try await shop.run(
                """
                lab-restore-beside --before "$(lab-damage | awk '$1 == "dropped" { print $2 }')"
                lab-copy-back
                """)
            #expect(back.stdout.contains("LOST: the rows of public.carts"), "\(back)")
            #expect(try await shop.rows() == "3 orders, 0 carts")
        }
    }
}

/// A database without owner or grants, with names that need quotes, and with a table that no log covers.
private struct Shop {
    static let name = "web-shop"
    let server: Database

    /// Restores a lab, and makes the database in it.
    static func visit(_ body: (Shop) async throws -> Void) async throws {
        try await LabBench.ofThisTest().visit("a repair of \(name)", use: .drill) { sandbox in
            let shop = Shop(server: Database(in: sandbox))
            _ = try await shop.server.ask(#"CREATE DATABASE "\#(name)""#)
            try await shop.ask(
                """
                CREATE TABLE "open orders" AS SELECT generate_series(1, 3);
                CREATE UNLOGGED TABLE carts (id serial);
                INSERT INTO carts VALUES (DEFAULT), (DEFAULT)
                """)
            try await body(shop)
        }
    }

    @discardableResult
    func ask(_ statement: String) async throws -> String { try await server.ask(statement, in: Self.name) }

    func rows() async throws -> String {
        try await ask(
            #"SELECT format('%s orders, %s carts', count(*), (SELECT count(*) FROM carts)) FROM "open orders""#
        )
    }

    /// Runs a script as root on the database's machine.
    func run(_ script: String) async throws -> GuestCommandResult {
        try await server.sandbox.machine(Database.machine).run(
            ["sh", "-ec", script], input: nil, deadline: .seconds(600))
    }
}
