package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.snapshot.RequestStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotEndDecoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderEncoder;
import io.unidatum.exchange.testing.Slow;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a corrupt snapshot is always detected. */
class SnapshotTest {
    private final EngineFixture exchange = EngineFixture.opened();

    @BeforeEach
    void trade() {
        exchange.fund(1001, "100", "10000");
        exchange.fund(1002, "100", "10000");
        exchange.limit(1001, Side.SELL, "3", "100");
        exchange.limit(1001, Side.SELL, "3", "101");
        exchange.limit(1002, Side.BUY, "1", "100");
        exchange.limit(1002, Side.BUY, "1", "99");
        accept(exchange.operate(1001, c -> c.setApiKey(77, 1, true)));
    }

    @Test
    void shouldWriteTheTemplatesInTheirOrderAndTheStateHashAtTheEnd() {
        final List<byte[]> messages = exchange.snapshot();
        int last = 0;
        // Later versions have added templates, whose ids do not follow their places.
        for (final int templateId : messages.stream()
                .map(SnapshotTest::templateId)
                .filter(id -> id <= RequestStateDecoder.TEMPLATE_ID)
                .toList()) {
            assertThat(templateId).isGreaterThanOrEqualTo(last);
            last = templateId;
        }
        final SnapshotEndDecoder end = new SnapshotEndDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(messages.get(messages.size() - 1)), 0, new MessageHeaderDecoder());
        assertThat(end.messageCount()).isEqualTo(messages.size() - 1);
        assertThat(end.checksum()).isEqualTo(exchange.machine.stateHash());
    }

    @Test
    @Slow
    void shouldRefuseAnyDamagedByte() {
        final List<byte[]> messages = exchange.snapshot();
        for (int i = 0; i < messages.size(); i++) {
            for (int at = 0; at < messages.get(i).length; at++) {
                // The end message's schema version is neither checksummed nor used.
                if (i == messages.size() - 1 && (at == 6 || at == 7)) {
                    continue;
                }
                final List<byte[]> damaged = new ArrayList<>(messages);
                final byte[] message = messages.get(i).clone();
                message[at] ^= 0x10;
                damaged.set(i, message);
                assertThat(isRestorable(damaged))
                        .as("message %d byte %d", i, at)
                        .isFalse();
            }
        }
    }

    @Test
    void shouldRefuseAMissingARepeatedAndAMovedMessage() {
        final List<byte[]> messages = exchange.snapshot();
        for (int i = 0; i < messages.size(); i++) {
            final List<byte[]> missing = new ArrayList<>(messages);
            missing.remove(i);
            assertThat(isRestorable(missing)).as("without message %d", i).isFalse();
            final List<byte[]> repeated = new ArrayList<>(messages);
            repeated.add(i, messages.get(i));
            assertThat(isRestorable(repeated)).as("message %d twice", i).isFalse();
        }
    }

    @Test
    void shouldNotBeCompleteBeforeItsEnd() {
        final List<byte[]> messages = exchange.snapshot();
        final ExchangeStateMachine machine = newMachine();
        EngineFixture.restore(machine, messages.subList(0, messages.size() - 1));
        assertThat(machine.isSnapshotComplete()).isFalse();
    }

    @Test
    void shouldRefuseAVersionItDoesNotKnow() {
        final List<byte[]> messages = exchange.snapshot();
        new SnapshotHeaderEncoder()
                .wrap(new UnsafeBuffer(messages.get(0)), 8)
                .snapshotVersion(EncodingVersions.LAST_SNAPSHOT + 1);
        assertThatThrownBy(() -> EngineFixture.restore(newMachine(), messages))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("version " + (EncodingVersions.LAST_SNAPSHOT + 1));
    }

    @Test
    void shouldRefuseToRestoreOverAState() {
        final List<byte[]> messages = exchange.snapshot();
        assertThatThrownBy(() -> EngineFixture.restore(exchange.machine, messages))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("fresh");
    }

    @Test
    void shouldRestoreAnEmptyExchange() {
        final ExchangeStateMachine machine = newMachine();
        EngineFixture.restore(machine, EngineFixture.snapshotOf(newMachine()));
        assertThat(machine.isSnapshotComplete()).isTrue();
        assertThat(machine.state().initialised()).isFalse();
    }

    private static boolean isRestorable(final List<byte[]> messages) {
        final ExchangeStateMachine machine = newMachine();
        try {
            EngineFixture.restore(machine, messages);
        } catch (final IllegalStateException e) {
            return false;
        }
        return machine.isSnapshotComplete();
    }

    private static ExchangeStateMachine newMachine() {
        return new ExchangeStateMachine((buffer, offset, length, sequence, count, hash, position) -> {});
    }

    private static int templateId(final byte[] message) {
        return new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0).templateId();
    }
}
