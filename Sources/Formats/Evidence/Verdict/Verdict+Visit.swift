import Basics

extension Verdict {
    /// What the visit has tried.
    package struct Visit: Codable, Sendable, Equatable {
        let pages: Int
        let pagesAsStranger: Int
        /// The forms that have stored something.
        let storingForms: Int
        let hasStoringProbe: Bool

        package init(pages: Int, pagesAsStranger: Int, storingForms: Int, hasStoringProbe: Bool) {
            self.pages = pages
            self.pagesAsStranger = pagesAsStranger
            self.storingForms = storingForms
            self.hasStoringProbe = hasStoringProbe
        }

        /// Such as `31 pages, 29 as a stranger; 4 forms stored something`.
        package var words: String {
            let writers = [
                storingForms > 0 ? storingForms.counting("form") : nil, hasStoringProbe ? "a probe" : nil,
            ]
            .compactMap(\.self)
            return (pages == 0 ? "no page" : "\(pages.counting("page")), \(pagesAsStranger) as a stranger")
                + (writers.isEmpty
                    ? "; no write went through an app" : "; \(writers.inWords) stored something")
        }
    }
}
