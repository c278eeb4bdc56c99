package io.unidatum.exchange.client.journal;

/** Decides whether a {@link StateFollower} starts again from the newest snapshot after a fault, or stops for good. */
@FunctionalInterface
public interface FaultPolicy {
    /** Stops at the first fault. Intended for command-line tools, which report the fault and exit. */
    FaultPolicy STOP = fault -> false;

    /**
     * Reloads only if the journal was trimmed past the follower's position. For processes that act on what they read:
     * after a divergence, a reload would silently replace the facts on which they have already acted.
     */
    FaultPolicy RELOAD_IF_TRIMMED = fault -> fault.kind() == JournalFault.Kind.TRIMMED;

    /** Reloads after every fault. For state that is only displayed, and should show what the cluster holds now. */
    FaultPolicy ALWAYS_RELOAD = fault -> true;

    /** Called once for each fault, on the follower's thread. */
    boolean shouldReload(JournalFault fault);
}
