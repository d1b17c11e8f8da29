extension YAMLNode {
    /// The plain values at or below this node.
    package var leaves: [YAMLNode] {
        if isList { return oneOrMany().flatMap(\.leaves) }
        return isMapping ? ((try? entries()) ?? []).flatMap(\.value.leaves) : [self]
    }

    /// The value on one line, the same however it was laid out.
    package var canonicalText: String {
        if let text = try? string() { return text.debugDescription }
        if isList { return "[\(oneOrMany().map(\.canonicalText).joined(separator: ","))]" }
        let pairs = ((try? entries()) ?? []).map { "\($0.key):\($0.value.canonicalText)" }
        return "{\(pairs.joined(separator: ","))}"
    }
}
