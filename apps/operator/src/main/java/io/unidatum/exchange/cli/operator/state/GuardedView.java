package io.unidatum.exchange.cli.operator.state;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.client.journal.FollowedState;
import io.unidatum.exchange.client.journal.JournalFault;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderDecoder;
import java.lang.ref.SoftReference;
import org.agrona.DirectBuffer;

/**
 * Rebuilds a view from the archives, and fails with an explanatory error if the view outgrows the heap. To detect this,
 * the class holds a spare block of memory through a soft reference, which the JVM clears before it runs out of memory.
 * Not thread safe.
 */
final class GuardedView implements FollowedState, JournalHandler {
    private static final int RESERVE_BYTES = 16 * 1024 * 1024;

    private SoftReference<byte[]> reserve;
    private ExchangeView view;
    private long sequence;
    private boolean isBetweenCommands;

    ExchangeView view() {
        return view;
    }

    /** Returns whether the view has reached the given sequence and is at a command boundary. */
    boolean hasReached(final long minSequence) {
        return sequence >= minSequence && isBetweenCommands;
    }

    @Override
    public SnapshotMessageHandler reset() {
        view = emptyView();
        reserve = new SoftReference<>(new byte[RESERVE_BYTES]);
        return (templateId, buffer, offset, blockLength, version) -> {
            if (templateId == SnapshotHeaderDecoder.TEMPLATE_ID) {
                view = emptyView();
            }
            requireHeap();
            view.onSnapshotMessage(templateId, buffer, offset, blockLength, version);
        };
    }

    @Override
    public JournalPoint onLoaded(final JournalPoint snapshot) {
        sequence = snapshot.sequence();
        isBetweenCommands = true;
        return snapshot;
    }

    @Override
    public JournalHandler journalHandler() {
        return this;
    }

    @Override
    public void onFault(final JournalFault fault, final boolean willReload) {
        view = null;
    }

    @Override
    public void onEvent(
            final long eventSequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        isBetweenCommands = false;
        view.onEvent(eventSequence, time, templateId, buffer, offset, blockLength, version);
    }

    @Override
    public void onCommandEnd(final long lastSequence) {
        view.onCommandEnd(lastSequence);
        isBetweenCommands = true;
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        requireHeap();
        view.onFrameEnd(lastSequence, position, chainHash);
        sequence = lastSequence;
    }

    /** Creates a view that does not spend memory on closed orders and fills. */
    private static ExchangeView emptyView() {
        return new ExchangeView(0);
    }

    private void requireHeap() {
        if (reserve.get() != null) {
            return;
        }
        final Runtime runtime = Runtime.getRuntime();
        final long usedBytes = runtime.totalMemory() - runtime.freeMemory();
        if (usedBytes < runtime.maxMemory() / 2) {
            // The JVM also clears soft references that have merely not been used for a while.
            reserve = new SoftReference<>(new byte[RESERVE_BYTES]);
            return;
        }
        view = null;
        throw new UserError("the whole state does not fit into this process's heap. With an operator's key"
                + " (OPERATOR_KEY_FILE), only the required part is read. Otherwise, set"
                + " EXCHANGE_JAVA_OPTS=-Xmx to the size of a gateway's heap");
    }
}
