/// The bash program that runs for a whole section; `driver.sh` explains how it works.
enum ShellDriver {
    /// The file's name in the shell's folder.
    static let name = ".driver"

    /// The last line of each block's file; the empty line before it keeps a trailing backslash from joining the two.
    static let lastLine = "\n\n__drill_come\n"

    /// The program; it needs the terminal on descriptor 9.
    static let program = String(decoding: PackageResources.driver_sh, as: UTF8.self)
}
