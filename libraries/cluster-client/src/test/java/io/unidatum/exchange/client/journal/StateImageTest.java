package io.unidatum.exchange.client.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.ExclusivePublication;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StateImageTest {
    private static final JournalPoint OLD = new JournalPoint(10, 320, 1);
    private static final JournalPoint NEW = new JournalPoint(20, 640, 2);

    private final List<TestMember> members = new ArrayList<>();
    private final List<MemberEndpoints> endpoints = MemberEndpoints.parse("127.0.0.1,127.0.0.1", FreePorts.basePort(2));
    private final ExchangeView view = new ExchangeView();
    private ClientDriver driver;

    @BeforeEach
    void launchDriver() {
        driver = ClientDriver.launch(new ClientDriverContext());
    }

    @AfterEach
    void closeAll() {
        CloseHelper.quietClose(driver);
        CloseHelper.quietCloseAll(members);
    }

    @Test
    void shouldLoadTheNewestSnapshotOfAnyMember() throws IOException {
        record(member(0), OLD, "OLD");
        record(member(1), OLD, "OLD");
        record(members.get(1), NEW, "NEW");
        assertThat(StateImage.load(journal(), view)).contains(NEW);
        assertThat(view.sequence()).isEqualTo(20);
        assertThat(view.asset(1).name()).isEqualTo("NEW");
    }

    @Test
    void shouldSkipASnapshotThatIsStillBeingRecorded() throws IOException {
        final TestMember member = member(0);
        record(member, OLD, "OLD");
        final ExclusivePublication publication = member.startSnapshot();
        for (final UnsafeBuffer message : new TestSnapshot(NEW, "NEW").messages()) {
            member.offer(publication, message, 0, message.capacity());
        }

        assertThat(StateImage.load(journal(), view)).contains(OLD);
    }

    @Test
    @Slow
    void shouldSkipADamagedSnapshot() throws IOException {
        final TestMember member = member(0);
        record(member, OLD, "OLD");
        final List<UnsafeBuffer> damaged = new TestSnapshot(NEW, "NEW", "BAD").messages();
        damaged.remove(1);
        record(member, damaged);
        final List<UnsafeBuffer> cutOff = new TestSnapshot(NEW, "NEW").messages();
        cutOff.remove(2);
        record(member, cutOff);
        record(member, List.of());

        final JournalAccess withOneDown = journal(endpoints);
        assertThat(StateImage.load(withOneDown, view)).contains(OLD);
        assertThat(view.sequence()).isEqualTo(10);
        assertThat(view.assets()).hasSize(1);
        assertThat(view.asset("OLD")).isNotNull();
    }

    @Test
    void shouldDeliverNothingFromASnapshotThatTurnsOutToBeDamaged() throws IOException {
        final List<UnsafeBuffer> cutOff = new TestSnapshot(NEW, "NEW", "BAD").messages();
        cutOff.remove(cutOff.size() - 1);
        record(member(0), cutOff);

        assertThat(StateImage.load(journal(), view)).isEmpty();
        assertThat(view.sequence()).isZero();
        assertThat(view.assets()).isEmpty();
    }

    @Test
    @Slow
    void shouldWaitForALargeSnapshotWhileItMakesProgress() throws IOException {
        final String[] assets = new String[20_000];
        Arrays.fill(assets, "MANY");
        record(member(0), new TestSnapshot(NEW, assets).messages());
        final AtomicInteger received = new AtomicInteger();

        final Optional<JournalPoint> point =
                StateImage.load(journal(), 1_000_000_000L, (templateId, buffer, offset, blockLength, version) -> {
                    if (received.incrementAndGet() == 1) {
                        // Simulate a handler that blocks for longer than a member's silence timeout.
                        LockSupport.parkNanos(1_500_000_000L);
                    }
                });

        assertThat(point).contains(NEW);
        assertThat(received).hasValue(20_002);
    }

    @Test
    @Slow
    void shouldFindNothingWhereNoSnapshotWasTaken() throws IOException {
        member(0);
        final JournalAccess withOneDown = journal(endpoints);

        assertThat(StateImage.load(withOneDown, view)).isEmpty();
    }

    @Test
    void shouldFailIfNoArchiveResponds() {
        assertThatThrownBy(() -> StateImage.load(journal(), 300_000_000L, view))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no member's archive answers");
    }

    @Test
    void shouldRethrowTheHandlersException() throws IOException {
        record(member(0), OLD, "OLD");
        final IllegalStateException failure = new IllegalStateException("no room");
        assertThatThrownBy(() -> StateImage.load(journal(), (templateId, buffer, offset, blockLength, version) -> {
                    throw failure;
                }))
                .isSameAs(failure);
    }

    private JournalAccess journal() {
        // Omit members that are not running, because each adds a second of waiting.
        return journal(members.size() == 1 ? endpoints.subList(0, 1) : endpoints);
    }

    private JournalAccess journal(final List<MemberEndpoints> asked) {
        return new JournalAccess(asked, driver.aeronDirectoryName(), "127.0.0.1");
    }

    private TestMember member(final int index) throws IOException {
        final TestMember member = new TestMember(endpoints.get(index));
        members.add(member);
        return member;
    }

    private static void record(final TestMember member, final JournalPoint point, final String asset) {
        record(member, new TestSnapshot(point, asset).messages());
    }

    private static void record(final TestMember member, final List<UnsafeBuffer> messages) {
        final ExclusivePublication publication = member.startSnapshot();
        // Aeron's own messages precede the exchange's. Any message of another schema can represent them.
        final UnsafeBuffer foreign = new UnsafeBuffer(new byte[64]);
        foreign.putShort(4, (short) 111);
        member.offer(publication, foreign, 0, foreign.capacity());
        messages.forEach(message -> member.offer(publication, message, 0, message.capacity()));
        member.finish(publication);
    }
}
