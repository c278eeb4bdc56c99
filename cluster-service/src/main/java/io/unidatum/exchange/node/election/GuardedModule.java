package io.unidatum.exchange.node.election;

import io.aeron.FragmentAssembler;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.driver.DutyCycleTracker;
import io.aeron.logbuffer.FragmentHandler;
import java.lang.reflect.Field;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Puts a {@link TermGuard} and a {@link TermStart} before a consensus module. Aeron has no hook for that, so this
 * reaches into its fields: a version that lacks them ends the node at its start, and in every test.
 */
public final class GuardedModule implements TermGuard.Member {
    private final ConsensusModule.Context context;
    private final Map<?, ?> members;
    private final UnsafeBuffer announcement =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + RequestVoteEncoder.BLOCK_LENGTH]);
    private final RequestVoteEncoder request = new RequestVoteEncoder();

    private GuardedModule(final ConsensusModule.Context context, final Map<?, ?> members) {
        this.context = context;
        this.members = members;
        request.wrapAndApplyHeader(announcement, 0, new MessageHeaderEncoder())
                .logLeadershipTermId(TermGuard.NO_LOG)
                .logPosition(TermGuard.NO_LOG)
                .candidateMemberId(context.clusterMemberId())
                .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
    }

    /** Starts a module. It hears no member before its service has started, and by then it is guarded. */
    public static ConsensusModule launch(final ConsensusModule.Context context) {
        final ConsensusModule module = ConsensusModule.launch(context);
        try {
            final Object agent = field(module, "conductor").get(module);
            final Map<?, ?> members =
                    (Map<?, ?>) field(agent, "clusterMemberByIdMap").get(agent);
            final FragmentHandler adapter =
                    (FragmentHandler) field(agent, "consensusAdapter").get(agent);
            final TermStart start = new TermStart(context, members, new ElectionFields(agent), adapter);
            final TermGuard guard = new TermGuard(new GuardedModule(context, members), start);
            field(agent, "dutyCycleTracker").set(agent, beforeEachCycle(start::step, context.dutyCycleTracker()));
            field(adapter, "fragmentAssembler").set(adapter, new FragmentAssembler(guard));
            return module;
        } catch (final ReflectiveOperationException ex) {
            module.close();
            throw new IllegalStateException("this version of Aeron cannot be guarded: " + ex, ex);
        }
    }

    @Override
    public ElectionState state() {
        return ElectionState.get(context.electionStateCounter());
    }

    @Override
    public long ballotTerm() {
        return context.nodeStateFile().candidateTerm().candidateTermId();
    }

    @Override
    public long endOfTerm(final long term) {
        final RecordingLog.Entry next = context.recordingLog().findTermEntry(term + 1);
        return next == null ? Long.MAX_VALUE : next.termBaseLogPosition;
    }

    @Override
    public void announce(final int memberId, final long term) {
        if (members.get(memberId) instanceof ClusterMember member && member.publication() != null) {
            request.candidateTermId(term);
            // If it is not taken, the leader's next message brings another.
            member.publication().offer(announcement);
        }
    }

    private static DutyCycleTracker beforeEachCycle(final Runnable step, final DutyCycleTracker tracker) {
        return new DutyCycleTracker() {
            private boolean hasBegun;

            @Override
            public void reportMeasurement(final long durationNs) {
                // The first is measured from time 0.
                tracker.reportMeasurement(hasBegun ? durationNs : 0);
                hasBegun = true;
                step.run();
            }
        };
    }

    private static Field field(final Object owner, final String name) throws NoSuchFieldException {
        final Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
