package io.unidatum.exchange.gateway.core.account;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * Buffers a follower's live changes while it replays stored ones. All followers share one capacity limit. Each also has
 * a small private allowance, so that a stalled follower cannot prevent the others from catching up. Not thread safe.
 */
final class CatchUpBuffer {
    static final int SHARED_CHANGES = 50_000;
    static final int OWN_CHANGES = 100;

    private final Semaphore sharedRoom;
    private List<AccountChange> changes = new ArrayList<>();

    CatchUpBuffer(final Semaphore sharedRoom) {
        this.sharedRoom = sharedRoom;
    }

    boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Adds all the changes, or returns false and adds none if there is no room. */
    boolean offer(final List<AccountChange> more) {
        if (!sharedRoom.tryAcquire(sharedPart(changes.size() + more.size()) - sharedPart(changes.size()))) {
            return false;
        }
        changes.addAll(more);
        return true;
    }

    /** Removes and returns all changes. */
    List<AccountChange> drain() {
        final List<AccountChange> drained = changes;
        clear();
        return drained;
    }

    void clear() {
        sharedRoom.release(sharedPart(changes.size()));
        changes = new ArrayList<>();
    }

    private static int sharedPart(final int size) {
        return Math.max(0, size - OWN_CHANGES);
    }
}
