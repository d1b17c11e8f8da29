// One import for everything that runs a manifest; `SecretStore` is public API of this module.
@_exported public import FaultsAndProbes
@_exported public import ManifestLab
@_exported public import Provisioning
