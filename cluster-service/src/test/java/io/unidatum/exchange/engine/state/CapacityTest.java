package io.unidatum.exchange.engine.state;

import static io.unidatum.exchange.engine.fixture.EngineFixture.BTC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.BTC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OcoMessage;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.junit.jupiter.api.Test;

/**
 * Checks that a command that would exceed a limit is rejected with the limit's name, and that other commands still
 * work.
 */
class CapacityTest {
    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;

    @Test
    void shouldBeSetByOperatorsOnlyAndWithinRange() {
        limit(Resource.ORDERS, 10);
        limit(Resource.ACCOUNTS, 20);
        refused(RejectReason.NOT_AUTHORISED, exchange.trade(MAKER, c -> c.setCapacity(Capacity.INITIAL)));
        for (final Resource resource : Resource.values()) {
            for (final long invalid : new long[] {-1, resource.maximum() + 1}) {
                refused(
                        RejectReason.INVALID_LIMIT,
                        exchange.operate(c -> c.setCapacity(Capacity.INITIAL.with(resource, invalid))));
            }
        }
        assertThat(exchange.machine.capacity())
                .isEqualTo(Capacity.INITIAL.with(Resource.ORDERS, 10).with(Resource.ACCOUNTS, 20));
    }

    @Test
    void shouldKeepAllThatAnUpgradedExchangeHolds() {
        final MarketFixture old = new MarketFixture(EncodingVersions.LASTING_STOPS);
        accept(old.sell("1", "100"));
        accept(old.sell("1", "101"));
        final Capacity tiny = Capacity.of(resource -> 1);
        refused(RejectReason.UNSUPPORTED, old.exchange.operate(c -> c.setCapacity(tiny)));
        accept(old.exchange.operate(c -> c.setEncodingVersion(EncodingVersions.MIN_SERVED)));
        accept(old.exchange.operate(c -> c.setCapacity(tiny)));

        final EngineFixture restored = new EngineFixture();
        EngineFixture.restore(restored.machine, old.exchange.snapshot());
        assertThat(restored.machine.capacity()).isEqualTo(tiny);
        assertThat(restored.machine.usage()).isEqualTo(old.exchange.machine.usage());
        assertThat(restored.machine.openOrderCount()).isEqualTo(2);
    }

    @Test
    void shouldKeepAReserveOfOrdersForSmallFirms() {
        limit(Resource.ORDERS, 16);
        for (int i = 0; i < 14; i++) {
            accept(market.sell("1", "100"));
        }
        refused(RejectReason.ORDER_CAPACITY, market.sell("1", "100"));
        final long desk = subAccount().orderId();
        exchange.deposit(desk, DEC, "10");
        refused(RejectReason.ORDER_CAPACITY, exchange.limit(desk, SELL, "1", "100"));

        accept(market.buy("1", "90"));
        refused(RejectReason.ORDER_CAPACITY, market.buy("1", "90"));
        exchange.fund(1003, "10", "0");
        exchange.fund(1004, "10", "0");
        accept(exchange.limit(1003, SELL, "1", "100"));
        refused(RejectReason.ORDER_CAPACITY, exchange.limit(1004, SELL, "1", "100"));
    }

    @Test
    void shouldRefuseOnlyCommandsThatAddOpenOrders() {
        final long resting = market.sell("5", "100").orderId();
        accept(quote(MAKER, "110"));
        limit(Resource.ORDERS, 1);
        refused(RejectReason.ORDER_CAPACITY, exchange.trade(TAKER, OrderMessage.stop(SELL, "1", "70")));
        refused(RejectReason.ORDER_CAPACITY, exchange.trade(TAKER, OcoMessage.of(SELL, "1", "105", "95")));
        refused(RejectReason.ORDER_CAPACITY, quote(TAKER, "110"));

        accept(quote(MAKER, "111"));
        accept(exchange.amend(MAKER, resting, "101", "6"));
        assertThat(exchange.ioc(TAKER, BUY, "1", "101").filledQuantity()).isEqualTo(d("1"));
        accept(exchange.cancel(MAKER, resting));
    }

