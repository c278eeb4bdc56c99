package io.unidatum.exchange.cli.envfile;

/**
 * One statement of a settings file.
 *
 * @param line where it begins, from 1.
 * @param text the statement as it was written.
 * @param name empty if the statement has none.
 * @param value null if the statement has none, or its defect is fatal.
 * @param defect null if there is none.
 */
public record Assignment(int line, String text, String name, String value, Defect defect) {
    /** Leaves out the text, which can be a secret. */
    @Override
    public String toString() {
        return "line " + line;
    }
}
