package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.RecordedJournal;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests firms and their sub-accounts. The maker's firm starts with one sub-account that holds 10 DEC and 1,000 USD. */
class FirmTest {
    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;
    private final long desk = create(MAKER, "desk").orderId();

    @BeforeEach
    void fundTheDesk() {
        accept(transfer(MAKER, desk, DEC, "10"));
        accept(transfer(MAKER, desk, USD, "1000"));
        market.take();
    }

    @Test
    void shouldNumberSubAccountsPastIdsThatAreTaken() {
        exchange.fund(desk + 1, "0", "0");

        assertThat(desk).isEqualTo(2_000_000_000L);
        assertThat(create(TAKER, "desk").orderId()).isEqualTo(desk + 2);
    }

    @Test
    void shouldRefuseInvalidSubAccounts() {
        market.assertRejected(RejectReason.ALREADY_EXISTS, create(MAKER, "desk"));
        market.assertRejected(RejectReason.INVALID_NAME, create(MAKER, ""));
        market.assertRejected(RejectReason.MASTER_ACCOUNT_ONLY, create(desk, "deeper"));
        market.assertRejected(
                RejectReason.UNKNOWN_SUB_ACCOUNT, exchange.trade(TAKER, c -> c.setSubAccount(desk, "mine")));

        IntStream.range(1, ProtocolLimits.MAX_SUB_ACCOUNTS).forEach(i -> accept(create(MAKER, "desk " + i)));
        assertThat(create(MAKER, "one more").reason()).isEqualTo(RejectReason.TOO_MANY_SUB_ACCOUNTS);
        accept(exchange.trade(MAKER, c -> c.setSubAccount(desk, "renamed")));
    }

    @Test
    void shouldTransferOnlyAvailableFundsAndOnlyWithinTheFirm() {
        exchange.limit(desk, SELL, "4", "100");
        market.take();

        market.assertRejected(RejectReason.INSUFFICIENT_BALANCE, transfer(desk, MAKER, DEC, "6.00000001"));
        market.assertRejected(RejectReason.UNKNOWN_SUB_ACCOUNT, transfer(desk, TAKER, DEC, "1"));
        market.assertRejected(RejectReason.UNKNOWN_SUB_ACCOUNT, transfer(TAKER, desk, DEC, "1"));
        market.assertRejected(
                RejectReason.MASTER_ACCOUNT_ONLY, exchange.trade(desk, c -> c.transfer(MAKER, desk, DEC, 1)));
        accept(transfer(desk, MAKER, DEC, "6"));
        assertThat(market.available(desk, DEC)).isZero();
        assertThat(market.available(MAKER, DEC)).isEqualTo(d("999996"));
    }

    @Test
    void shouldKeepATransferToItsAssetsDecimalsUnlessItIsOfAllThatIsAvailable() {
        accept(transfer(MAKER, desk, DEC, "0.123"));
        accept(exchange.operate(c -> c.setAsset(DEC, "", 1, 2)));
        accept(exchange.limit(desk, SELL, "4", "100"));
        market.take();

        market.assertRejected(RejectReason.TOO_MANY_DECIMALS, transfer(desk, MAKER, DEC, "1.123"));
        accept(transfer(desk, MAKER, DEC, "1.12"));
        accept(transfer(desk, MAKER, DEC, "5.003"));
        assertThat(market.available(desk, DEC)).isZero();
    }

    @Test
    void shouldCancelTheOrdersOfABlockedAccountAndOfItsSubAccounts() {
        market.sell("1", "100");
        accept(exchange.limit(desk, SELL, "1", "101"));
        accept(exchange.operate(desk, c -> c.setAccount(AccountStatus.BLOCKED, 0, 0, 0, "")));
        assertThat(exchange.machine.openOrderCount()).isOne();
        accept(exchange.operate(desk, c -> c.setAccount(AccountStatus.ACTIVE, 0, 0, 0, "")));
        accept(exchange.limit(desk, SELL, "1", "101"));
        market.take();

        accept(exchange.operate(MAKER, c -> c.setAccount(AccountStatus.BLOCKED, 0, 0, 0, "")));

        assertThat(market.take())
                .filteredOn(event -> event.startsWith("cancelled"))
                .containsExactly("cancelled 1 1 KILL_SWITCH", "cancelled 3 1 KILL_SWITCH");
    }

    @Test
    void shouldCancelTheOrdersOfEarlierBlocksWhenSafeguardsAreSwitchedOn() {
        final EngineFixture older = new MarketFixture().exchange;
        final long sub = older.trade(MAKER, c -> c.setSubAccount(0, "desk")).orderId();
        accept(older.trade(MAKER, c -> c.transfer(MAKER, sub, DEC, d("2"))));
        accept(older.limit(MAKER, SELL, "1", "100"));
        accept(older.limit(sub, SELL, "1", "100"));
        final long unblocked = older.limit(TAKER, BUY, "1", "90").orderId();
        accept(older.operate(MAKER, c -> c.setAccount(AccountStatus.BLOCKED, 0, 0, 0, "")));
        assertThat(older.machine.openOrderCount()).isEqualTo(3);

        accept(older.operate(c -> c.setEncodingVersion(EncodingVersions.SAFEGUARDS)));

        assertThat(older.machine.openOrderCount()).isOne();
        accept(older.cancel(TAKER, unblocked));
    }

