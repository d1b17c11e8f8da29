import DrillManifest

/// An image that a running lab has got in place of another one, as the lab reports it.
package struct ReplacedImage: Decodable, Sendable {
    package let name: String
    /// The ids of the images; the first is nil if the lab had no image of this name.
    package let before: String?, after: String
    /// What uses it, such as `Deployment shop/shop` or `container web`.
    package var users: [String]

    /// The registry is not compared, since the lab may have another address for it.
    package func isOf(_ image: OwnImage) -> Bool {
        name.drop { $0 != "/" } == "\(image.name)".drop { $0 != "/" }
    }
}
