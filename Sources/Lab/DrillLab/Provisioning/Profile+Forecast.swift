package import Machines
import Provisioning

extension Profile {
    /// How long the steps of `provision` took last time; nil if one of them has never run on this host.
    package func lastProvisioning(by timings: Timings) -> Duration? {
        provisioners.reduce(Duration.zero) { (sum: Duration?, step) in
            sum.flatMap { sum in timings.last(step.summary).map { sum + $0 } }
        }
    }
}