    @Test
    void shouldAcceptTheSameRequestOnceThereIsRoom() {
        limit(Resource.ORDERS, 1);
        final long resting = market.sell("1", "100").orderId();
        refused(RejectReason.ORDER_CAPACITY, market.sell("1", "100"));
        final byte[] request = lastRequest();
        accept(exchange.cancel(MAKER, resting));
        accept(exchange.send(EngineFixture.GATEWAY, request));
    }

    @Test
    void shouldFillActivateAndCreditAboveEveryLimit() {
        market.lastPrice("100");
        exchange.fund(1003, "0", "1000");
        exchange.fund(1004, "0", "1000");
        accept(market.sell("5", "101"));
        accept(exchange.trade(1003, OrderMessage.stopLimit(BUY, "1", "101", "101")));
        accept(exchange.operate(c -> c.setCapacity(Capacity.of(resource -> resource == Resource.REQUESTS ? 0 : 1))));

        accept(exchange.ioc(TAKER, BUY, "1", "101"));
        assertThat(market.available(1003, DEC)).isEqualTo(d("1"));
        exchange.deposit(1004, BTC, "1");
        refused(RejectReason.POSITION_CAPACITY, exchange.ioc(1004, BUY, "1", "101"));
        refused(
                RejectReason.POSITION_CAPACITY,
                exchange.trade(MAKER, c -> c.setMakerProtection(BTC_USD, 1, SECOND, 0)));
        accept(exchange.operate(MAKER, c -> c.setAccountLimits(BTC_USD, 1, 0, 0)));
        limit(Resource.POSITIONS, 100);
        refused(RejectReason.BALANCE_CAPACITY, exchange.ioc(1004, BUY, "1", "101"));
    }

    @Test
    void shouldMoveAWholeBalanceWithoutRoomForAnother() {
        final long desk = subAccount().orderId();
        exchange.deposit(desk, BTC, "2");
        limit(Resource.BALANCES, 5);
        refused(RejectReason.BALANCE_CAPACITY, exchange.trade(MAKER, c -> c.transfer(desk, MAKER, BTC, d("1"))));
        accept(exchange.trade(MAKER, c -> c.transfer(desk, MAKER, BTC, d("2"))));
        assertThat(exchange.machine.usage(Resource.BALANCES)).isEqualTo(5);
    }

    @Test
    void shouldKeepTheLastAccountsForNewCustomers() {
        limit(Resource.ACCOUNTS, 8);
        accept(subAccount());
        accept(subAccount());
        refused(RejectReason.ACCOUNT_CAPACITY, subAccount());
        accept(exchange.operate(1003, c -> c.createAccount(0)));
        refused(RejectReason.ACCOUNT_CAPACITY, exchange.operate(1004, c -> c.createAccount(0)));
    }

    @Test
    void shouldChangeButNotAddKeysSpendingLimitsAndConnections() {
        limit(Resource.API_KEYS, 1);
        accept(exchange.operate(MAKER, c -> c.setApiKey(1, 1, true)));
        refused(RejectReason.API_KEY_CAPACITY, exchange.operate(MAKER, c -> c.setApiKey(2, 1, true)));
        accept(exchange.operate(MAKER, c -> c.setApiKey(1, 2, false)));

        limit(Resource.SPENDING_LIMITS, 1);
        accept(spendingLimit("USD"));
        refused(RejectReason.SPENDING_LIMIT_CAPACITY, spendingLimit("DEC"));
        accept(spendingLimit("USD"));

        limit(Resource.CONNECTIONS, 1);
        accept(connection(1, ConnectionState.OPEN));
        refused(RejectReason.CONNECTION_CAPACITY, connection(2, ConnectionState.OPEN));
        accept(connection(1, ConnectionState.OPEN));
        accept(connection(1, ConnectionState.CLOSED));
        accept(connection(2, ConnectionState.OPEN));
    }

