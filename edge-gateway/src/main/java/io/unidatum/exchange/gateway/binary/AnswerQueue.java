package io.unidatum.exchange.gateway.binary;

import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/**
 * Pools response objects and passes completed ones from the cluster client's thread to the event loop. The queue is as
 * large as the pool, so adding never fails or blocks. Only the event loop may acquire and release objects.
 */
final class AnswerQueue {
    private final ManyToOneConcurrentArrayQueue<Answer> queue;
    private final ArrayDeque<Answer> pool = new ArrayDeque<>();
    private final AtomicBoolean awake = new AtomicBoolean();
    private final Runnable wake;
    private final int capacity;
    private int made;

    /** {@code wake} must schedule {@link #drain} on the event loop, and be callable from any thread. */
    AnswerQueue(final int capacity, final Runnable wake) {
        this.capacity = capacity;
        this.queue = new ManyToOneConcurrentArrayQueue<>(capacity);
        this.wake = wake;
    }

    /** Acquires {@code count} objects from the pool. If too few are free, acquires none and returns false. */
    boolean take(final Answer[] answers, final int count) {
        while (pool.size() < count && made < capacity) {
            pool.add(new Answer(this));
            made++;
        }
        if (pool.size() < count) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            answers[i] = pool.poll();
        }
        return true;
    }

    void giveBack(final Answer answer) {
        answer.session = null;
        pool.add(answer);
    }

    /** Queues a completed response. May be called from any thread. */
    void add(final Answer answer) {
        queue.offer(answer);
        if (awake.compareAndSet(false, true)) {
            wake.run();
        }
    }

    /** Delivers the completed responses and returns them to the pool. Runs on the event loop. */
    void drain(final Consumer<Answer> consumer) {
        awake.set(false);
        Answer answer;
        while ((answer = queue.poll()) != null) {
            consumer.accept(answer);
            giveBack(answer);
        }
    }

    int underWay() {
        return made - pool.size();
    }
}
