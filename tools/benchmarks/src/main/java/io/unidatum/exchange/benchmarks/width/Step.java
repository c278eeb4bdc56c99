package io.unidatum.exchange.benchmarks.width;

/**
 * One timed request of {@code cases.txt}. Its texts may still contain variables.
 *
 * @param expected a regular expression that the response must contain; empty if any success will do.
 */
public record Step(String name, String request, String expected) {
    /** Returns the first word of the name. */
    public String interfaceName() {
        return name.substring(0, name.indexOf('.'));
    }
}
