package io.unidatum.exchange.drills.linearizability;

/**
 * The sequential specification of an object.
 *
 * @param <S> the state, which must be immutable and implement {@code equals} and {@code hashCode}.
 * @param <O> an operation together with its observed response.
 */
public interface Specification<S, O> {
    /** The object's state before all operations. */
    S initial();

    /** Returns the state after an operation, or null if its observed response is impossible in the given state. */
    S step(S state, O operation);

    /** Returns whether an operation is read-only, so that {@link #step} returns either the same state or null. */
    boolean isReadOnly(O operation);
}
