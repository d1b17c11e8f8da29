extension Answer {
    /// How much of its own text a page behind a login also shows to a stranger.
    struct Privacy: Codable, Sendable, Equatable {
        struct Texts: Codable, Sendable, Equatable {
            let all: Int
            let seen: Int

            var hidden: Int { all - seen }
        }

        /// The texts that the other pages do not have.
        let words: Texts
        /// Those of them with a value of a table.
        let data: Texts

        /// The texts that a stranger now sees, although `base` has hidden them; nil if he sees too few of them.
        ///
        /// A public page may have a few words for its user, so words count only if nearly all of them were hidden.
        /// An open page still lacks the buttons of its user, so a quarter of its words is enough.
        func opened(since base: Privacy) -> Texts? {
            if base.data.hidden > 0, data.all > 0 {
                let isOpen = data.hidden * 2 <= base.data.hidden && data.seen > base.data.seen
                return isOpen ? data : nil
            }
            let wasClosed = base.words.all > 0 && base.words.seen * 5 <= base.words.all
            let gained = words.seen - base.words.seen
            let isMuch = words.seen >= words.hidden || (gained >= 3 && gained * 4 >= words.all)
            return wasClosed && gained > 0 && isMuch ? words : nil
        }
    }

    /// A page with forms that post something, as the round of forms needs it.
    package struct PageWithForms: Codable, Sendable, Equatable {
        let machine: String
        let url: String
        /// The name of the login; empty for a stranger.
        let account: String
        /// A checksum for each kind of form.
        let kinds: [Int]
    }

    /// What came of a form that was sent.
    struct SentForm: Codable, Sendable, Equatable {
        /// The word that was typed into it.
        let mark: String
        /// The status of each try, or 0 if it got no answer; empty if the form was not found.
        let statuses: [Int]
        /// Whether a page has shown the mark afterwards.
        let isShown: Bool
        /// Whether a survey has found the mark in a database.
        var isInDatabase: Bool?
        /// The address to which it has led, without its numbers.
        var landing: String?
        /// Whether it has a field that it did not have in the base.
        var hasNewFields: Bool?

        var hasStored: Bool { isShown || isInDatabase == true }
    }

    /// A program that keeps running in a container.
    struct Program: Codable, Sendable, Equatable {
        enum Part: String, Codable, Sendable {
            /// It only starts other programs, as a shell does.
            case starter
            /// The container has begun with it.
            case first
            case beside
        }

        let command: String
        let part: Part
    }

    /// The lines of a log that have the same error.
    struct Logged: Codable, Sendable, Equatable {
        enum Host: String, Codable, Sendable {
            /// The line names a host beyond the lab, which no sandbox can reach.
            case outside
            case unknown
        }

        /// Their words, without those that vary.
        var quote: String
        let count: Int
        /// Whether any was written before the questions began, so that these cannot have caused it.
        let precedesQuestions: Bool
        /// Nil unless they say that a host cannot be reached.
        let unreachedHost: Host?
    }
}
