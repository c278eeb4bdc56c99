package io.unidatum.exchange.gateway.protocol.people;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.destination.DestinationRules;
import io.unidatum.exchange.gateway.core.destination.Payee;
import io.unidatum.exchange.gateway.core.orders.Fields;
import io.unidatum.exchange.gateway.core.orders.WithdrawalParser;
import io.unidatum.exchange.gateway.protocol.ledger.Destinations;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Applies the check of a withdrawal's destination to the entries of an address book. Thread safe. */
record AddressEntries(Destinations destinations) {
    /** Checks a request that adds an entry, and returns the request in the form that is to be stored. */
    CompletableFuture<ObjectNode> checked(final long account, final ObjectNode request) {
        final String asset =
                WithdrawalParser.assetName(Fields.requiredText(request, "asset").strip());
        final Payee typed = WithdrawalParser.payee(request);
        return destinations.rules(account, asset).thenCompose(rules -> {
            final Payee payee = rules.normaliseEntry(new Payee(typed.address().strip(), typed.beneficiary()));
            return destinations.check(rules, payee).thenApply(passed -> request.put("asset", asset)
                    .put("address", payee.address())
                    .put("beneficiary", payee.beneficiary()));
        });
    }

    /**
     * Gives a {@code problem} to each entry that today's rules refuse. It never fails, because owners must be able to
     * see and remove their entries while the ledger is unavailable.
     */
    CompletableFuture<ObjectNode> withProblems(final long account, final ObjectNode book) {
        final JsonNode entries = book.path("addresses");
        final Set<String> assets = new LinkedHashSet<>(entries.findValuesAsText("asset"));
        CompletableFuture<Void> marked = CompletableFuture.completedFuture(null);
        // One asset at a time, because an account may have only a few queries in flight.
        for (final String asset : assets) {
            marked = marked.thenCompose(before -> destinations
                    .rules(account, asset)
                    .thenAccept(rules -> mark(entries, asset, rules))
                    .exceptionallyCompose(failure -> Failures.hasCode(failure, "UNKNOWN_ASSET")
                            ? CompletableFuture.completedFuture(null)
                            : CompletableFuture.failedFuture(failure)));
        }
        return marked.handle((done, failure) -> book);
    }

    private static void mark(final JsonNode entries, final String asset, final DestinationRules rules) {
        for (final JsonNode entry : entries) {
            if (entry instanceof ObjectNode fields
                    && asset.equals(entry.path("asset").asText())) {
                try {
                    rules.checkPayee(rules.normaliseEntry(WithdrawalParser.payee(fields)));
                } catch (final ApiException ex) {
                    fields.putObject("problem")
                            .put("code", ex.error().code())
                            .put(
                                    "message",
                                    "remove this entry and add it again: "
                                            + ex.error().message());
                }
            }
        }
    }
}
