package import Boundary

extension NamespaceProcess {
    /// Waits until the process serves a socket, which is given by its path on the host.
    ///
    /// If the process ends instead, the error quotes its last words.
    package func waitUntilServing(_ socket: String) async throws {
        try await eventually("\(name) serves \(socket)", within: .seconds(30), every: .milliseconds(10)) {
            if let exit = self.exit { throw Hopeless("\(self.name) ended with \(exit): \(self.lastWords)") }
            return try SharedPath(socket).exists() ? () : nil
        }
    }
}
