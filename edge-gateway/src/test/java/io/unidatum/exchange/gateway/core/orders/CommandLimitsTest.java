package io.unidatum.exchange.gateway.core.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.sbe.common.ConnectionState;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CommandLimitsTest {
    private static final long MASTER = 1_001;
    private static final long SUB_ACCOUNT = 1_002;
    private static final long STRANGER = 1_003;
    private static final int FLOOD = 6_000;

    private final CommandEncoder command = new CommandEncoder();
    private long nowNs;
    private final CommandLimits limits =
            new CommandLimits(account -> account == SUB_ACCOUNT ? MASTER : account, () -> nowNs);

    @Test
    void shouldLimitEachKindForEachFirmSeparately() {
        assertLimit(CommandEncoder::openSender, 500, 100);
        assertLimit(CommandEncoder::setDeadManTimer, 5_000, 1_000);
        assertLimit(c -> c.setConnection().state(ConnectionState.OPEN), 2_000, 200);
    }

    @Test
    void shouldLimitTheWithdrawalsOfAllFirmsTogether() {
        assertThat(LongStream.range(0, FLOOD).filter(i -> limits.tryAdmitWithdrawal(STRANGER + i)))
                .hasSize(500);
    }

    @Test
    void shouldNeverRefuseWhatCancelsOrders() {
        final List<Consumer<CommandEncoder>> cancels = List.of(
                CommandEncoder::cancelOrder,
                CommandEncoder::massCancel,
                CommandEncoder::killSwitch,
                c -> c.setConnection().state(ConnectionState.LOST),
                c -> c.setConnection().state(ConnectionState.CLOSED));

        for (final Consumer<CommandEncoder> cancel : cancels) {
            cancel.accept(command);
            assertThat(admitted(MASTER)).isEqualTo(FLOOD);
        }
    }

    private void assertLimit(final Consumer<CommandEncoder> kind, final int burst, final int perSecond) {
        kind.accept(command);
        assertThat(admitted(MASTER)).isEqualTo(burst);
        assertThat(admitted(SUB_ACCOUNT)).isZero();
        assertThat(admitted(STRANGER)).isEqualTo(burst);
        nowNs += TimeUnit.SECONDS.toNanos(1);
        assertThat(admitted(MASTER)).isEqualTo(perSecond);
    }

    private long admitted(final long account) {
        return IntStream.range(0, FLOOD)
                .filter(i -> limits.tryAdmit(account, command.buffer(), 0))
                .count();
    }
}
