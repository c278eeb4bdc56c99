package io.unidatum.exchange.gateway.protocol.ledger;

import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.destination.DestinationRules;
import io.unidatum.exchange.gateway.core.destination.Payee;
import io.unidatum.exchange.gateway.core.orders.WithdrawalRequest;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.network.address.Destination;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the destinations of withdrawals and of entries for address books. It supplies {@link DestinationRules} with
 * the ledger's facts, and fails with LEDGER_UNAVAILABLE if one of them cannot be had. Thread safe.
 */
public record Destinations(Core core, LedgerClient ledger, KnownNetworks networks) {
    private static final Logger LOGGER = LoggerFactory.getLogger(Destinations.class);

    /** Returns an asset's rules. Fails with UNKNOWN_ASSET if there is no such asset. */
    public CompletableFuture<DestinationRules> rules(final long account, final String asset) {
        return core.readModel()
                .query(account, 0, core.readWait(), view -> ReadModel.requireAsset(view, asset))
                .thenCompose(found -> networks.get().thenCompose(known -> rules(account, found, known)));
    }

    /** Completes if a new withdrawal with these terms can be paid. */
    public CompletableFuture<Void> check(final DestinationRules rules, final WithdrawalRequest withdrawal) {
        final Payee payee = new Payee(withdrawal.address(), withdrawal.beneficiary());
        return Failures.attempt(() -> {
            rules.checkAmount(payee, withdrawal.amount());
            return check(rules, payee);
        });
    }

    /** Completes if a normalised payee can be paid. */
    public CompletableFuture<Void> check(final DestinationRules rules, final Payee payee) {
        return Failures.attempt(() -> {
            rules.checkPayee(payee);
            return rules.isBankAccount(payee)
                    ? CompletableFuture.completedFuture(null)
                    : refuseOwn(Destination.parse(payee.address()).address());
        });
    }

    private CompletableFuture<DestinationRules> rules(
            final long account, final AssetView asset, final AssetNetworks known) {
        known.requireLoaded();
        final DestinationRules rules = new DestinationRules(asset, known, null);
        if (!rules.dependsOnInstructions()) {
            return CompletableFuture.completedFuture(rules);
        }
        return core.ledger()
                .depositInstructions(account, asset.name())
                .exceptionally(Destinations::cannotCheck)
                .thenApply(instructions -> new DestinationRules(asset, known, instructions));
    }

    private CompletableFuture<Void> refuseOwn(final String address) {
        return ledger.get("/internal/own-address?address=" + address)
                .exceptionally(Destinations::cannotCheck)
                .thenAccept(response -> {
                    if (response.required("own").asBoolean()) {
                        throw DestinationRules.invalidAddress(
                                "this address belongs to the exchange itself: give an address outside the exchange");
                    }
                });
    }

    private static <T> T cannotCheck(final Throwable failure) {
        LOGGER.debug(
                "event=destination_unchecked reason={}", Failures.cause(failure).toString());
        throw ApiError.unavailable(
                "LEDGER_UNAVAILABLE", "the destination cannot be checked now, so nothing was done: try again later");
    }
}
