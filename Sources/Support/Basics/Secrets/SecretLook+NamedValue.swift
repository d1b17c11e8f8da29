/// Finds a value behind a name that says that it is secret, and tells such a pair from an error's sentence.
extension SecretLook {
    /// The value in `DB_PASSWORD=…`, `"token": "…"`, `--password …` and the like; the name stays.
    package static let namedValue = SecretLook(
        "a secret value",
        "(?im)\(name)\(colour)(?!\(nameOfKubernetesSecret))"
            + "(?:\(beforeAnyValue)\(colour)(?:\(quoted)|\(bare))"
            + "|\(beforeQuotedValue)\(colour)\(quoted)"
            + "|\(beforePassphrase)(?!\(noSecret))([^\\s\"'][^\\r\\n`]{3}[^\\r\\n`]*+)"
            + "|\(beforeLastWord)\(bare)"
            + "|\(beforeOddWord)(?!\(ordinaryWord))\(bare))")

    /// Whether a text has a word that may be such a name.
    package static func hasSecretName(_ text: String) -> Bool { !anyName.places(in: text).isEmpty }

    static let anyName = SecretLook("a name", "(?i)\(word)")

    // MARK: Names

    private static let word = [
        "pass(?:word|wd|phrase)", "requirepass", "secret(?:[_-]?(?:key|id))?", "token", "credential",
        "(?:api|access|private|encryption|master|auth|signing|preshared|tls)[_.-]?key", "key-data",
        "[_.-](?:pass|pwd|psk)", "(?-i:_KEY(?<!(?:PUB|PUBLIC|HOST)_KEY))",
    ].joined(separator: "|")

    /// The ends of names that only describe a secret, such as `token_policies`.
    private static let setting = [
        "_(?:name|namespace|ref|type|path|file|dir|policy|policies|ttl|duration|accessor|encryption|authentication)",
        "(?:existing|pull|tls)[_-]?secret", "checksum/[\\w-]{1,40}",
    ].joined(separator: "|")

    /// The end of a name, from its telling word on: that is the last one, unless it is `DB_PASSWORD_OLD` or the like.
    private static let name = "(?:\(word))\\d{0,3}+(?:_[a-z0-9]{1,20}+){0,3}+(?<!\(setting))"

    /// What follows the word in `secret=shop/db-login`.
    private static let nameOfKubernetesSecret =
        #"(?-i:(?<=[Ss]ecret)(?<!\w......)["'\\=: ]{1,8}+[a-z][a-z0-9]{0,20}+(?:[./-][a-z0-9]{1,20}+){1,10}+(?![\w+=]))"#

    // MARK: Between a name and its value

    private static let quote = #"(?:[\\]*+["'])"#
    private static let colour = #"(?:\x1B\[[0-9;]*+[mK]){0,4}+"#
    /// The beginning of a line, also of one that is quoted in a message or in JSON, with YAML's indentation.
    private static let lineStart = #"(?:^|`|\\n)[ \t-]{0,24}"#

    /// An assignment, the `name` and `value` of a pod's variable, or an element of XML.
    private static let beforeAnyValue =
        #"(?:=(?![=>])|\#(quote)?[ \t]*+=>[ \t]*+|[ \t]++=(?!=)[ \t]*+"#
        + #"|\#(quote)?,?[\s]*+\#(quote)?value\#(quote)?:[ \t]*+|>(?=[^\s<]{1,400}+</))"#
    /// JSON, YAML, or SQL's `PASSWORD '…'`.
    private static let beforeQuotedValue =
        #"(?:\#(quote)?\#(colour):\#(colour)[ \t]*+|(?<=password)[ ]++(?='))"#
    /// A key of YAML whose value may have spaces; `Password:` is a prompt, which an error may follow.
    private static let beforePassphrase =
        #":(?<=(?-i:password|passphrase|PASSWORD|\wPassword):)(?<=\#(lineStart)\w{1,48}:)[ \t]++"#
    /// A line with nothing but a name and one word, as in YAML or in Vault's tables.
    private static let beforeLastWord =
        #"(?=[: \t][ \t]++[^\s`]++[ \t\r]*+(?:$|[#`]))(?<=\#(lineStart)\w{1,48}):?[ \t]++"#
    /// A colon within a sentence, or an option.
    private static let beforeOddWord = #"(?:\#(quote)?:[ \t]++|[ \t](?<=--[\w-]{1,40}[ \t])(?!-))"#

    // MARK: Values

    /// A word of a sentence, a small number, or the beginning of `FILE:12` or of a chain of errors.
    private static let ordinaryWord =
        #"(?-i:(?:[A-Z]?[a-z]++){1,5}+(?:['/-][a-z]++)?|[A-Z]{1,12}|\d{1,5})[.,;)"'`]*+(?:\s|$)"#
        + #"|[^\s:=]{0,80}+:(?:\d|\s|$)"#

    /// The beginnings of values that reveal nothing.
    private static let noSecret = [
        // It is hidden already, or is made up.
        #"\[re|‹|…|\.\.\.|\*\*\*|[(\[][a-z ]{1,30}+[)\]]|stand-in"#,
        // It stands for a value.
        #"\$[a-z_{(]|\{\{|<[^>\n]{1,80}+>|`"#,
        // A list, a mapping or a block begins, or a quoted name has ended.
        #"[\[{|>][-+\]}]?(?:[\s"'\\{]|$)|[\s,;)]"#,
        #"(?:true|false|null|none)\b|\d{1,9}+ bytes|sha\d{1,3}+:"#,
        // It says where the secret is.
        #"[a-z]{2,12}+://|(?-i:[.~]{0,2}+/[a-z0-9_./-]*+)(?![\w+=])"#,
    ].joined(separator: "|")

    /// The text up to the closing quote, or up to the end of a line that was cut.
    private static let quoted =
        "(?:"
        + [
            #""(?!\#(noSecret))(?=[^"\n]{4})((?:[^"\\\n]++|\\.){1,2000}+)"#,
            #"'(?!\#(noSecret))([^'\n]{4}[^'\n]*+)"#,
            #"[\\]++"(?!\#(noSecret))(?=[^"\n]{4})((?:[^"\\\n]++|[\\]++(?!")){1,2000}+)"#,
        ].joined(separator: "|") + ")"

    /// One word; it ends before a closing quote, a closing tag, and an escaped line feed.
    private static let bare =
        #"(?!\#(noSecret)|\#(quote))(?=[^\s]{4})"#
        + #"((?:[^\s"'`<\\]++|["'`<](?=[^\s,;:/\]})"'`])|\\(?![n"'])){1,2000}+)"#
}
