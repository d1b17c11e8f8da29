/// What a drill records while a case runs, such as the machines that the fault has destroyed.
///
/// Besides the two full surveys, a drill takes quick ones: ``afterBackup``, ``beforeFault`` and ``afterFault``. A quick
/// survey reads the metadata of files, such as their sizes, and not their content. It skips unreachable machines.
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
