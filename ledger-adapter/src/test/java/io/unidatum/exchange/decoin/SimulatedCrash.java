package io.unidatum.exchange.decoin;

/** Simulates the death of the process. Production code never catches it. */
public final class SimulatedCrash extends Error {
    private static final long serialVersionUID = 1L;

    public SimulatedCrash(final Enum<?> step) {
        super(step.name(), null, false, false);
    }

    /** Returns crash points that throw on the given visit to a step, counting from 1. */
    public static <S extends Enum<S>> CrashPoints<S> at(final S step, final int visit) {
        final int[] visits = {0};
        return reached -> {
            if (reached == step && ++visits[0] == visit) {
                throw new SimulatedCrash(step);
            }
        };
    }
}
