/// A lab whose machines find services on their network, such as a resolver, from their first boot on.
package protocol ServedLab: LabProfile {
    /// Starts them in a new sandbox, which has no machine yet.
    func serve(at site: Site) async throws -> any SiteService
}

/// What runs for the machines of one sandbox; it also ends with the sandbox if nobody stops it.
package protocol SiteService: Sendable {
    /// Ends it, and waits until it no longer uses the sandbox's folder.
    func stop() async
}
