/// The source code of the programs in this folder, such as `Python.Survey.start` for `survey/start.py`.
///
/// The plugin `EmbedPython` adds one type for each folder. Its `modules` has all files of that folder. A key is the file's
/// name without `.py`.
package enum Python {}
