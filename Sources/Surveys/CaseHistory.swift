/// The events of a case between the survey before the fault and the survey after the recovery.
///
/// Three small surveys are taken in that time. Each has an item for each machine that has answered, and the traces of
/// the files. A trace is a file's metadata, such as its size and its modification time.
package struct CaseHistory: Codable, Sendable {
    /// The metadata of the files just after the case has taken its backup.
    package var afterBackup = LabSurvey()
    /// The metadata of the files just before the fault.
    package var beforeFault = LabSurvey()
    /// The metadata of the files just after the drill has confirmed the fault.
    package var afterFault = LabSurvey()
    /// The machines whose disks the fault has destroyed.
    package var destroyed: Set<String> = []
    /// Whether the backup has run again since the recovery, and so may have deleted older backups.
    package var isBackedUpAgain = false

    package init() {}
}
