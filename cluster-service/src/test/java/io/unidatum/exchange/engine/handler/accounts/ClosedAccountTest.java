package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.protocol.ReservedAccounts.CLEARING;
import static io.unidatum.exchange.protocol.ReservedAccounts.FEES;
import static io.unidatum.exchange.protocol.ReservedAccounts.HOUSE;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the closing of accounts, and the moves of funds from them and from the exchange's own. */
class ClosedAccountTest {
    private static final PrincipalKey ACCOUNTS_SERVICE = new PrincipalKey(5, 5, 5, 5);

    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;

    @AfterEach
    void shouldSurviveASnapshot() {
        market.assertRestorable();
    }

    @Test
    void shouldCloseAndReopenAFirmWithItsSubAccounts() {
        final long desk = exchange.trade(MAKER, c -> c.setSubAccount(0, "desk")).orderId();
        accept(close(MAKER));
        market.take();
        accept(close(MAKER));
        market.assertEvents();
        assertThat(List.of(status(MAKER), status(desk))).containsOnly(AccountStatus.CLOSED);
        market.assertRestorable();

        accept(setStatus(MAKER, AccountStatus.ACTIVE));

        assertThat(List.of(status(MAKER), status(desk))).containsOnly(AccountStatus.ACTIVE);
        accept(market.sell("1", "100"));
    }

    @Test
    void shouldTakeDepositsButNoOrdersOrWithdrawals() {
        accept(close(MAKER));

        exchange.deposit(MAKER, USD, "5000");
        accept(exchange.trade(MAKER, c -> c.killSwitch("")));
        accept(exchange.operate(MAKER, c -> c.killSwitch("")));

        assertThat(status(MAKER)).isEqualTo(AccountStatus.CLOSED);
        assertThat(List.of(market.sell("1", "100"), withdraw(), exchange.trade(MAKER, c -> c.setSubAccount(0, "desk"))))
                .extracting(Response::reason)
                .containsOnly(RejectReason.ACCOUNT_BLOCKED);
    }

    @Test
    void shouldNotCloseAFirmThatIsBlockedOrInUse() {
        final long desk = exchange.trade(TAKER, c -> c.setSubAccount(0, "desk")).orderId();
        exchange.deposit(desk, DEC, "1");
        accept(exchange.limit(desk, SELL, "1", "100"));
        assertThat(close(TAKER).reason()).isEqualTo(RejectReason.ACCOUNT_IN_USE);
        assertThat(close(desk).reason()).isEqualTo(RejectReason.MASTER_ACCOUNT_ONLY);
        accept(exchange.operate(desk, c -> c.killSwitch("")));
        assertThat(close(TAKER).reason()).isEqualTo(RejectReason.ACCOUNT_BLOCKED);

        accept(exchange.operate(c -> c.setWithdrawalRules(USD, 0, 0, 0, true, "")));
        accept(withdraw());
        assertThat(close(MAKER).reason()).isEqualTo(RejectReason.ACCOUNT_IN_USE);
        assertThat(setStatus(MAKER, AccountStatus.CLOSED).reason()).isEqualTo(RejectReason.ACCOUNT_NOT_CLOSED);
    }

    @Test
    void shouldMoveFeesOnceForEachId() {
        market.sell("10", "100");
        market.buy("10", "100");
        final long before = market.available(MAKER, USD);

        accept(exchange.operate(FEES, c -> c.moveFunds(MAKER, USD, d("3"), 77)));
        market.take();

        market.assertRejected(
                RejectReason.DUPLICATE_DEPOSIT, exchange.operate(FEES, c -> c.moveFunds(MAKER, USD, d("3"), 77)));
        market.assertRejected(
                RejectReason.INSUFFICIENT_BALANCE, exchange.operate(FEES, c -> c.moveFunds(MAKER, USD, 1, 78)));
        assertThat(market.available(MAKER, USD) - before).isEqualTo(d("3"));
    }

    @Test
    void shouldMoveNoOtherFunds() {
        market.assertRejected(
                RejectReason.RESERVED_ACCOUNT, exchange.operate(MAKER, c -> c.moveFunds(TAKER, USD, 1, 0)));
        market.assertRejected(
                RejectReason.RESERVED_ACCOUNT, exchange.operate(CLEARING, c -> c.moveFunds(TAKER, USD, 1, 0)));
        market.assertRejected(
                RejectReason.ACCOUNT_NOT_CLOSED, exchange.operate(MAKER, c -> c.moveFunds(HOUSE, USD, 1, 0)));
        market.assertRejected(RejectReason.NOT_AUTHORISED, exchange.trade(FEES, c -> c.moveFunds(MAKER, USD, 1, 0)));
        market.assertRejected(RejectReason.NOT_AUTHORISED, exchange.adapt(FEES, c -> c.moveFunds(MAKER, USD, 1, 0)));
        market.assertRejected(RejectReason.NOT_AUTHORISED, exchange.trade(MAKER, Commands::closeAccount));
    }

    @Test
    void shouldLetTheAccountsServiceCloseOnlyPeopleAndTakeTheirDust() {
        final long person = ReservedAccounts.FIRST_PERSON;
        accept(exchange.operate(c -> c.setPrincipal(ACCOUNTS_SERVICE, Role.ACCOUNTS, true)));
        exchange.fund(person, "0", "0.00000001");

        accept(exchange.send(ACCOUNTS_SERVICE, person, Commands::closeAccount));
        accept(exchange.send(ACCOUNTS_SERVICE, person, c -> c.moveFunds(HOUSE, USD, 1, 0)));

        assertThat(market.available(HOUSE, USD)).isOne();
        assertThat(List.of(
                        exchange.send(ACCOUNTS_SERVICE, MAKER, Commands::closeAccount),
                        exchange.send(ACCOUNTS_SERVICE, HOUSE, c -> c.moveFunds(person, USD, 1, 0))))
                .extracting(Response::reason)
                .containsOnly(RejectReason.NOT_AUTHORISED);
    }

    private Response close(final long account) {
        return exchange.operate(account, Commands::closeAccount);
    }

    private Response setStatus(final long account, final AccountStatus status) {
        return exchange.operate(account, c -> c.setAccount(status, 0, 0, 0, ""));
    }

    private Response withdraw() {
        return exchange.trade(MAKER, c -> c.requestWithdrawal(USD, d("1"), 0, "DE89"));
    }

    private AccountStatus status(final long account) {
        final AccountRegistry accounts = exchange.machine.state().accounts;
        return accounts.status(accounts.find(account));
    }
}
