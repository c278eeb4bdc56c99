package io.unidatum.exchange.benchmarks.cost;

import static io.unidatum.exchange.benchmarks.cost.CostCase.accepted;
import static io.unidatum.exchange.benchmarks.cost.CostCase.rejected;
import static io.unidatum.exchange.benchmarks.cost.CostExchange.SECOND;
import static io.unidatum.exchange.benchmarks.cost.Crowd.CALLER;
import static io.unidatum.exchange.benchmarks.cost.Crowd.PLAIN;
import static io.unidatum.exchange.benchmarks.cost.Crowd.USD;
import static io.unidatum.exchange.sbe.order.RejectReason.NONE;

import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.function.Function;

/** The cases of the commands that manage accounts, keys and funds, and of the queries. */
final class AccountCases {
    private static final long USER = ReservedAccounts.FIRST_PERSON;
    private static final long KEY = 1L << 40;

    private AccountCases() {}

    /** Creates the accounts and the key that the cases need, and returns the cases. */
    static List<CostCase> of(final CostExchange exchange, final Crowd crowd) {
        final long subAccount = exchange.trade(CALLER, c -> c.setSubAccount(0, "desk"));
        exchange.operate(USER, c -> c.createAccount(0));
        exchange.operate(USER, c -> c.setApiKey(KEY, 1, true));
        final String lastAsset = Crowd.nameOf(Crowd.baseOf(crowd.markets()));
        return List.of(
                accepted("maker_protection", x -> c -> c.setMakerProtection(PLAIN, 1, SECOND, 0)),
                rejected("maker_protection", RejectReason.INVALID_DURATION, c -> c.setMakerProtection(PLAIN, 1, 1, 0)),
                accepted("transfer", x -> c -> c.transfer(CALLER, subAccount, USD, 1)),
                rejected("transfer", RejectReason.UNKNOWN_SUB_ACCOUNT, c -> c.transfer(CALLER, USER, USD, 1)),
                new CostCase("sub_account", NONE, AccountCases::subAccountOfNewFirm, x -> {}),
                rejected("sub_account", RejectReason.ALREADY_EXISTS, c -> c.setSubAccount(0, "desk")),
                CostCase.of("account_limits", NONE, subAccount, x -> c -> c.setAccountLimits(PLAIN, 1, 1, 1)),
                rejected("account_limits", RejectReason.NOT_AUTHORISED, c -> c.setAccountLimits(PLAIN, 1, 1, 1)),
                accepted("withdrawal", x -> c -> c.requestWithdrawal(USD, 1, 0, "address"))
                        .then(AccountCases::endWithdrawal),
                rejected(
                        "withdrawal",
                        RejectReason.INSUFFICIENT_BALANCE,
                        c -> c.requestWithdrawal(USD, 1L << 60, 0, "address")),
                new CostCase("cancel_withdrawal", NONE, AccountCases::cancelOfNewWithdrawal, x -> {}),
                rejected("cancel_withdrawal", RejectReason.UNKNOWN_WITHDRAWAL, c -> c.cancelWithdrawal(0)),
                new CostCase(
                        "sign_up",
                        NONE,
                        x -> x.request(Crowd.ACCOUNTS_SERVICE, USER + x.nextId(), c -> c.createAccount(0)),
                        x -> {}),
                ofUser("sign_up_rejected", RejectReason.ALREADY_EXISTS, c -> c.createAccount(0)),
                ofUser("api_key", NONE, c -> c.setApiKey(KEY + exchange.nextId(), 1, true)),
                ofUser("api_key_rejected", RejectReason.ALREADY_EXISTS, c -> c.setApiKey(Crowd.FIRST, 1, true)),
                ofUser("spending_limit", NONE, c -> c.setSpendingLimit(KEY, lastAsset, 1, SpendingPeriod.DAY)),
                ofUser(
                        "spending_limit_rejected",
                        RejectReason.UNKNOWN_ASSET,
                        c -> c.setSpendingLimit(KEY, "NONE", 1, SpendingPeriod.DAY)),
                accepted("time_query", x -> Commands::timeQuery));
    }

    /** Returns the cases of closing an account and giving up its dust, if the encoding version has them. */
    static List<CostCase> closing(final int encoding) {
        if (encoding < EncodingVersions.LIFECYCLES) {
            return List.of();
        }
        return List.of(
                new CostCase("close_account", NONE, AccountCases::closingOfNewUser, x -> {}),
                new CostCase(
                        "close_account_rejected",
                        RejectReason.ACCOUNT_IN_USE,
                        AccountCases::closingOfBusyUser,
                        x -> {}),
                new CostCase("dust", NONE, AccountCases::dustOfClosedUser, x -> {}),
                ofUser(
                        "dust_rejected",
                        RejectReason.ACCOUNT_NOT_CLOSED,
                        c -> c.moveFunds(ReservedAccounts.HOUSE, USD, 1, 0)));
    }

    private static CostCase ofUser(
            final String name, final RejectReason expected, final Function<Commands, byte[]> command) {
        return new CostCase(name, expected, x -> x.request(Crowd.ACCOUNTS_SERVICE, USER, command), x -> {});
    }

    private static CostExchange.Request subAccountOfNewFirm(final CostExchange exchange) {
        final long master = USER + exchange.nextId();
        exchange.operate(master, c -> c.createAccount(0));
        return exchange.request(EngineFixture.GATEWAY, master, c -> c.setSubAccount(0, "desk"));
    }

    private static CostExchange.Request closingOfNewUser(final CostExchange exchange) {
        return exchange.request(Crowd.ACCOUNTS_SERVICE, userWithDust(exchange), Commands::closeAccount);
    }

    private static CostExchange.Request closingOfBusyUser(final CostExchange exchange) {
        final long user = userWithDust(exchange);
        exchange.trade(user, c -> c.requestWithdrawal(USD, 1, 0, "address"));
        return exchange.request(Crowd.ACCOUNTS_SERVICE, user, Commands::closeAccount);
    }

    private static CostExchange.Request cancelOfNewWithdrawal(final CostExchange exchange) {
        final long user = userWithDust(exchange);
        exchange.trade(user, c -> c.requestWithdrawal(USD, 1, 0, "address"));
        final long id = Response.decode(exchange.machine.response()).orderId();
        return exchange.request(EngineFixture.GATEWAY, user, c -> c.cancelWithdrawal(id));
    }

    private static CostExchange.Request dustOfClosedUser(final CostExchange exchange) {
        final long user = userWithDust(exchange);
        exchange.operate(user, Commands::closeAccount);
        return exchange.request(Crowd.ACCOUNTS_SERVICE, user, c -> c.moveFunds(ReservedAccounts.HOUSE, USD, 1, 0));
    }

    private static long userWithDust(final CostExchange exchange) {
        final long user = USER + exchange.nextId();
        exchange.operate(user, c -> c.createAccount(0));
        exchange.operate(user, c -> c.adjust(USD, 1, "cost"));
        return user;
    }

    private static void endWithdrawal(final CostExchange exchange) {
        final long id = Response.decode(exchange.machine.response()).orderId();
        exchange.operate(CALLER, c -> c.endWithdrawal(id, WithdrawalState.FAILED, 0, 0, "cost"));
    }
}