    @Test
    void shouldLimitOpenWithdrawals() {
        limit(Resource.WITHDRAWALS, 1);
        accept(withdraw());
        refused(RejectReason.WITHDRAWAL_CAPACITY, withdraw());
        accept(exchange.adapt(MAKER, c -> c.endWithdrawal(1, WithdrawalState.COMPLETED, 0, 7, "")));
        accept(withdraw());
    }

    @Test
    void shouldServeOthersWhileOneFirmFloodsTheRequestStore() {
        limit(Resource.REQUESTS, 64);
        exchange.pass(10 * SECOND);
        // The firm gets the first half of the store, and half of the 24 places between that and the reserve.
        for (int i = 0; i < 44; i++) {
            accept(market.sell("1", "100"));
            // Beyond the first half it is paced, here to one request in each slice of time.
            exchange.pass(i < 31 ? 0 : SECOND / 7);
        }
        refused(RejectReason.OVERLOADED, market.sell("1", "100"));
        accept(exchange.cancel(MAKER, 1));
        assertThat(exchange.send(EngineFixture.GATEWAY, lastRequest()).replayed())
                .isTrue();
        for (long order = 2; order <= 44; order++) {
            accept(exchange.cancel(MAKER, order));
        }
        assertThat(exchange.machine.usage(Resource.REQUESTS)).isEqualTo(44 + 16);

        accept(market.buy("1", "90"));
        accept(withdraw());
        assertThat(exchange.send(EngineFixture.GATEWAY, lastRequest()).replayed())
                .isTrue();
        exchange.deposit(MAKER, BTC, "1");
        market.set(InstrumentStatus.POST_ONLY);
        exchange.pass(10 * SECOND);
        accept(market.sell("1", "100"));
        assertThat(exchange.machine.state().requests.reserveUsed()).isZero();
    }

    @Test
    void shouldDropBlankPositionsUnlessAnOrderUsesThem() {
        accept(exchange.trade(TAKER, c -> c.setMakerProtection(DEC_USD, 0, 0, 0)));
        accept(quote(MAKER, "110"));
        for (long account = 2000; account < 6200; account++) {
            accept(exchange.operate(account, c -> c.createAccount(0)));
            accept(exchange.trade(account, c -> c.setMakerProtection(DEC_USD, 0, 0, 0)));
        }
        final ExchangeState state = exchange.machine.state();
        assertThat(state.positions.get(state.accounts.get(TAKER), market.instrument()))
                .isNull();
        accept(quote(MAKER, "111"));
        assertThat(exchange.machine.openOrderCount()).isEqualTo(1);
    }

    private void limit(final Resource resource, final long limit) {
        accept(exchange.operate(c -> c.setCapacity(Capacity.NONE.with(resource, limit))));
    }

    private Response subAccount() {
        return exchange.trade(MAKER, c -> c.setSubAccount(0, "desk " + c.requestId));
    }

    private Response quote(final long account, final String price) {
        return exchange.trade(
                account,
                c -> c.massQuote(
                        DEC_USD, 0, SelfTradePrevention.CANCEL_NEWEST, new Commands.Level(SELL, d(price), d("1"))));
    }

    private Response spendingLimit(final String asset) {
        return exchange.operate(MAKER, c -> c.setSpendingLimit(1, asset, 5, SpendingPeriod.DAY));
    }

    private Response connection(final long id, final ConnectionState state) {
        exchange.commands.connectionId = id;
        return exchange.trade(MAKER, c -> c.setConnection(5, SECOND, state));
    }

    private Response withdraw() {
        accept(exchange.operate(c -> c.setWithdrawalRules(DEC, 0, 1, 0, true, "")));
        return exchange.trade(MAKER, c -> c.requestWithdrawal(DEC, d("1"), 0, "DECab"));
    }

    private byte[] lastRequest() {
        return exchange.log.get(exchange.log.size() - 1).message();
    }

    private static void refused(final RejectReason reason, final Response response) {
        assertThat(response.reason()).isEqualTo(reason);
        assertThat(response.lastSequence()).isZero();
    }
}
