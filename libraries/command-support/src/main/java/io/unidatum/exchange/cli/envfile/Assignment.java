package io.unidatum.exchange.cli.envfile;

/**
 * One statement of a settings file.
 *
 * @param line the one-based number of the line on which the statement begins.
 * @param text the statement as it was written.
 * @param name the variable's name, or an empty string if it is missing.
 * @param value the assigned value, or null if it is missing or the statement has a fatal defect.
 * @param defect the syntax problem, or null if there is none.
 */
public record Assignment(int line, String text, String name, String value, Defect defect) {
    /** Omits the statement's text, which may contain a secret. */
    @Override
    public String toString() {
        return "line " + line;
    }
}
