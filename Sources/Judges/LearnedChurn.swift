package import Surveys

/// What changes by itself in a lab, as far as that could be learned.
package struct LearnedChurn: Codable, Error {
    package var churn: Churn
    /// Why more may change by itself than this says; nil if all was learned.
    package var doubt: String?

    package init(churn: Churn = Churn(), doubt: String? = "it was not asked for") {
        (self.churn, self.doubt) = (churn, doubt)
    }
}
