package import Surveys

/// What changes by itself in a lab, as far as controls have shown.
package struct LearnedChurn: Codable, Sendable {
    package var churn: Churn
    /// Why more may change by itself than this says; nil if no control has gone wrong.
    package var doubt: String?

    package init(churn: Churn = Churn(), doubt: String? = nil) {
        (self.churn, self.doubt) = (churn, doubt)
    }
}
