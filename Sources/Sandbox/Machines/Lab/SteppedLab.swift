/// A lab that is saved between the steps of its build, so that a later build can start from there.
package protocol SteppedLab: LabProfile {
    /// For each step after which it is saved: the digest of all that the steps up to this one can read.
    func savedSteps() throws -> [String]

    /// Runs one of those steps on machines that have had the ones before it; the number after the last is all the rest.
    func provision(_ sandbox: Sandbox, step number: Int, progress: BringUp) async throws
}
