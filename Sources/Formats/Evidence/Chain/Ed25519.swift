import CCrypto
import Foundation

/// OpenSSL's Ed25519.
///
/// A key of either kind has 32 bytes, and a signature has 64.
enum Ed25519 {
    static func publicKey(of secret: Data) -> Data? {
        use(secret, as: EVP_PKEY_new_raw_private_key, yielding: 32) { key, _, out, count in
            EVP_PKEY_get_raw_public_key(key, &out, &count) == 1
        }
    }

    static func signature(of bytes: Data, by secret: Data) -> Data? {
        use(secret, as: EVP_PKEY_new_raw_private_key, yielding: 64) { key, context, out, count in
            EVP_DigestSignInit(context, nil, nil, nil, key) == 1
                && EVP_DigestSign(context, &out, &count, [UInt8](bytes), bytes.count) == 1
        }
    }

    static func isValid(_ signature: Data, of bytes: Data, by key: Data) -> Bool {
        use(key, as: EVP_PKEY_new_raw_public_key, yielding: 0) { key, context, _, _ in
            EVP_DigestVerifyInit(context, nil, nil, nil, key) == 1
                && EVP_DigestVerify(context, [UInt8](signature), signature.count, [UInt8](bytes), bytes.count)
                    == 1
        } != nil
    }

    /// Loads a key, and lets `body` write `size` bytes with that key and a digest context; nil on failure.
    private static func use(
        _ raw: Data, as load: (Int32, OpaquePointer?, UnsafePointer<UInt8>?, Int) -> OpaquePointer?,
        yielding size: Int, _ body: (OpaquePointer, OpaquePointer, inout [UInt8], inout Int) -> Bool
    ) -> Data? {
        let key = load(NID_ED25519, nil, [UInt8](raw), raw.count)
        let context = EVP_MD_CTX_new()
        defer {
            EVP_MD_CTX_free(context)
            EVP_PKEY_free(key)
        }
        var out = [UInt8](repeating: 0, count: size)
        var count = size
        guard let key, let context, body(key, context, &out, &count) else { return nil }
        return Data(out)
    }
}
