/// What new machines start from.
package enum BootSource: Sendable {
    /// A boot of blank machines.
    case image
    /// A boot from the disks as the plays left them.
    case provisioned(CacheEntry)
    /// A restore of the checkpoint's disks and, if the strength says so, of its memory.
    case checkpoint(Checkpoint, CheckpointStrength)

    /// The cached stages on top of the image, each built on those before it.
    ///
    /// A sandbox starts with a copy of the last stage's secret store.
    package var stages: [CacheEntry] {
        switch self {
        case .image: []
        case .provisioned(let entry): [entry]
        case .checkpoint(let checkpoint, _): checkpoint.stages
        }
    }
}
