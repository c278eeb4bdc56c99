package io.unidatum.exchange.engine.state;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.TraderCommands.Level;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the commands which reduce risk work while all limits of the state machine are reached at once. */
class ReducingRiskTest {
    private static final int FLOOD = 200;

    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;

    static Stream<Named<Function<Commands, byte[]>>> commands() {
        return Stream.of(
                Named.of("cancel", c -> c.cancel(1, "")),
                Named.of("empty quote", c -> c.massQuote(DEC_USD, 0, SelfTradePrevention.NULL_VAL)),
                Named.of("mass cancel", c -> c.massCancel(0, Side.NULL_VAL)),
                Named.of("firm's mass cancel", c -> c.firmMassCancel(0, Side.NULL_VAL)),
                Named.of("kill switch", c -> c.killSwitch("stop")),
                Named.of("dead-man timer", c -> c.setDeadManTimer(SECOND)),
                Named.of("firm's dead-man timer", c -> c.setFirmDeadManTimer(SECOND)),
                Named.of("logout", c -> c.setConnection(1, 0, ConnectionState.CLOSED)));
    }

    @BeforeEach
    void quoteAndReachEveryLimit() {
        exchange.commands.connectionId = 7;
        accept(exchange.trade(MAKER, c -> c.setConnection(1, 0, ConnectionState.OPEN)));
        accept(exchange.operate(MAKER, c -> c.setAccount(AccountStatus.ACTIVE, 0, 1, 1, "limits")));
        accept(exchange.trade(
                MAKER, c -> c.massQuote(DEC_USD, 0, SelfTradePrevention.NULL_VAL, new Level(BUY, d("99"), d("1")))));
        assertThat(market.sell("1", "101").reason()).isEqualTo(RejectReason.RATE_LIMITED);
        accept(exchange.operate(MAKER, c -> c.setAccountLimits(0, 1, 1, 1)));
        market.set(InstrumentStatus.HALTED);

        accept(exchange.operate(c -> c.setPrincipal(EngineFixture.NODE, Role.NODE, true)));
        accept(exchange.send(EngineFixture.NODE, 0, c -> c.reportSpace(0, true)));
        accept(exchange.send(EngineFixture.NODE, 0, c -> c.reportSpace(1, true)));
        assertThat(market.sell("1", "101").reason()).isEqualTo(RejectReason.ORDER_ENTRY_SUSPENDED);

        accept(exchange.trade(MAKER, c -> c.openSender(CommandRules.MAX_FIRM_WINDOW)));
        assertThat(exchange.trade(MAKER, c -> c.openSender(1)).reason()).isEqualTo(RejectReason.OVERLOADED);

        accept(exchange.operate(c -> c.setCapacity(Capacity.of(resource -> resource == Resource.REQUESTS ? 64 : 1))));
        for (int i = 0; i < FLOOD; i++) {
            assertThat(exchange.cancel(MAKER, 99).reason()).isEqualTo(RejectReason.UNKNOWN_ORDER);
        }
        assertThat(market.sell("1", "101").reason()).isEqualTo(RejectReason.OVERLOADED);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldWithdrawTheQuote(final Function<Commands, byte[]> command) {
        assertThat(exchange.machine.openOrderCount()).isOne();

        accept(exchange.trade(MAKER, command));
        exchange.pass(SECOND);

        assertThat(exchange.machine.openOrderCount()).isZero();
    }
}
