import DrillLab

/// Finds the memory limits that a change adds or lowers.
///
/// Some lab machines do not enforce memory limits. A limit that is too low then goes unnoticed in the lab.
///
/// Limits are looked for in two places:
/// - The running units and pods. They show the real value, even if a file has only a template variable.
/// - The changed files. They also show a limit that Docker has dropped, and the limit of a job that is not running.
package enum MemoryLimits {
    /// The names of the workloads, such as Deployments, that have a new memory limit or a lower one than before.
    static func lowered(from before: [Service], to after: [Service]) -> [String] {
        let oldLimits = limitsByWorkload(of: before)
        let loweredLimits = limitsByWorkload(of: after).filter { workload, newLimits in
            lowers(oldLimits[workload] ?? [], to: newLimits)
        }
        return loweredLimits.keys.sorted()
    }

    private static func limitsByWorkload(of services: [Service]) -> [String: [String]] {
        Dictionary(grouping: services, by: \.workload).mapValues { replicas in
            Set(replicas.compactMap(\.memoryLimit)).sorted()
        }
    }

    package static func areLowered(from before: String, to after: String) -> Bool {
        lowers(limits(in: before), to: limits(in: after))
    }

    /// The limits in the new text of a file that the old text lacks.
    static func new(from before: String, to after: String) -> [String] {
        difference(from: limits(in: before), to: limits(in: after)).onlyAfter
    }

    private static func difference(from before: [String], to after: [String])
        -> (onlyBefore: [String], onlyAfter: [String])
    {
        var onlyBefore = before
        var onlyAfter = [String]()
        for limit in after {
            if let index = onlyBefore.firstIndex(of: limit) {
                onlyBefore.remove(at: index)
            } else {
                onlyAfter.append(limit)
            }
        }
        return (onlyBefore, onlyAfter)
    }

    /// Whether a limit may have been added or lowered, given the limits before and after a change.
    ///
    /// Limits that are in both lists are ignored. The others are sorted by size, and compared in pairs. For example, from
    /// `[1g, 4g]` to `[2g, 1g]`, the `1g` is ignored, and `4g` is lowered to `2g`.
    private static func lowers(_ before: [String], to after: [String]) -> Bool {
        let (onlyBefore, onlyAfter) = difference(from: before, to: after)
        let oldSizes = onlyBefore.compactMap(bytes).sorted()
        let newSizes = onlyAfter.compactMap(bytes).sorted()
        // A limit such as `$LIMIT` has no known size, so it may be lower than before.
        let hasUnknownLimit = newSizes.count < onlyAfter.count
        let hasAddedLimit = newSizes.count > oldSizes.count
        let hasLowerLimit = zip(newSizes, oldSizes).contains { newSize, oldSize in newSize < oldSize }
        return hasUnknownLimit || hasAddedLimit || hasLowerLimit
    }

    /// Returns the values of all memory limits in a file's text, such as `["512Mi", "1g"]`.
    ///
    /// It knows the syntax of Kubernetes, Compose, Docker's command line, Ansible's container modules and systemd.
    private static func limits(in text: String) -> [String] {
        // Captures the `1g` in `mem_limit: 1g`, `--memory=1g`, `MemoryMax=1g`, `limits.memory=1g` and
        // `limits: {memory: 1g}`.
        let limitPattern =
            /(?:\bmem_limit:|--memory[= ]|\bMemory(?:Max|Limit|High)=|limits(?:\.memory=|:\s*\{[^}]*\bmemory:))\s*["']?([^\s"',}]+)/
            .wordBoundaryKind(.simple)
        // The YAML keys under which the current line is nested, such as `resources` and `limits`, with their indentation.
        var parents: [(indentation: Int, key: Substring)] = []
        return text.split(whereSeparator: \.isNewline).compactMap { line -> Substring? in
            let words = line.drop { $0 == " " || $0 == "-" }
            guard !words.hasPrefix("#") else { return nil }
            let indentation = line.count - words.count
            let key = words.prefix { $0 != ":" }
            parents.removeAll { $0.indentation >= indentation }
            defer { parents.append((indentation, key)) }
            // A plain `memory:` is only a limit under `limits:`, or in an Ansible module such as `docker_container`.
            if key == "memory", let parent = parents.last?.key,
                parent == "limits" || parent.hasSuffix("_container")
            {
                return words.firstMatch(of: /:\s*["']?([^\s"']+)/)?.1
            }
            // The regular expression is slow, so it only runs on lines that contain "Memory", "memory" or "mem_".
            let mayHaveLimit = line.contains("emory") || line.contains("mem_")
            return mayHaveLimit ? line.firstMatch(of: limitPattern)?.1 : nil
        }
        .map(String.init).filter { $0 != "infinity" }
    }

    /// Converts a size such as `512Mi` or `1g` to bytes; nil if the text is not a size.
    ///
    /// The result is approximate, because `M` and `Mi` both count as a power of 1024.
    static func bytes(_ size: String) -> Double? {
        guard let match = size.lowercased().wholeMatch(of: /([0-9.]+)([kmgt]?)i?b?/),
            let number = Double(match.1)
        else { return nil }
        let bytesPerUnit: [Substring: Int] = ["k": 1 << 10, "m": 1 << 20, "g": 1 << 30, "t": 1 << 40]
        let unit = match.2
        return number * Double(bytesPerUnit[unit] ?? 1)
    }
}