    @Test
    void shouldPreventSelfTradesAcrossTheFirm() {
        market.sell("1", "100");

        assertThat(exchange.limit(desk, BUY, "1", "100").cancelReason()).isEqualTo(CancelReason.SELF_TRADE);
    }

    @Test
    void shouldBindTheWholeFirmByTheMastersLimits() {
        accept(exchange.operate(MAKER, c -> c.setAccountLimits(0, d("4"), 0, d("6"))));
        accept(exchange.trade(desk, c -> c.setAccountLimits(0, d("9"), 0, 0)));
        market.sell("3", "100");
        market.buy("2", "100");
        market.take();

        market.assertRejected(RejectReason.ACCOUNT_QUANTITY_LIMIT, exchange.limit(desk, SELL, "5", "101"));
        market.assertRejected(RejectReason.POSITION_LIMIT, exchange.limit(desk, SELL, "3.01", "101"));
        market.assertRejected(RejectReason.NOT_AUTHORISED, exchange.trade(MAKER, c -> c.setAccountLimits(0, 0, 0, 0)));
        accept(exchange.limit(desk, SELL, "3", "101"));

        accept(exchange.operate(desk, c -> c.setAccountLimits(0, d("1"), 0, 0)));
        market.take();
        market.assertRejected(RejectReason.ACCOUNT_QUANTITY_LIMIT, exchange.limit(desk, BUY, "2", "90"));
    }

    @Test
    void shouldCountOrdersAndTheirRateForTheWholeFirm() {
        accept(exchange.operate(MAKER, c -> c.setAccount(AccountStatus.ACTIVE, 0, 2, 2, "")));
        market.sell("1", "100");
        accept(exchange.limit(desk, SELL, "1", "100"));

        assertThat(exchange.limit(desk, SELL, "1", "100").reason()).isEqualTo(RejectReason.RATE_LIMITED);
        market.waitUntil(2);
        assertThat(exchange.limit(desk, SELL, "1", "100").reason()).isEqualTo(RejectReason.TOO_MANY_OPEN_ORDERS);
    }

    @Test
    void shouldLetNoReduceOnlyOrderTakeTheFirmBeyondItsPositionLimit() {
        accept(exchange.operate(MAKER, c -> c.setAccountLimits(0, 0, 0, d("2"))));
        exchange.limit(desk, SELL, "2", "100");
        market.buy("2", "100");
        exchange.limit(TAKER, SELL, "10", "100");
        accept(exchange.limit(MAKER, BUY, "4", "100"));
        market.take();

        market.assertRejected(
                RejectReason.POSITION_LIMIT,
                exchange.trade(desk, OrderMessage.limit(BUY, "2", "100").reduceOnly()));
    }

    @Test
    void shouldFillAgainstAReduceOnlyOrderBehindAnotherAccountOfItsFirm() {
        final EngineFixture other = new MarketFixture().exchange;
        final long sub = other.trade(MAKER, c -> c.setSubAccount(0, "desk")).orderId();
        accept(other.trade(MAKER, c -> c.transfer(MAKER, sub, DEC, d("2"))));
        accept(other.limit(TAKER, SELL, "2", "100"));
        accept(other.limit(MAKER, BUY, "2", "100"));
        accept(other.limit(sub, SELL, "2", "100"));
        accept(other.trade(MAKER, OrderMessage.limit(SELL, "2", "100").reduceOnly()));

        final OrderMessage order = OrderMessage.limit(BUY, "4", "100").in(TimeInForce.FOK);

        assertThat(other.trade(TAKER, order).filledQuantity()).isEqualTo(d("4"));
    }

    @Test
    void shouldStopTheWholeFirmByTheMastersKillSwitch() {
        final long order = exchange.limit(desk, SELL, "1", "100").orderId();
        accept(exchange.trade(MAKER, c -> c.killSwitch("stop")));

        assertThat(market.take()).endsWith("cancelled " + order + " 1 KILL_SWITCH");
        market.assertRejected(RejectReason.ACCOUNT_BLOCKED, exchange.limit(desk, SELL, "1", "100"));
        market.assertRejected(RejectReason.ACCOUNT_BLOCKED, transfer(MAKER, desk, DEC, "1"));
        market.assertRejected(RejectReason.ACCOUNT_BLOCKED, create(MAKER, "way out"));
    }

    @Test
    void shouldCancelTheOrdersOfAWholeFirmAndNoOthers() {
        final long ofDesk = exchange.limit(desk, SELL, "1", "100").orderId();
        final long ofMaster = market.sell("2", "100").orderId();
        exchange.limit(desk, BUY, "1", "90");
        exchange.limit(TAKER, SELL, "1", "100");
        market.take();

        market.assertRejected(RejectReason.UNKNOWN_ACCOUNT, exchange.operate(0, c -> c.firmMassCancel(0, SELL)));
        accept(exchange.operate(MAKER, c -> c.firmMassCancel(0, SELL)));
        market.assertEvents("cancelled " + ofMaster + " 2 OPERATOR", "cancelled " + ofDesk + " 1 OPERATOR");
    }

