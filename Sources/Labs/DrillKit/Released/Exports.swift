// The engine's types were released as part of this module, and `import DrillKit` still reaches them.
@_exported public import DrillEngine
@_exported public import DrillManifest
@_exported public import HostDoctor
