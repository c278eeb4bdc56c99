package io.unidatum.exchange.drills.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryRecorderTest {
    private static final RecordedRequest ORDER = RecordedRequest.limit("ab", "c-1", "DEC/USD", "buy", "GTC", 100, 5);
    private static final RecordedResponse ACCEPTED = RecordedResponse.written(
            7, 9, new SeenOrder(17, "partially_filled", 2, 3), List.of(new SeenTrade(4, 100, 2)));

    @TempDir
    private Path folder;

    private Path file() {
        return folder.resolve("history.jsonl");
    }

    @Test
    void shouldReadBackTheRecordedOperations() throws IOException {
        try (HistoryRecorder recorder = HistoryRecorder.create(file())) {
            final Invocation first = recorder.invoke("a", "gateway", 1001, ORDER);
            final Invocation second = recorder.invoke("b", "gateway-1", 1001, RecordedRequest.cancel("cd", 17));
            final Invocation third = recorder.invoke("b", "sbe", 1002, RecordedRequest.readBalance(9));
            recorder.invoke("c", "sbe", 1002, RecordedRequest.amend("ef", 17, 0, 4));
            second.failed("409 ORDER_CLOSED");
            first.ok(ACCEPTED);
            third.ok(RecordedResponse.balances(10, List.of(new SeenBalance("USD", 5, 1))));
            assertThat(recorder.inFlight()).isEqualTo(1);
        }
        final List<Operation> operations = HistoryFile.read(file());
        assertThat(operations).extracting(Operation::id).containsExactly(1L, 2L, 3L, 4L);
        assertThat(operations)
                .extracting(Operation::outcome)
                .containsExactly(Outcome.OK, Outcome.FAILED, Outcome.OK, Outcome.UNKNOWN);
        assertThat(operations.get(0).request()).isEqualTo(ORDER);
        assertThat(operations.get(0).response()).isEqualTo(ACCEPTED);
        assertThat(operations.get(0).completedNs())
                .isGreaterThanOrEqualTo(operations.get(1).completedNs());
        assertThat(operations.get(1).code()).isEqualTo("409 ORDER_CLOSED");
        assertThat(operations.get(2).response().balances()).containsExactly(new SeenBalance("USD", 5, 1));
        assertThat(operations.get(3).completedNs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void shouldRecordOnlyTheFirstOutcome() throws IOException {
        try (HistoryRecorder recorder = HistoryRecorder.create(file())) {
            final Invocation invocation = recorder.invoke("a", "gateway", 1001, ORDER);
            invocation.unknown("timeout");
            invocation.ok(ACCEPTED);
            assertThat(recorder.inFlight()).isZero();
        }
        assertThat(HistoryFile.read(file())).extracting(Operation::outcome).containsExactly(Outcome.UNKNOWN);
    }

    @Test
    void shouldReadAFileThatIsCutOffWithinALine() throws IOException {
        try (HistoryRecorder recorder = HistoryRecorder.create(file())) {
            recorder.invoke("a", "gateway", 1001, ORDER).ok(ACCEPTED);
        }
        final String text = Files.readString(file());
        Files.writeString(file(), text.substring(0, text.length() - 20));
        assertThat(HistoryFile.read(file())).extracting(Operation::outcome).containsExactly(Outcome.UNKNOWN);
    }

    @Test
    void shouldRecordFromManyThreads() throws IOException, InterruptedException {
        final int threads = 4;
        final int each = 5_000;
        try (HistoryRecorder recorder = HistoryRecorder.create(file())) {
            final ExecutorService pool = Executors.newFixedThreadPool(threads);
            final CountDownLatch done = new CountDownLatch(threads);
            for (int i = 0; i < threads; i++) {
                final String client = "client-" + i;
                pool.execute(() -> {
                    for (int j = 0; j < each; j++) {
                        recorder.invoke(client, "gateway", 1001, ORDER).ok(ACCEPTED);
                    }
                    done.countDown();
                });
            }
            assertThat(done.await(30, TimeUnit.SECONDS)).isTrue();
            pool.shutdown();
        }
        final List<Operation> operations = HistoryFile.read(file());
        assertThat(operations).hasSize(threads * each).allMatch(Operation::isOk);
        assertThat(operations).allMatch(operation -> operation.invokedNs() <= operation.completedNs());
    }

    @Test
    void shouldDeriveARequestIdFromItsKey() {
        // The expected id is the first 16 bytes of the SHA-256 of "1001:rent-2026-11".
        assertThat(RequestIds.ofIdempotencyKey(1001, "rent-2026-11")).isEqualTo(EXPECTED_ID);
        assertThat(RequestIds.of(1, -1)).isEqualTo("0000000000000001ffffffffffffffff");
    }

    private static final String EXPECTED_ID = "7a5b3f7b11b7a5c768f27072ad1574e7";
}
