import Evidence

/// Uses what has moved out of Evidence through that import alone.
func useNamesOfEvidence(duration: Duration) -> [String] { [duration.asTime, duration.seconds.asTime] }
