package io.unidatum.exchange.gateway.protocol.fix.session;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Keeps the writes of a port's sessions open until the event loop has run the tasks that are already queued, and then
 * passes them on together. Reports that arise together thus share one commit and one copy of their session's state,
 * and a lone report waits for nothing. Confined to the port's event loop.
 */
final class WriteCollector {
    /** Bounds the size of a statement, and the time for which a long task keeps the writer idle. */
    static final int MAX_CHANGES = 1_000;

    private final Set<SessionWrite> open = new LinkedHashSet<>();
    private final Executor loop;
    private final Consumer<List<SessionWrite>> writer;
    private int changes;

    WriteCollector(final Executor loop, final Consumer<List<SessionWrite>> writer) {
        this.loop = loop;
        this.writer = writer;
    }

    /** Called for each change of a write that is not sealed. */
    void onChanged(final SessionWrite write) {
        if (open.isEmpty()) {
            loop.execute(this::flush);
        }
        open.add(write);
        if (++changes == MAX_CHANGES) {
            flush();
        }
    }

    /** Seals the open writes and passes them to the writer. */
    void flush() {
        if (open.isEmpty()) {
            return;
        }
        final List<SessionWrite> writes = List.copyOf(open);
        open.clear();
        changes = 0;
        writes.forEach(SessionWrite::seal);
        writer.accept(writes);
    }
}
