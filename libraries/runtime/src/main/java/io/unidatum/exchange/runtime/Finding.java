package io.unidatum.exchange.runtime;

/** The result of one check in a node compatibility trial. */
public record Finding(Verdict verdict, String what, String detail) {
    /** The severity of a finding. */
    public enum Verdict {
        /** The node behaves as expected. */
        OK,
        /** The node works, with a limitation that the operator should know about. */
        BEWARE,
        /** The exchange does not work with this node. */
        FAILED
    }

    @Override
    public String toString() {
        return String.format("%-6s  %s: %s", verdict, what, detail);
    }
}
