// An environment is a type of the engine, and has a checkout.
@_exported public import DrillEngine
@_exported public import DrillManifest
