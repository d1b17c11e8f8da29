// `SecretStore` was released as part of this module.
@_exported public import Provisioning
