package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.fixture.EngineFixture.ADAPTER;
import static io.unidatum.exchange.engine.fixture.EngineFixture.GATEWAY;
import static io.unidatum.exchange.engine.fixture.EngineFixture.NODE;
import static io.unidatum.exchange.engine.fixture.EngineFixture.OPERATOR;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.Business;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.SampleCommands;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that each command is accepted only from keys with a permitted role. */
class AuthorityTest {
    private static final PrincipalKey STRANGER = new PrincipalKey(0, 0, 0, 1);

    @ParameterizedTest
    @EnumSource(SampleCommands.class)
    void shouldRefuseACommandFromAllOtherRoles(final SampleCommands sample) {
        final EngineFixture exchange = SampleCommands.exchange();
        final Business before = Business.of(exchange.machine);
        for (final PrincipalKey key : SampleCommands.keys()) {
            if (!mayBeSentBy(sample, key)) {
                assertThat(exchange.send(key, sample.account, sample.command).reason())
                        .isEqualTo(RejectReason.NOT_AUTHORISED);
                assertThat(Business.of(exchange.machine)).isEqualTo(before);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(SampleCommands.class)
    void shouldAcceptACommandFromItsRoles(final SampleCommands sample) {
        for (final PrincipalKey key : SampleCommands.keys()) {
            if (mayBeSentBy(sample, key)) {
                final RejectReason reason = SampleCommands.exchange()
                        .send(key, sample.account, sample.command)
                        .reason();
                assertThat(reason).isNotEqualTo(RejectReason.NOT_AUTHORISED);
                if (key == sample.key) {
                    assertThat(reason)
                            .isEqualTo(
                                    sample == SampleCommands.GENESIS
                                            ? RejectReason.ALREADY_INITIALISED
                                            : RejectReason.NONE);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(value = SampleCommands.class, mode = EnumSource.Mode.EXCLUDE, names = "GENESIS")
    void shouldTakeNothingBeforeTheGenesis(final SampleCommands sample) {
        final EngineFixture exchange = new EngineFixture();
        for (final PrincipalKey key : SampleCommands.keys()) {
            assertThat(exchange.send(key, sample.account, sample.command).reason())
                    .isEqualTo(RejectReason.NOT_INITIALISED);
        }
    }

    @ParameterizedTest
    @EnumSource(SampleCommands.class)
    void shouldNotLetAGatewayTouchTheExchangesOwnAccounts(final SampleCommands sample) {
        final EngineFixture exchange = SampleCommands.exchange();
        final Business before = Business.of(exchange.machine);
        for (final long account : new long[] {0, 1, 2, 3, 999}) {
            exchange.send(GATEWAY, account, sample.command);
        }
        assertThat(Business.of(exchange.machine)).isEqualTo(before);
    }

    @Test
    void shouldTakeTheGenesisOnlyFromTheKeyItNames() {
        final EngineFixture exchange = new EngineFixture();
        assertThat(exchange.send(GATEWAY, 0, c -> c.genesis(OPERATOR, "x", 1, 1))
                        .reason())
                .isEqualTo(RejectReason.NOT_AUTHORISED);
        assertThat(exchange.send(PrincipalKey.NONE, 0, c -> c.genesis(PrincipalKey.NONE, "x", 1, 1))
                        .reason())
                .isEqualTo(RejectReason.NOT_AUTHORISED);
        assertThat(exchange.machine.state().initialised()).isFalse();
        accept(exchange.operate(c -> c.genesis(OPERATOR, "x", 1, 1)));
        assertThat(roleOf(exchange, OPERATOR)).isEqualTo(Role.OPERATOR);
        assertThat(exchange.operate(c -> c.genesis(OPERATOR, "y", 1, 1)).reason())
                .isEqualTo(RejectReason.ALREADY_INITIALISED);
        assertThat(exchange.send(STRANGER, 0, c -> c.genesis(STRANGER, "y", 1, 1))
                        .reason())
                .isEqualTo(RejectReason.NOT_AUTHORISED);
    }

    @Test
    void shouldRestrictTheAccountsServiceToUsersAccounts() {
        final EngineFixture exchange = SampleCommands.exchange();
        final PrincipalKey people = new PrincipalKey(5, 5, 5, 5);
        final long person = ReservedAccounts.FIRST_PERSON;
        accept(exchange.operate(c -> c.setPrincipal(people, Role.ACCOUNTS, true)));

        for (final SampleCommands sample : SampleCommands.values()) {
            assertThat(exchange.send(people, sample.account, sample.command).reason())
                    .as(sample.name())
                    .isEqualTo(RejectReason.NOT_AUTHORISED);
        }
        accept(exchange.operate(c -> c.setFeeTier(1, 0, 0)));
        assertThat(exchange.send(people, person, c -> c.createAccount(1)).reason())
                .isEqualTo(RejectReason.UNKNOWN_FEE_TIER);
        assertThat(exchange.send(people, person, c -> c.deposit(1, 5, 99)).reason())
                .isEqualTo(RejectReason.NOT_AUTHORISED);

        accept(exchange.send(people, person, c -> c.createAccount(0)));
        accept(exchange.send(people, person, c -> c.setApiKey(9, 1, true)));
    }

    @Test
    void shouldTakeARoleAway() {
        final EngineFixture exchange = EngineFixture.opened();
        assertThat(roleOf(exchange, GATEWAY)).isNotNull();
        accept(exchange.operate(c -> c.setPrincipal(GATEWAY, Role.GATEWAY, false)));
        assertThat(roleOf(exchange, GATEWAY)).isNull();
        assertThat(exchange.cancel(1001, 1).reason()).isEqualTo(RejectReason.NOT_AUTHORISED);
    }

    @Test
    void shouldNotTakeAwayTheLastOperator() {
        final EngineFixture exchange = EngineFixture.opened();
        assertThat(exchange.operate(c -> c.setPrincipal(OPERATOR, Role.OPERATOR, false))
                        .reason())
                .isEqualTo(RejectReason.LAST_OPERATOR);
        assertThat(exchange.operate(c -> c.setPrincipal(OPERATOR, Role.GATEWAY, true))
                        .reason())
                .isEqualTo(RejectReason.LAST_OPERATOR);
        accept(exchange.operate(c -> c.setPrincipal(STRANGER, Role.OPERATOR, true)));
        accept(exchange.operate(c -> c.setPrincipal(OPERATOR, Role.OPERATOR, false)));
        assertThat(roleOf(exchange, OPERATOR)).isNotEqualTo(Role.OPERATOR);
        assertThat(roleOf(exchange, STRANGER)).isEqualTo(Role.OPERATOR);
    }

    private static boolean mayBeSentBy(final SampleCommands sample, final PrincipalKey key) {
        final Set<SampleCommands> trading = EnumSet.of(
                SampleCommands.NEW_LIMIT,
                SampleCommands.NEW_MARKET,
                SampleCommands.NEW_ICEBERG,
                SampleCommands.NEW_REDUCE_ONLY,
                SampleCommands.NEW_STOP_LIMIT,
                SampleCommands.NEW_TAKE_PROFIT,
                SampleCommands.NEW_TRAILING_STOP,
                SampleCommands.NEW_TRAILING_STOP_BY_RATE,
                SampleCommands.NEW_BY_AMOUNT,
                SampleCommands.NEW_OCO,
                SampleCommands.AMEND_STOP,
                SampleCommands.AMEND,
                SampleCommands.MASS_QUOTE,
                SampleCommands.SET_CONNECTION,
                SampleCommands.SET_DEAD_MAN_TIMER,
                SampleCommands.REQUEST_WITHDRAWAL);
        final Set<SampleCommands> chain = EnumSet.of(SampleCommands.DEPOSIT, SampleCommands.END_WITHDRAWAL);
        final Set<SampleCommands> cancels = EnumSet.of(
                SampleCommands.CANCEL, SampleCommands.BATCH, SampleCommands.MASS_CANCEL, SampleCommands.KILL_SWITCH);
        if (cancels.contains(sample)) {
            return key == GATEWAY || key == OPERATOR;
        }
        if (sample == SampleCommands.ACKNOWLEDGE_JOURNAL) {
            return key == ADAPTER;
        }
        if (sample == SampleCommands.REPORT_JOURNAL_SPACE) {
            return key == NODE;
        }
        if (trading.contains(sample)) {
            return key == GATEWAY;
        }
        return key == OPERATOR || key == ADAPTER && chain.contains(sample);
    }

    private static Role roleOf(final EngineFixture exchange, final PrincipalKey key) {
        return exchange.machine.state().principals.roleOf(key);
    }
}
