// `DrillError` was released as part of this module, and `import DrillManifest` still reaches it.
@_exported public import Basics
