package io.unidatum.exchange.cli.operator.drill;

import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Daemons;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Feeds a {@link Timeline}. Each part is polled by its own thread, so that a silent one does not delay the others. */
final class HealthPoller implements AutoCloseable {
    private static final long PAUSE_MS = 250;

    private final List<Runnable> polls = new ArrayList<>();
    private final Timeline timeline;
    private final ScheduledExecutorService threads;

    /** For each part, the {@link System#nanoTime()} at which its last completed poll began. */
    private final Map<Runnable, Long> beganNs = new ConcurrentHashMap<>();

    /** Takes the gateways' internal addresses too, because a load balancer hides the loss of one. */
    HealthPoller(
            final List<MemberEndpoints> members,
            final PublicApi api,
            final List<String> gateways,
            final Timeline timeline) {
        this.timeline = timeline;
        for (final MemberEndpoints member : members) {
            polls.add(() -> timeline.onNode(
                    member.memberId(), Health.ofPatiently(member.status()).node()));
        }
        for (final String url : api.urls()) {
            polls.add(() -> timeline.onGateway(url, api.health(url)));
        }
        for (final String gateway : gateways) {
            polls.add(() ->
                    timeline.onGateway(gateway, Health.ofPatiently(gateway).body()));
        }
        threads = Executors.newScheduledThreadPool(polls.size(), Daemons.named("health-poller"));
    }

    /** Polls each part once, and then continues in the background. */
    void start() {
        polls.forEach(this::run);
        for (final Runnable poll : polls) {
            threads.scheduleWithFixedDelay(() -> run(poll), PAUSE_MS, PAUSE_MS, TimeUnit.MILLISECONDS);
        }
    }

    Timeline timeline() {
        return timeline;
    }

    /** Whether every part has been asked after the given {@link System#nanoTime()}, and the timeline has the result. */
    boolean hasPolledAfter(final long timeNs) {
        return beganNs.values().stream().allMatch(pollNs -> pollNs - timeNs > 0);
    }

    @Override
    public void close() {
        threads.shutdown();
    }

    private void run(final Runnable poll) {
        final long nowNs = System.nanoTime();
        poll.run();
        beganNs.put(poll, nowNs);
    }
}
