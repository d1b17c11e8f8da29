/// A profile whose lab may reach hosts outside the sandbox while it is drilled, which every verdict then says.
package protocol DownloadingProfile: Profile {
    /// Their names, with wildcards; empty, as by default, if there are none.
    var hostsDuringDrills: [String] { get }
}
