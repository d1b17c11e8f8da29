import ArgumentParser
import Evidence
import Foundation
import Machines

/// Commands for the cache of images, provisioned disks and checkpoints.
struct CacheCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cache", abstract: "List, shrink and check the cache on this host.",
        subcommands: [ListEntries.self, Prune.self, Verify.self])

    struct ListEntries: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the cache's entries and their sizes.",
            discussion: """
                Lists images, provisioned disks and checkpoints, most recently used first. The cache is in \
                ~/.cache/recovery-drills, or in DRILL_CACHE if that is set.

                Example:
                  $ drillctl cache list
                """)

        func run() throws {
            let cache = try Cache.standard()
            let items = try cache.list()
            guard !items.isEmpty else { return print("the cache is empty (\(cache.root))") }
            let rows = items.map { item in
                let age = Date().timeIntervalSince(item.lastUsed).asTime
                return [item.kind, item.name, item.state.rawValue, ByteSize.text(item.bytes), "\(age) ago"]
            }
            print(Table.columns([["KIND", "NAME", "STATE", "SIZE", "LAST USED"]] + rows))
            print("\n\(ByteSize.text(items.reduce(0) { $0 + $1.bytes })) in \(cache.root)")
        }
    }

    /// Removes entries that are not in use.
    struct Prune: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Remove unused entries from the cache.",
            discussion: """
                Removes the least recently used entries first. Leftovers of crashed builds are always \
                removed. Entries that a running process uses are kept. A removed entry is rebuilt when it is \
                needed, which takes minutes.

                Examples:
                  $ drillctl cache prune --keep 20G
                  $ drillctl cache prune --older-than 30d
                  $ drillctl cache prune --all
                """)

        @Option(help: ArgumentHelp("The most space that the cache may keep, such as 20G.", valueName: "size"))
        var keep: ByteSize?
        @Option(
            help: ArgumentHelp("Remove entries not used for this long, such as 30d or 12h.", valueName: "age")
        )
        var olderThan: Age?
        @Flag(help: "Remove everything.") var all = false

        func validate() throws {
            guard [keep != nil, olderThan != nil, all].count(where: \.self) == 1 else {
                throw ValidationError("Say what to remove: --keep 20G, --older-than 30d or --all.")
            }
        }

        func run() async throws {
            let policy: CachePrune =
                if let keep { .keeping(bytes: keep.bytes) } else if let olderThan {
                    .unused(for: olderThan.duration)
                } else { .all }
            let removed = try await Cache.standard().prune(policy)
            for item in removed { print("removed \(item.kind) \(item.name), \(ByteSize.text(item.bytes))") }
            let freed = removed.reduce(0) { $0 + $1.bytes }
            print(removed.isEmpty ? "nothing to remove" : "\(ByteSize.text(freed)) freed")
        }
    }

    /// Checks that no entry has changed since it was built.
    struct Verify: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Check the cache for damaged entries.",
            discussion: """
                Checks the sizes and times of all files; with --deep it reads their contents and compares \
                digests. A damaged entry that is not in use is set aside, and the next start rebuilds it. \
                Every start also checks the sizes and times of the entries that it uses.

                Exits 0 when nothing is damaged, 1 when something is damaged.

                Example:
                  $ drillctl cache verify --deep
                """)

        @Flag(help: "Read all contents.") var deep = false

        func run() async throws {
            let cache = try Cache.standard()
            let items = try cache.list().filter { $0.state == .ready || $0.state == .inUse }
            var damaged = 0
            for item in items {
                guard let damage = try await cache.damage(of: item, deep: deep) else {
                    print("\(item.kind) \(item.name)  intact")
                    continue
                }
                damaged += 1
                let then =
                    try await cache.setAside(item, deep: deep)
                    ? "set aside, the next start builds it again" : "kept, since a running process uses it"
                print("\(item.kind) \(item.name)  DAMAGED: \(damage); \(then)")
            }
            guard damaged == 0 else {
                print("\(damaged) damaged; to rebuild everything: drillctl cache prune --all")
                throw ExitStatus.no
            }
            print("\(counted(items.count, "entry", "entries")), all intact")
        }
    }
}
