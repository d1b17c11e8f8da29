import Foundation

/// An upper bound for the true rate of an event, from how often it was seen in a number of tries.
enum ProportionBound {
    /// The exact one-sided upper bound at 95 %: the rate at which the chance of seeing so few is 5 %.
    ///
    /// Source: Clopper and Pearson, "The use of confidence or fiducial limits illustrated in the case of the binomial",
    /// Biometrika 26, 1934. Seeing none of n gives about 3/n, the rule of three. The bound is 1 if there were no tries,
    /// or if the event was seen in all of them.
    static func upper(_ seen: Int, of tries: Int) -> Double {
        guard tries > 0, seen < tries else { return 1 }
        var low = Double(seen) / Double(tries)
        var high = 1.0
        for _ in 0..<60 {
            let middle = (low + high) / 2
            if chance(ofAtMost: seen, of: tries, at: middle) > 0.05 {
                low = middle
            } else {
                high = middle
            }
        }
        return high
    }

    /// The binomial distribution's chance of at most `seen`, summed in logarithms so that nothing overflows.
    private static func chance(ofAtMost seen: Int, of tries: Int, at rate: Double) -> Double {
        guard rate > 0, rate < 1 else { return rate >= 1 ? 0 : 1 }
        return (0...seen).reduce(0) { sum, count in
            let ways =
                lgamma(Double(tries + 1)) - lgamma(Double(count + 1)) - lgamma(Double(tries - count + 1))
            return sum + exp(ways + Double(count) * log(rate) + Double(tries - count) * log(1 - rate))
        }
    }
}
