/// Finds the memory limits that a change adds or lowers.
///
/// Some lab machines do not enforce memory limits. A limit that is too low then goes unnoticed in the lab.
///
/// There are two sources. The running lab reports the limits of units and pods, even if a template has computed them. The
/// changed files are read as well, because Docker discards a limit that it cannot enforce, and a job may not be running now.
package enum MemoryLimits {
    /// The names of the workloads, such as Deployments, that have a new memory limit or a lower one than before.
    static func lowered(from before: [Service], to after: [Service]) -> [String] {
        func limits(_ services: [Service]) -> [String: [String]] {
            Dictionary(grouping: services, by: \.workload).mapValues { replicas in
                Set(replicas.compactMap(\.memoryLimit)).sorted()
            }
        }
        let old = limits(before)
        return limits(after).filter { lowers(old[$0.key] ?? [], to: $0.value) }.keys.sorted()
    }

    /// Whether an edit of a file, from the text `before` to the text `after`, adds a memory limit or lowers one.
    package static func areLowered(from before: String, to after: String) -> Bool {
        lowers(limits(in: before), to: limits(in: after))
    }

    /// Whether a limit may have been added or lowered, given the limits before and after a change.
    ///
    /// Limits that are in both lists are ignored. The others are paired in the order of their sizes.
    private static func lowers(_ before: [String], to after: [String]) -> Bool {
        var old = before
        var new = [String]()
        for limit in after {
            if let same = old.firstIndex(of: limit) { old.remove(at: same) } else { new.append(limit) }
        }
        let oldSizes = old.compactMap(bytes).sorted()
        let newSizes = new.compactMap(bytes).sorted()
        // A limit such as `$LIMIT` has no known size, so it may be lower than before.
        let hasUnknownLimit = newSizes.count < new.count
        let hasAddedLimit = newSizes.count > oldSizes.count
        let hasLowerLimit = zip(newSizes, oldSizes).contains { newSize, oldSize in newSize < oldSize }
        return hasUnknownLimit || hasAddedLimit || hasLowerLimit
    }

    /// The limits in a file for Kubernetes, Compose, Docker's command line, Ansible's container modules or systemd.
    private static func limits(in text: String) -> [String] {
        let limit =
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
            // The quick test for "emory" (Memory or memory) spares most lines the slow regular expression.
            return line.contains("emory") || line.contains("mem_") ? line.firstMatch(of: limit)?.1 : nil
        }
        .map(String.init).filter { $0 != "infinity" }
    }

    /// A size such as `512Mi` or `1g`, roughly: all units count as powers of 1024.
    private static func bytes(_ size: String) -> Double? {
        guard let match = size.lowercased().wholeMatch(of: /([0-9.]+)([kmgt]?)i?b?/),
            let number = Double(match.1)
        else { return nil }
        return number * (["k": 0x1p10, "m": 0x1p20, "g": 0x1p30, "t": 0x1p40][match.2] ?? 1)
    }
}
