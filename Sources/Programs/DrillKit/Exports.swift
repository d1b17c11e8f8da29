// The one import for the types that a suite of drills needs (docs/reference/running.md).
@_exported public import Basics
@_exported public import DrillEngine
@_exported public import DrillLab
