package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.client.journal.FrameReader;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.protocol.EncodingVersions;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;

/**
 * The two calls of a journal reader whose signatures changed with encoding version 11. A benchmark that runs on the
 * jars of an earlier build reaches that build's forms by reflection. The class is public because {@link FrameStore} has
 * another package there.
 */
public final class ReaderCalls {
    private static final boolean IS_EARLIER_BUILD = EncodingVersions.LAST < EncodingVersions.GROUPS;
    private static final MethodHandle EARLIER_FRAME_END = IS_EARLIER_BUILD ? findEarlierFrameEnd() : null;

    private ReaderCalls() {}

    /** Tells a handler that a frame has ended. */
    public static void endFrame(
            final JournalHandler handler, final FrameReader frame, final long position, final long chainHash) {
        if (!IS_EARLIER_BUILD) {
            handler.onFrameEnd(frame.lastSequence(), position, chainHash);
            return;
        }
        try {
            EARLIER_FRAME_END.invokeExact(handler, frame.lastSequence(), position, chainHash, frame.isLastOfCommand());
        } catch (final Throwable ex) {
            throw new IllegalStateException("the earlier build failed at the end of a frame", ex);
        }
    }

    /** Returns the status of a healthy reader. */
    public static JournalReaderStatus connected(final JournalPoint point) {
        if (!IS_EARLIER_BUILD) {
            return new JournalReaderStatus(true, true, false, List.of(0), point, 0, 0, null, "");
        }
        try {
            return (JournalReaderStatus) JournalReaderStatus.class.getConstructors()[0].newInstance(
                    true, true, List.of(0), point, 0L, 0L, null, "");
        } catch (final ReflectiveOperationException ex) {
            throw new IllegalStateException("the earlier build has another reader status than 0.3.0", ex);
        }
    }

    private static MethodHandle findEarlierFrameEnd() {
        final MethodType type = MethodType.methodType(void.class, long.class, long.class, long.class, boolean.class);
        try {
            return MethodHandles.publicLookup().findVirtual(JournalHandler.class, "onFrameEnd", type);
        } catch (final ReflectiveOperationException ex) {
            throw new IllegalStateException("the earlier build has another journal handler than 0.3.0", ex);
        }
    }
}
