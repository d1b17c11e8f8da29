// One import for everything that runs a manifest; `SecretStore` is public API of this module.
@_exported public import LabComponents
@_exported public import LabInfrastructure
@_exported public import ManifestRuntime
