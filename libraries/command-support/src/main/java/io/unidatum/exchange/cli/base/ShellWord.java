package io.unidatum.exchange.cli.base;

/** Writes a word of a command that the user is to paste into a shell. */
public final class ShellWord {
    private ShellWord() {}

    /** Returns the word in quotes, or as it is if it needs none. */
    public static String of(final String word) {
        return word.matches("[A-Za-z0-9_=/.:,+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
