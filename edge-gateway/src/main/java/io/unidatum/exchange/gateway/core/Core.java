package io.unidatum.exchange.gateway.core;

import io.unidatum.exchange.gateway.core.account.AccountFacts;
import io.unidatum.exchange.gateway.core.auth.Authenticator;
import io.unidatum.exchange.gateway.core.history.ExchangeHistory;
import io.unidatum.exchange.gateway.core.history.OrderFinder;
import io.unidatum.exchange.gateway.core.history.TradingHistory;
import io.unidatum.exchange.gateway.core.market.Markets;
import io.unidatum.exchange.gateway.core.orders.AccountCommands;
import io.unidatum.exchange.gateway.core.orders.EarlierPayments;
import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.gateway.core.orders.OrderRateLimit;
import io.unidatum.exchange.gateway.core.share.LargeAnswers;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/** The protocol-independent services on which each protocol adapter is built. Thread safe. */
public record Core(
        Authenticator authenticator,
        InstrumentDirectory instruments,
        ReadModel readModel,
        Duration readWait,
        OrderFinder finder,
        TradingHistory history,
        ExchangeHistory ledger,
        Markets markets,
        OrderEntry entry,
        AccountCommands commands,
        EarlierPayments earlierPayments,
        OrderRateLimit rateLimit,
        LargeAnswers answers) {
    /** Queries an account; see {@link AccountFacts#query}. */
    public <T> CompletableFuture<T> account(
            final long account, final long minSequence, final Function<AccountFacts, T> query) {
        return AccountFacts.query(readModel, account, minSequence, readWait, query);
    }

    /** Queries an account; see {@link AccountFacts#queryList}. */
    public <T> CompletableFuture<T> accountList(
            final long account,
            final long minSequence,
            final Predicate<AccountFacts> isLong,
            final Function<AccountFacts, T> query) {
        return AccountFacts.queryList(readModel, account, minSequence, readWait, isLong, query);
    }
}
