/// A profile whose lab may reach hosts outside the sandbox during a drill; every verdict lists these hosts.
package protocol DownloadingProfile: Profile {
    /// The names of the reachable hosts, which may contain wildcards; empty by default.
    var hostsDuringDrills: [String] { get }
}