    @Test
    void shouldLetNoSubAccountCancelItsMastersOrders() {
        market.sell("1", "100");

        accept(exchange.trade(desk, c -> c.firmMassCancel(0, SELL)));
        accept(exchange.trade(desk, c -> c.setFirmDeadManTimer(EngineFixture.SECOND)));
        exchange.pass(2 * EngineFixture.SECOND);

        assertThat(exchange.machine.openOrderCount()).isOne();
    }

    @Test
    void shouldCoverSubAccountsOnlyByTheFirmsDeadManTimerAlsoAfterARestart() {
        exchange.limit(desk, SELL, "1", "100");
        accept(exchange.trade(MAKER, c -> c.setDeadManTimer(EngineFixture.SECOND)));
        exchange.pass(2 * EngineFixture.SECOND);
        accept(exchange.trade(MAKER, c -> c.setFirmDeadManTimer(EngineFixture.SECOND)));
        final ExchangeStateMachine restored =
                new ExchangeStateMachine((b, o, l, sequence, count, hash, position) -> {});
        EngineFixture.restore(restored, exchange.snapshot());
        assertThat(restored.openOrderCount()).isOne();

        restored.onTimer(exchange.now + 2 * EngineFixture.SECOND);

        assertThat(restored.openOrderCount()).isZero();
    }

    @Test
    void shouldMoveNothingIntoABlockedSubAccount() {
        accept(exchange.trade(desk, c -> c.killSwitch("stop")));
        market.take();

        market.assertRejected(RejectReason.ACCOUNT_BLOCKED, transfer(MAKER, desk, USD, "1"));
    }

    @Test
    void shouldTakeNamesInAnyScriptWithoutControlCharacters() {
        for (final String name : List.of("a\nb", "a\0b", "a\u0085", "\u202eksed")) {
            market.assertRejected(RejectReason.INVALID_NAME, create(MAKER, name));
        }
        accept(create(MAKER, "Günlük 日本 📈"));
    }

    @Test
    void shouldLetOnlyTheMasterWithdraw() {
        accept(exchange.operate(c -> c.setWithdrawalRules(DEC, 0, 1, 0, true, "")));

        assertThat(exchange.trade(desk, c -> c.requestWithdrawal(DEC, 1, 0, "DECab"))
                        .reason())
                .isEqualTo(RejectReason.MASTER_ACCOUNT_ONLY);
    }

    @Test
    void shouldLetNoLimitedKeySpendThroughASubAccount() {
        accept(exchange.operate(MAKER, c -> c.setApiKey(77, 1, true)));
        accept(exchange.operate(MAKER, c -> c.setSpendingLimit(77, "USD", d("100"), SpendingPeriod.DAY)));
        exchange.commands.actor = 77;

        accept(transfer(MAKER, desk, USD, "100"));
        market.take();
        market.assertRejected(RejectReason.SPENDING_LIMIT, transfer(MAKER, desk, USD, "0.01"));
        market.assertRejected(RejectReason.SPENDING_LIMIT, create(MAKER, "other"));
        market.assertRejected(RejectReason.SPENDING_LIMIT, exchange.trade(desk, c -> c.setAccountLimits(0, 0, 0, 0)));
    }

    @Test
    void shouldLetThePeoplesProcessMakeKeysOnlyInPeoplesFirms() {
        final PrincipalKey people = new PrincipalKey(7, 7, 7, 7);
        accept(exchange.operate(c -> c.setPrincipal(people, Role.ACCOUNTS, true)));
        exchange.fund(ReservedAccounts.FIRST_PERSON, "0", "0");
        final long ofPerson = create(ReservedAccounts.FIRST_PERSON, "savings").orderId();

        accept(exchange.send(people, ofPerson, c -> c.setApiKey(5, 1, true)));
        assertThat(exchange.send(people, desk, c -> c.setApiKey(6, 1, true)).reason())
                .isEqualTo(RejectReason.NOT_AUTHORISED);
    }

    @Test
    void shouldRestoreAFirmWhoseMasterHasTheHigherId() {
        final long master = 5_000_000_000L;
        exchange.fund(master, "0", "0");
        accept(exchange.operate(master, c -> c.setAccountLimits(0, 1, 0, 0)));
        final long sub = create(master, "early").orderId();
        final ExchangeStateMachine restored = new ExchangeStateMachine(new RecordedJournal());

        EngineFixture.restore(restored, exchange.snapshot());

        assertThat(restored.stateHash()).isEqualTo(exchange.machine.stateHash());
        final ExchangeState state = restored.state();
        assertThat(state.accounts.isLimited(state.accounts.get(sub))).isTrue();
    }

    private Response create(final long master, final String name) {
        return exchange.trade(master, c -> c.setSubAccount(0, name));
    }

    private Response transfer(final long from, final long to, final int asset, final String amount) {
        return exchange.trade(MAKER, c -> c.transfer(from, to, asset, d(amount)));
    }
}
