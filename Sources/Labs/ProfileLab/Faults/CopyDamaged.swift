import Boundary
import Machines

/// One file of the volume has other bytes on some machines' disks than were written there.
///
/// GlusterFS does not know, and the file's times are unchanged, as after a bad block or with a lying controller.
struct CopyDamaged: Fault {
    enum Damage: Sendable {
        /// Some bytes are changed in a file that was signed for bitrot detection, so its signature no longer matches.
        case flippedSigned
        /// Some bytes are changed in a file that is too new to be signed.
        case flippedFresh
        /// The second half is missing.
        case truncated
    }

    private let damage: Damage
    private let machines: [String]

    init(_ damage: Damage, on machines: String...) {
        self.damage = damage
        self.machines = machines
    }

    var kind: String {
        switch damage {
        case .flippedSigned: "bytes flipped in a signed file"
        case .flippedFresh: "bytes flipped in a file too fresh to be signed"
        case .truncated: "a file truncated"
        }
    }
    var target: String { machines.joined(separator: ", ") }
    let vantage = "all machines' own disks, compared"

    /// Damages the copy on each machine in the same way.
    ///
    /// `flippedFresh` is for one machine only: the newest file keeps changing, so two machines might damage two files.
    func inject(into lab: Lab) async throws {
        for machine in machines {
            try await lab.sandbox.machine(machine).mustRun(
                ["sh", "-ec", Self.script, "-", file, act],
                deadline: .seconds(90), failing: "no copy could be damaged")
        }
    }

    private var file: String {
        switch damage {
        case .flippedSigned: "signed"
        case .flippedFresh: "fresh"
        case .truncated: "standing"
        }
    }

    private var act: String { damage == .truncated ? "truncate" : "flip" }

    /// Damages one copy.
    ///
    /// Arguments: `fresh` for the newest of the clients' files, `standing` for one that has been there for long, or
    /// `signed` for the latter once it is signed; then `flip` or `truncate`.
    private static let script = """
        cd \(Volume.brick)
        signed() { getfattr -n trusted.bit-rot.signature "$1" >/dev/null 2>&1; }
        end=$(($(date +%s) + 60))
        until
          case $1 in
            fresh) name=$(ls -t | grep ^ledger- | head -n 1); [ -n "$name" ] && ! signed "$name" ;;
            standing) name=\(Volume.standing)2; [ -e "$name" ] ;;
            signed) name=\(Volume.standing)2; signed "$name" ;;
          esac
        do
          if [ "$(date +%s)" -ge "$end" ]; then
            echo "after 60 s no file is $1: ${name:-none is there}" >&2
            [ "$1" != signed ] || echo "the lab was built without signatures: drillctl cache prune --all, then drill again" >&2
            exit 1
          fi
          sleep 0.5
        done
        touch -r "$name" /run/times
        half=$(($(stat -c %s "$name") / 2))
        case $2 in
          flip) printf ROTTEN | dd of="$name" bs=1 seek="$half" conv=notrunc,fsync status=none ;;
          truncate) truncate -s "$half" "$name" ;;
        esac
        touch -r /run/times "$name"
        sync "$name"
        """

    /// Confirms on the disks that one file has other content on these machines than on the rest.
    func confirm(in lab: Lab) async throws -> String {
        try await eventually(
            "a file differs on \(target)", within: .seconds(60), every: .seconds(1)
        ) {
            let replicas = try await lab.volume.replicas()
            for name in replicas.differing where replicas.isOther(name, on: machines) {
                let digests = replicas.machines.map { machine in
                    "\(machine) \(replicas.digest(of: name, on: machine)?.prefix(8) ?? "none")"
                }
                return "\(name): \(digests.joined(separator: ", "))"
            }
            throw NotYet(replicas.complaint ?? "all replicas are the same")
        }
    }
}
