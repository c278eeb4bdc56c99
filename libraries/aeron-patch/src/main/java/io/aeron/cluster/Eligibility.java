package io.aeron.cluster;

import org.agrona.DirectBuffer;

/**
 * Lets an application keep a member from leading. Such a member still votes and follows. It stands for election only if
 * no other member can win. It then passes its log on, and steps down before it writes an entry. Safety therefore does
 * not depend on the application's answers. All calls are made on the thread of the consensus module.
 */
public interface Eligibility {
    /** Whether this member may lead now. */
    default boolean mayLead() {
        return true;
    }

    /** Called before the first entry of a term that this member leads, once its service has executed the whole log. */
    default void onLeading() {}

    /**
     * Offers the application a message from the consensus channel. Members may use that channel to exchange the data
     * from which they decide who may lead. Members without this hook ignore an unknown template of Aeron's schema.
     *
     * @return whether the message was the application's own.
     */
    default boolean onMessage(final DirectBuffer buffer, final int offset, final int length) {
        return false;
    }
}
