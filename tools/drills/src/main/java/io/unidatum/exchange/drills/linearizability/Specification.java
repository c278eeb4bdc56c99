package io.unidatum.exchange.drills.linearizability;

/**
 * What an object does, one operation after the other.
 *
 * @param <S> its state: immutable, with {@code equals} and {@code hashCode}.
 * @param <O> an operation together with what its client was told.
 */
public interface Specification<S, O> {
    /** The object's state before all operations. */
    S initial();

    /**
     * Carries out an operation.
     *
     * @param state before it.
     * @return the state after it; null if the client could not have been told that in this state.
     */
    S step(S state, O operation);

    /** Whether an operation only looks: {@link #step} gives the same state or null. */
    boolean isReadOnly(O operation);
}
