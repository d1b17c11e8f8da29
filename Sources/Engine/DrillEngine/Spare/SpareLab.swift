import DrillLab
import DrillManifest
import Foundation
import Machines

/// A lab that the next command may need.
package enum SpareLab: Sendable, Equatable {
    /// The project as it is, for its drills.
    case ofDrills
    /// The project as it is, as the base of the next change; a drill can take this spare too.
    case nextBase
    /// The base of the last change, for another try at it.
    case base(commit: String)

    package init(argument: String) {
        self = [.ofDrills, .nextBase].first { $0.argument == argument } ?? .base(commit: argument)
    }

    fileprivate var argument: String {
        switch self {
        case .ofDrills: "drills"
        case .nextBase: "next-base"
        case .base(let commit): commit
        }
    }
}

extension DrillEnvironment {
    /// Starts a ``SpareKeeper`` for each of some labs, unless spares are switched off.
    ///
    /// It blocks until they have copied the run's snapshot, so call it last. An error is ignored, since they only save
    /// time.
    package func leaveSpares(_ labs: [SpareLab]) {
        // A spare on VMs cannot be handed to another process, but a next base can still be built and studied.
        let hasVMs = provider.capabilities.contains(.ownKernel)
        let useful = hasVMs ? labs.filter { $0 == .nextBase } : labs
        guard settings.usesSpares, !useful.isEmpty else { return }
        let keepers = useful.enumerated().compactMap { number, lab in
            try? DetachedProcess.start(
                argumentsOfSupervisor + ["--spare", lab.argument], log: "\(runs.root)/spare-\(number).log")
        }
        for keeper in keepers { _ = try? keeper.output.readToEnd() }
        guard keepers.contains(where: { ProcessIdentity(of: $0.pid)?.isAlive == true }) else { return }
        Snapshot.leaveBehind()
        let work = hasVMs ? "your next base is being built" : "a spare lab waits 15 min for your next command"
        say("\(work); `drillctl down` ends it, and DRILL_SPARE=0 starts none")
    }
}
