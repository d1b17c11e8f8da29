// Their types were released as part of this module, and `import DrillKit` still reaches them.
@_exported public import ContainerProvider
@_exported public import DrillEngine
@_exported public import DrillManifest
@_exported public import Environments
@_exported public import HostDoctor
@_exported public import ProfileLab
@_exported public import QEMUProvider
