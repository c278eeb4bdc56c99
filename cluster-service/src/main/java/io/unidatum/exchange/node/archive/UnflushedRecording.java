package io.unidatum.exchange.node.archive;

import io.aeron.archive.Archive;
import io.aeron.driver.DutyCycleTracker;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentRunner;

/**
 * Exempts one recording from the archive's flush after each write. Aeron has one sync level for all recordings, so this
 * reaches into its fields. That has to happen on the archive's thread, which calls its tracker once a duty cycle.
 */
public final class UnflushedRecording extends DutyCycleTracker {
    private final AtomicReference<Wish> wish = new AtomicReference<>();

    /**
     * Takes effect soon, and lasts until the recording stops. Any thread.
     *
     * @param archive whose conductor's tracker is of this class.
     */
    public static void exempt(final Archive archive, final long recordingId) {
        final AgentInvoker invoker = archive.invoker();
        final Object conductor;
        final Map<?, ?> sessions;
        try {
            conductor = invoker != null
                    ? invoker.agent()
                    : ((AgentRunner) field(Archive.class, "conductorRunner").get(archive)).agent();
            sessions = (Map<?, ?>) field(conductor.getClass().getSuperclass(), "recordingSessionByIdMap")
                    .get(conductor);
        } catch (final ReflectiveOperationException ex) {
            throw unknownVersion(ex);
        }
        ((UnflushedRecording) archive.context().conductorDutyCycleTracker()).wish.set(new Wish(sessions, recordingId));
    }

    @Override
    public void reportMeasurement(final long durationNs) {
        final Wish open = wish.get() == null ? null : wish.getAndSet(null);
        final Object session = open == null ? null : open.sessions().get(open.recordingId());
        if (session == null) {
            return;
        }
        try {
            final Object writer = field(session.getClass(), "recordingWriter").get(session);
            field(writer.getClass(), "forceWrites").setBoolean(writer, false);
        } catch (final ReflectiveOperationException ex) {
            throw unknownVersion(ex);
        }
    }

    private static Field field(final Class<?> owner, final String name) throws NoSuchFieldException {
        final Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static IllegalStateException unknownVersion(final ReflectiveOperationException cause) {
        return new IllegalStateException("this version of Aeron cannot leave a recording unflushed: " + cause, cause);
    }

    private record Wish(Map<?, ?> sessions, long recordingId) {}
}
