// `eventually` and `inWords` were released as part of this module, and `import Boundary` still reaches them.
@_exported public import Basics
