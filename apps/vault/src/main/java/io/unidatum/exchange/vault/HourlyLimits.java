package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.AsyncRequest;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Output;
import io.unidatum.exchange.network.ethereum.PaymentOutcome;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.concurrent.EpochClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces {@code hourly_limit}. A reverted payout costs its customer nothing, so it must not consume the shared limit.
 * The ledger is not trusted to report reverts: once the limit is reached, the vault queries the nodes itself, in the
 * background. Not thread safe.
 */
final class HourlyLimits {
    private static final Logger LOGGER = LoggerFactory.getLogger(HourlyLimits.class);
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
    private static final long LOOKUP_INTERVAL_MS = TimeUnit.SECONDS.toMillis(10);
    private static final int MAX_PER_LOOKUP = 100;
    private static final int SCALE = 8;

    private final SignedFile file;
    private final Predicate<Payment.Withdrawal> isOpen;
    private final Chain chain;
    private final EpochClock clock;

    /** Keyed by payment number, which is the time at which the payment was first signed. */
    private final Map<Long, PaymentOutcome> outcomes = new ConcurrentHashMap<>();

    /** The latest lookup for each network and asset. */
    private final Map<List<String>, Lookup> lookups = new HashMap<>();

    /** Looks up a payment's outcome on its network. */
    @FunctionalInterface
    interface Chain {
        PaymentOutcome outcome(NetworkSettings network, Payment payment) throws NodeException;
    }

    private record Lookup(long startMs, AsyncRequest<Void> request) {}

    HourlyLimits(
            final SignedFile file,
            final Predicate<Payment.Withdrawal> isOpen,
            final Chain chain,
            final EpochClock clock) {
        this.file = file;
        this.isOpen = isOpen;
        this.chain = chain;
        this.clock = clock;
    }

    /** Refuses the outputs of a new payment if they exceed what is left of an asset's limit. */
    void allow(final NetworkSettings network, final NetworkAsset asset, final List<Output> outputs)
            throws SigningRefusal {
        final BigDecimal limit = asset.hourlyLimit();
        if (limit == null) {
            return;
        }
        final long sinceMs = clock.time() - HOUR_MS;
        outcomes.keySet().removeIf(number -> number < sinceMs);
        final List<Payment> recent = file.from(network.name(), sinceMs).toList();
        BigDecimal signed = amount(asset, outputs);
        BigDecimal reverted = BigDecimal.ZERO;
        for (final Payment payment : recent) {
            final BigDecimal amount = amount(asset, payment.outputs());
            signed = signed.add(amount);
            if (outcome(payment) == PaymentOutcome.REVERTED) {
                reverted = reverted.add(amount);
            }
        }
        // The allowance for reverted payouts is capped, so dishonest nodes can at most double the limit.
        if (signed.subtract(reverted.min(limit)).compareTo(limit) > 0) {
            if (!network.isBitcoin()) {
                startLookup(network, asset, recent);
            }
            throw new SigningRefusal("more than hourly_limit, " + limit.toPlainString() + " " + asset.asset()
                    + ", would leave within an hour");
        }
    }

    private void startLookup(final NetworkSettings network, final NetworkAsset asset, final List<Payment> recent) {
        final List<String> key = List.of(network.name(), asset.asset());
        final Lookup last = lookups.get(key);
        if (last != null && (!last.request().isDone() || clock.time() - last.startMs() < LOOKUP_INTERVAL_MS)) {
            return;
        }
        final List<Payment> ended = recent.stream()
                .filter(payment -> amount(asset, payment.outputs()).signum() > 0)
                .filter(payment -> outcome(payment) == PaymentOutcome.UNKNOWN)
                .filter(payment -> payment.withdrawals().stream().noneMatch(isOpen))
                .sorted(Comparator.comparing(payment -> amount(asset, payment.outputs()), Comparator.reverseOrder()))
                .limit(MAX_PER_LOOKUP)
                .toList();
        if (!ended.isEmpty()) {
            lookups.put(key, new Lookup(clock.time(), new AsyncRequest<>(() -> lookUp(network, ended))));
        }
    }

    private Void lookUp(final NetworkSettings network, final List<Payment> payments) {
        try {
            for (final Payment payment : payments) {
                outcomes.put(payment.number(), chain.outcome(network, payment));
            }
        } catch (final NodeException ex) {
            LOGGER.warn("event=payouts_unchecked network={} message=\"{}\"", network.name(), ex.getMessage());
        }
        return null;
    }

    private PaymentOutcome outcome(final Payment payment) {
        return outcomes.getOrDefault(payment.number(), PaymentOutcome.UNKNOWN);
    }

    private static BigDecimal amount(final NetworkAsset asset, final List<Output> outputs) {
        return outputs.stream()
                .filter(each -> each.withdrawal() != null && each.asset().equals(asset.asset()))
                .map(each -> BigDecimal.valueOf(each.withdrawal().amount(), SCALE))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
