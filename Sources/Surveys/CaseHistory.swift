/// The events of a case between its two surveys.
///
/// Its three small surveys contain the traces of files, and an item for each machine that has answered.
package struct CaseHistory: Codable, Sendable {
    /// The traces of the files after the backup.
    package var afterBackup = LabSurvey()
    /// The traces of the files just before the fault.
    package var beforeFault = LabSurvey()
    /// The traces of the files after the fault was confirmed.
    package var afterFault = LabSurvey()
    /// The machines whose disks the fault has destroyed.
    package var destroyed: Set<String> = []
    /// Whether the backup has run again since the recovery, and so may have deleted older backups.
    package var isBackedUpAgain = false

    package init() {}
}
