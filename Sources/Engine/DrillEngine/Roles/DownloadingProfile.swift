/// A profile whose lab may reach hosts outside the sandbox during a drill; every verdict lists these hosts.
package protocol DownloadingProfile: Profile {
    /// The names of the outside hosts that the sandbox may download from during a drill.
    ///
    /// A name may contain wildcards. The list is empty by default.
    var hostsDuringDrills: [String] { get }
}
