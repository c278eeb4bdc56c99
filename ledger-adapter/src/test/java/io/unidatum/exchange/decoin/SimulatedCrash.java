package io.unidatum.exchange.decoin;

/** Thrown where the process is to die: nothing in settlement or funds catches it. */
public final class SimulatedCrash extends Error {
    private static final long serialVersionUID = 1L;

    /**
     * Constructs a crash.
     *
     * @param step at which it happens; its name is the message.
     */
    public SimulatedCrash(final Enum<?> step) {
        super(step.name(), null, false, false);
    }

    /**
     * Crashes a part.
     *
     * @param step at which it dies.
     * @param visit of the step, from 1.
     * @return what to give to the part.
     */
    public static <S extends Enum<S>> CrashPoints<S> at(final S step, final int visit) {
        final int[] visits = {0};
        return reached -> {
            if (reached == step && ++visits[0] == visit) {
                throw new SimulatedCrash(step);
            }
        };
    }
}
