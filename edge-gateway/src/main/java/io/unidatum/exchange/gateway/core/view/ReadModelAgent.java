package io.unidatum.exchange.gateway.core.view;

import io.unidatum.exchange.client.journal.FaultPolicy;
import io.unidatum.exchange.client.journal.FollowedState;
import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.client.journal.JournalFault;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.client.journal.StateFollower;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.ExchangeViewListener;
import io.unidatum.exchange.client.view.PrincipalView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.sbe.common.Role;
import java.time.Duration;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the exchange view: loads a state image, follows the journal live from the leader, and runs queries. All
 * access to the view happens on this agent's thread.
 *
 * <p>If the journal has been trimmed past the view's position, the agent reloads from a newer image. If the histories
 * diverge, it stops and reports the fault.
 *
 * <p>A view below {@link EncodingVersions#MIN_SERVED} is followed, but counts as loaded only when its version rises.
 * Until then the gateway knows no key and no market, and so serves nothing.
 */
public final class ReadModelAgent implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(ReadModelAgent.class);
    private static final String CATCHING_UP = "is catching up with the journal";
    private static final int QUERIES_PER_STEP = 256;
    private static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long COMPLETION_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long TRADING_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int FEEDS = 2;

    private final StateFollower follower;
    /** Every image is loaded into this one view, so that nothing can keep an old copy of the state alive. */
    private final ExchangeView view;

    private final FlowControl flow;
    private final Function<ExchangeView, CompletableFuture<?>> onLoaded;
    private final Supplier<CompletableFuture<Long>> journalEnd;
    private final String publicKeyHex;
    private final ViewAge age;
    private final ManyToOneConcurrentLinkedQueue<Runnable> tasks = new ManyToOneConcurrentLinkedQueue<>();
    private final ManyToOneConcurrentLinkedQueue<ViewQuery<?>> queue = new ManyToOneConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> historyLost = new CompletableFuture<>();
    private final PriorityQueue<ViewQuery<?>> waiting =
            new PriorityQueue<>(Comparator.comparingLong((ViewQuery<?> query) -> query.minSequence()));

    private boolean isLoaded;
    private CompletableFuture<?> completion;
    private long loadedNs;
    private long nextCheckNs = System.nanoTime();
    private volatile boolean stopped;
    private volatile Thread thread;
    private volatile boolean caughtUp;
    private volatile boolean isCutOff;
    private volatile long sequence;
    private volatile long lastEventNs = System.nanoTime() - TRADING_NS;
    private volatile int encodingVersion;
    private volatile ReadModelStatus status = ReadModelStatus.none(0, 0, "looking for a state image");

    /**
     * Creates the agent, which stays idle until its first duty cycle.
     *
     * @param view an empty view without a listener.
     * @param eventLoops the threads that receive events and query results; the agent slows down to their pace.
     * @param onLoaded called on the agent's thread whenever the view counts as newly loaded. It may set the view's
     *     listener. Queries are held back for a bounded time until its future completes.
     * @param journalEnd queries the cluster for the journal's last sequence.
     * @param publicKeyHex the gateway's own public key, in hex.
     */
    public ReadModelAgent(
            final List<MemberEndpoints> members,
            final String aeronDirectoryName,
            final String replayHost,
            final ExchangeView view,
            final List<Executor> eventLoops,
            final Function<ExchangeView, CompletableFuture<?>> onLoaded,
            final Supplier<CompletableFuture<Long>> journalEnd,
            final String publicKeyHex) {
        this.follower = new StateFollower(
                        new JournalAccess(members, aeronDirectoryName, replayHost),
                        FEEDS,
                        FaultPolicy.RELOAD_IF_TRIMMED,
                        new FollowedView())
                .live();
        this.view = view;
        this.flow = new FlowControl(eventLoops);
        this.onLoaded = onLoaded;
        this.journalEnd = journalEnd;
        this.publicKeyHex = publicKeyHex;
        this.age = new ViewAge(
                () -> journalEnd.get().whenComplete((end, failure) -> LockSupport.unpark(thread)), nextCheckNs);
    }

    @Override
    public void onStart() {
        thread = Thread.currentThread();
    }

    @Override
    public int doWork() {
        final int work = flow.hasRoom() ? follow() : 0;
        final long nowNs = System.nanoTime();
        if (nowNs - nextCheckNs >= 0) {
            nextCheckNs = nowNs + CHECK_NS;
            check(nowNs);
        }
        return work + runQueries();
    }

    @Override
    public void onClose() {
        follower.close();
        failAll(ApiError.unavailable("SHUTTING_DOWN", "this gateway is closing: try again, or use another one"));
    }

    @Override
    public String roleName() {
        return "read-model";
    }

    /** Returns the status, which is refreshed every 50 ms. May be called from any thread. */
    public ReadModelStatus status() {
        return status;
    }

    /** Whether the agent is looking for a state image or loading one, which blocks its thread. Thread safe. */
    public boolean isLoadingImage() {
        return !stopped && !follower.isLoaded();
    }

    /** Completes on the read model's thread if the cluster's history turns out to contradict the view. */
    public CompletionStage<Void> historyLost() {
        return historyLost;
    }

    /** Whether events have arrived just now, from the orders of any gateway. Thread safe. */
    public boolean isTrading() {
        return System.nanoTime() - lastEventNs < TRADING_NS;
    }

    long sequence() {
        return sequence;
    }

    int encodingVersion() {
        return encodingVersion;
    }

    void execute(final Runnable task) {
        tasks.offer(task);
        LockSupport.unpark(thread);
    }

    void admitList(final int orders) {
        flow.admitList(orders);
    }

    boolean hasCaughtUp() {
        return caughtUp;
    }

    boolean hasCurrentKeys() {
        return !stopped && age.hasCaughtUp(System.nanoTime());
    }

    ViewAge.State streamState() {
        return age.streamState(System.nanoTime());
    }

    boolean isCutOff() {
        return isCutOff;
    }

    CompletableFuture<Long> journalEnd() {
        return journalEnd
                .get()
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        ApiError.unavailable("NO_LEADER", "the cluster does not answer: try again in a moment")));
    }

    <T> CompletableFuture<T> query(
            final long minSequence, final Duration wait, final Function<ExchangeView, T> function) {
        if (!caughtUp) {
            return CompletableFuture.failedFuture(catchingUp());
        }
        final CompletableFuture<T> result = new CompletableFuture<>();
        queue.offer(new ViewQuery<>(minSequence, System.nanoTime() + wait.toNanos(), function, result));
        // Wake the thread only if the query can run now. Other queries are checked after the next journal poll, at most
        // one idle period later.
        if (minSequence <= sequence) {
            LockSupport.unpark(thread);
        }
        return result;
    }

    private int follow() {
        final long before = view.sequence();
        final int work = follower.doWork();
        if (isLoaded) {
            encodingVersion = view.encodingVersion();
        }
        if (view.sequence() != before) {
            lastEventNs = System.nanoTime();
        }
        // This overcounts events when a reload or a gap makes the sequence jump. The only effect is a pause until the
        // event loops have run their queued tasks.
        flow.onEvents(Math.max(0, view.sequence() - before));
        return work;
    }

    private void check(final long nowNs) {
        expire(nowNs);
        final JournalReaderStatus now = follower.status();
        if (follower.isLoaded() && !isLoaded) {
            status = belowServedVersion(now);
        } else if (follower.isLoaded()) {
            final boolean isPast = !caughtUp || age.state(nowNs) == ViewAge.State.CATCHING_UP;
            status = new ReadModelStatus(
                    !isPast,
                    now.connected(),
                    now.live(),
                    now.memberIds(),
                    view.sequence(),
                    view.time(),
                    now.lagBytes(),
                    now.problem().isEmpty() ? problem(isPast) : now.problem(),
                    caughtUp,
                    isAuthorised(),
                    false);
        } else if (now.fault() == null) {
            status = ReadModelStatus.none(sequence, status.timeNs(), now.problem());
        }
    }

    /** An upgrade is known to be missing only at the journal's end, because any later event may raise the version. */
    private ReadModelStatus belowServedVersion(final JournalReaderStatus reader) {
        if (reader.live() || reader.lagBytes() == 0) {
            return ReadModelStatus.awaitingUpgrade(view.sequence(), view.time());
        }
        final String problem = reader.problem().isEmpty() ? CATCHING_UP : reader.problem();
        return ReadModelStatus.none(view.sequence(), view.time(), problem);
    }

    private boolean isAuthorised() {
        final PrincipalView own = view.principal(publicKeyHex);
        return own != null && own.enabled() && own.role() == Role.GATEWAY;
    }

    private String problem(final boolean isPast) {
        if (isPast) {
            return CATCHING_UP;
        }
        return completion.isDone() ? "" : "fills from before the start have not been read from PostgreSQL yet";
    }

    private int runQueries() {
        int count = 0;
        Runnable task;
        // A failed reload leaves part of an image in the view, which tasks must not see.
        final boolean isReloading = !isLoaded && completion != null;
        while (!isReloading && (task = tasks.poll()) != null) {
            task.run();
            count++;
        }
        if (historyLost.isDone()) {
            if (!queue.isEmpty() || !waiting.isEmpty()) {
                failAll(ApiError.historyLost());
            }
            return count;
        }
        ViewQuery<?> query;
        while (count < QUERIES_PER_STEP && (query = queue.poll()) != null) {
            count++;
            waiting.add(query);
        }
        if (!isLoaded) {
            return count;
        }
        // A large command spans many frames, and queries must not see it partially applied.
        if (!view.isBetweenCommands()) {
            // Keep recording progress. Otherwise a long command would be mistaken for a process pause, and the API keys
            // would be treated as stale.
            age.step(System.nanoTime(), sequence);
            return count;
        }
        sequence = view.sequence();
        // Read the clock again, because the process may have been paused during this duty cycle.
        final long nowNs = System.nanoTime();
        age.step(nowNs, sequence);
        final ViewAge.State state = age.state(nowNs);
        final boolean isIncomplete = !caughtUp && !completion.isDone() && nowNs - loadedNs < COMPLETION_NS;
        if (state == ViewAge.State.CATCHING_UP || isIncomplete) {
            return count;
        }
        caughtUp = true;
        isCutOff = state == ViewAge.State.CUT_OFF;
        while (!waiting.isEmpty() && waiting.peek().minSequence() <= sequence && flow.hasRoom()) {
            waiting.poll().run(view);
            count++;
        }
        return count;
    }

    private void expire(final long nowNs) {
        for (final Iterator<ViewQuery<?>> iterator = waiting.iterator(); iterator.hasNext(); ) {
            final ViewQuery<?> query = iterator.next();
            if (nowNs - query.deadlineNs() >= 0) {
                iterator.remove();
                query.result()
                        .completeExceptionally(
                                age.state(nowNs) == ViewAge.State.CATCHING_UP
                                        ? catchingUp()
                                        : sequenceNotReached(query.minSequence()));
            }
        }
    }

    private static ApiException catchingUp() {
        return ApiError.unavailable("STARTING", "this gateway " + CATCHING_UP + ": try again in a moment");
    }

    private ApiException sequenceNotReached(final long minSequence) {
        return ApiError.unavailable(
                "SEQUENCE_NOT_REACHED",
                "this gateway has seen events up to " + sequence + ", not yet " + minSequence + ": try again");
    }

    private void failAll(final ApiException failure) {
        ViewQuery<?> query;
        while ((query = queue.poll()) != null) {
            waiting.add(query);
        }
        waiting.forEach(pending -> pending.result().completeExceptionally(failure));
        waiting.clear();
    }

    /** Exposes a view to queries only once its image is complete and its encoding version is served. */
    private final class FollowedView implements FollowedState, ExchangeViewListener {

        @Override
        public SnapshotMessageHandler reset() {
            // Loading blocks this thread, so queries must be refused rather than queued.
            caughtUp = false;
            age.forget(System.nanoTime());
            failAll(catchingUp());
            isLoaded = false;
            view.clear();
            return view;
        }

        @Override
        public JournalPoint onLoaded(final JournalPoint snapshot) {
            LOGGER.info("event=read_model_loaded image={} sequence={}", snapshot.sequence() > 0, snapshot.sequence());
            view.listener(this);
            exposeIfServed();
            return snapshot;
        }

        @Override
        public void onCommandEnd(final long lastSequence) {
            exposeIfServed();
        }

        private void exposeIfServed() {
            if (isLoaded || view.encodingVersion() < EncodingVersions.MIN_SERVED) {
                return;
            }
            encodingVersion = view.encodingVersion();
            completion = onLoaded.apply(view);
            isLoaded = true;
            loadedNs = System.nanoTime();
            nextCheckNs = loadedNs;
            sequence = view.sequence();
            age.forget(loadedNs);
        }

        @Override
        public JournalHandler journalHandler() {
            return view;
        }

        @Override
        public void onFault(final JournalFault fault, final boolean willReload) {
            stopped = !willReload;
            status = ReadModelStatus.stopped(view.sequence(), view.time(), fault);
            if (fault.isHistoryLost()) {
                historyLost.complete(null);
            }
        }
    }
}
