package io.unidatum.exchange.cli.envfile;

/** A syntax problem in a statement. The messages are constants, so they cannot reveal a secret. */
public enum Defect {
    NOT_AN_ASSIGNMENT(true, "expected NAME=value, or a comment that begins with #"),
    NOT_UTF_8(true, "the text is not UTF-8: save the file in that encoding"),
    UNCLOSED_QUOTE(true, "the closing quote is missing"),
    TEXT_AFTER_QUOTE(
            true,
            "text follows the closing quote: write a backslash before a quote within a value."
                    + " For a value that 0.6.0 has used, see 'exchange manual configuration#migrating-a-file'"),
    INVALID_VARIABLE(true, "${ does not begin a valid variable: write $$ for a dollar sign"),
    REQUIRED_VARIABLE(true, "a variable that the value requires is not set"),
    TOO_LONG(true, "the value is too long, or its variables are nested too deeply"),
    UNSET_VARIABLE(false, "the value uses a variable that is not set: write $$ for a dollar sign"),
    TYPOGRAPHIC_QUOTES(
            false, "its typographic quotes are part of the value: replace them with ', or put ' around them"),
    AMBIGUOUS_COMMENT(false, "Docker Compose can take this comment for part of the value: give it a line of its own");

    private final boolean isFatal;
    private final String message;

    Defect(final boolean isFatal, final String message) {
        this.isFatal = isFatal;
        this.message = message;
    }

    /** Returns whether this defect leaves the statement without a value. */
    public boolean isFatal() {
        return isFatal;
    }

    public String message() {
        return message;
    }
}
