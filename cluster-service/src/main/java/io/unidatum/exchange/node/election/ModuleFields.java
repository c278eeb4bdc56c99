package io.unidatum.exchange.node.election;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.status.ReadableCounter;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.agrona.LangUtil;

/**
 * What {@link LeaderChange} needs of a consensus module, for which Aeron has no hook. A version that lacks one of these
 * fields ends the node at its start. Confined to the module's thread.
 */
final class ModuleFields {
    private final Object agent;
    private final Field slowTickDeadline;
    private final Field members;
    private final Field appendPosition;
    private final Object ingress;
    private final Field ingressSubscription;
    private final Object logPublisher;
    private final Method logPosition;
    private final Method enterElection;

    ModuleFields(final ConsensusModule module) {
        try {
            agent = field(module, "conductor").get(module);
            slowTickDeadline = field(agent, "slowTickDeadlineNs");
            members = field(agent, "activeMembers");
            appendPosition = field(agent, "appendPosition");
            ingress = field(agent, "ingressAdapter").get(agent);
            ingressSubscription = field(ingress, "subscription");
            logPublisher = field(agent, "logPublisher").get(agent);
            logPosition = method(logPublisher, "position");
            enterElection = method(agent, "enterElection", boolean.class, String.class);
        } catch (final ReflectiveOperationException ex) {
            throw unknownVersion(ex);
        }
    }

    /** Has the next cycle look at the driver's and the archive's news and at the sessions. */
    void tickSoon() {
        set(slowTickDeadline, agent, 0L);
    }

    ClusterMember[] members() {
        return (ClusterMember[]) get(members);
    }

    /** How far the archive has recorded the log; -1 while it does not record. */
    long recordedPosition() {
        return get(appendPosition) instanceof ReadableCounter counter ? counter.get() : -1;
    }

    /** How far a leader has written the log. */
    long writtenPosition() {
        return (Long) call(logPosition, logPublisher);
    }

    /** Reads no more commands. The subscription stays open: a leader would take its end for that of the sessions. */
    void ignoreIngress() {
        set(ingressSubscription, ingress, null);
    }

    /** Begins an election as if the leader had ended its log: nobody waits for that member's vote. */
    void electWithoutLeader() {
        call(enterElection, agent, true, "log disconnected from leader: eos=true");
    }

    private Object get(final Field field) {
        try {
            return field.get(agent);
        } catch (final IllegalAccessException ex) {
            throw unknownVersion(ex);
        }
    }

    private static void set(final Field field, final Object owner, final Object value) {
        try {
            field.set(owner, value);
        } catch (final IllegalAccessException ex) {
            throw unknownVersion(ex);
        }
    }

    private static Object call(final Method method, final Object owner, final Object... arguments) {
        try {
            return method.invoke(owner, arguments);
        } catch (final InvocationTargetException ex) {
            LangUtil.rethrowUnchecked(ex.getCause());
            return null;
        } catch (final IllegalAccessException ex) {
            throw unknownVersion(ex);
        }
    }

    private static Field field(final Object owner, final String name) throws NoSuchFieldException {
        final Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static Method method(final Object owner, final String name, final Class<?>... parameters)
            throws NoSuchMethodException {
        final Method method = owner.getClass().getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }

    private static IllegalStateException unknownVersion(final ReflectiveOperationException cause) {
        return new IllegalStateException("this version of Aeron's consensus module is not known: " + cause, cause);
    }
}
