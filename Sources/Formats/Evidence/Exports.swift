// `asTime` was released as part of this module, and `import Evidence` still reaches it.
@_exported public import Basics
