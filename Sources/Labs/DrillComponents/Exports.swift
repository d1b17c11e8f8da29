// One import for all that runs a manifest. `SecretStore` was released as part of this module.
@_exported public import LabComponents
@_exported public import LabInfrastructure
@_exported public import ManifestRuntime
