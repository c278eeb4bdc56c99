package io.unidatum.exchange.gateway.protocol.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.LastHttpContent;
import io.unidatum.exchange.runtime.duty.PauseDetector;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks which delays count against input that carries no time. All durations are in ms. */
class InputAgeTest {
    private static final long PAUSE = 36_000;

    private long nowNs;
    private int sockets;
    private final PauseDetector loop = new PauseDetector(() -> nowNs);
    private final InputAge socket = pipelined();

    @Test
    void shouldFindIdleAndBusyConnectionsFresh() {
        run(60_000);
        assertThat(age(socket)).isZero();
        assertThat(sendFor(60_000, socket)).isZero();
        assertThat(socket.needsMark()).isFalse();
    }

    @Test
    void shouldCountAPauseWhetherTheInputOrTheTickComesFirst() {
        run(5_000);
        pause(PAUSE);
        assertThat(age(socket)).isEqualTo(PAUSE);
        loop.tick(sockets);
        assertThat(age(socket)).isEqualTo(PAUSE);
    }

    @Test
    void shouldCountAPauseUntilAMarkFromAfterItIsEchoed() {
        final long earlier = socket.mark();
        pause(PAUSE);
        loop.tick(sockets);
        assertThat(sendFor(60_000, socket)).isEqualTo(PAUSE);

        socket.onEcho(earlier);
        socket.onEcho(Long.MAX_VALUE);
        assertThat(age(socket)).isEqualTo(PAUSE);

        assertThat(socket.needsMark()).isTrue();
        final long mark = socket.mark();
        assertThat(socket.needsMark()).isFalse();
        socket.onEcho(mark);
        assertThat(age(socket)).isZero();
    }

    @Test
    void shouldTrustAClientThatNeverEchoesOnceItHasBeenQuiet() {
        pause(PAUSE);
        loop.tick(sockets);
        run(1_000);
        assertThat(age(socket)).isEqualTo(PAUSE);
        run(2_200);
        assertThat(age(socket)).isZero();
    }

    @Test
    void shouldNotMistakeASecondPauseForQuiet() {
        pause(PAUSE);
        loop.tick(sockets);
        age(socket);
        pause(3_000);
        loop.tick(sockets);
        assertThat(age(socket)).isEqualTo(PAUSE + 3_000);
    }

    @Test
    void shouldNotLetAShortPauseGrowOnABusyConnection() {
        pause(1_500);
        loop.tick(sockets);
        assertThat(sendFor(600_000, socket)).isEqualTo(1_500);
    }

    @Test
    void shouldCountSuspendedReading() {
        socket.onSuspended();
        run(20_000);
        assertThat(age(socket)).isEqualTo(20_000);
        run(5_000);
        socket.onResumed();
        assertThat(sendFor(5_000, socket)).isEqualTo(25_000);
    }

    @Test
    void shouldCountAPauseAgainstTheAcceptBacklogOnly() {
        pause(PAUSE);
        loop.tick(sockets);
        run(1_000);
        assertThat(age(new InputAge(loop))).isEqualTo(PAUSE);
        run(1_200);
        assertThat(age(new InputAge(loop))).isZero();
    }

    @Test
    void shouldChargeANewConnectionOfASlowLoopOnlyWithThePassesThatItCanHaveWaited() {
        assertThat(ageAfterPassesOf(1_500)).isEqualTo(3 * 1_500);

        // One poll returns 1,024 sockets at most.
        sockets = 5_000;
        assertThat(ageAfterPassesOf(1_500)).isEqualTo(7 * 1_500);
    }

    private long ageAfterPassesOf(final long duration) {
        for (int pass = 0; pass < 20; pass++) {
            loop.tick(sockets);
            pause(duration);
        }
        return age(new InputAge(loop));
    }

    @Test
    void shouldTrustABusyHttpConnectionUnlessItPipelines() {
        final InputAge inTurns = new InputAge(loop);
        final InputAge atOnce = new InputAge(loop);
        final EmbeddedChannel patient = new EmbeddedChannel(new PipelinedRequests(inTurns));
        for (int i = 0; i < 2; i++) {
            patient.writeInbound(LastHttpContent.EMPTY_LAST_CONTENT);
            patient.writeOutbound(LastHttpContent.EMPTY_LAST_CONTENT);
        }
        new EmbeddedChannel(new PipelinedRequests(atOnce))
                .writeInbound(LastHttpContent.EMPTY_LAST_CONTENT, LastHttpContent.EMPTY_LAST_CONTENT);

        pause(PAUSE);
        loop.tick(sockets);
        assertThat(age(inTurns)).isEqualTo(PAUSE);
        assertThat(sendFor(5_000, atOnce)).isEqualTo(PAUSE);
        assertThat(age(inTurns)).isZero();
    }

    private InputAge pipelined() {
        final InputAge age = new InputAge(loop);
        age.onPipelining();
        return age;
    }

    private void pause(final long duration) {
        nowNs += TimeUnit.MILLISECONDS.toNanos(duration);
    }

    private void run(final long duration) {
        for (long elapsed = 0; elapsed < duration; elapsed += PauseDetector.TICK_MS) {
            pause(PauseDetector.TICK_MS);
            loop.tick(sockets);
        }
    }

    /** Sends a message at every tick, and returns the age of the last. */
    private long sendFor(final long duration, final InputAge connection) {
        for (long elapsed = 0; elapsed < duration; elapsed += PauseDetector.TICK_MS) {
            age(connection);
            run(PauseDetector.TICK_MS);
        }
        return age(connection);
    }

    private static long age(final InputAge connection) {
        return TimeUnit.NANOSECONDS.toMillis(connection.ageOfInputNs());
    }
}
