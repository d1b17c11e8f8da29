// Each file of this module is written against these.
@_exported public import DrillEngine
@_exported public import DrillManifest
