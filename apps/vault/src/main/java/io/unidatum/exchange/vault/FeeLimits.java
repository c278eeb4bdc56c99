package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Output;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;

/**
 * Enforces {@code fee_limit} and {@code hourly_fee_limit}. The journal bounds the number of withdrawals, but not of
 * transfers between the exchange's own addresses. Without the hourly limit, a caller with the vault's secret could
 * drain the wallets through fees. Not thread safe.
 */
final class FeeLimits {
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    private final NetworkSettings settings;
    private final EpochClock clock;
    private final Deque<Fee> withinAnHour = new ArrayDeque<>();
    private BigInteger sum = BigInteger.ZERO;

    FeeLimits(final NetworkSettings settings, final EpochClock clock) {
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * Checks a transaction's fee, and counts it against the hourly limit unless it pays a withdrawal.
     *
     * @param before the version that it replaces; null if there is none.
     * @param outputs the transaction's outputs.
     */
    void allow(final BigInteger fee, final Payment before, final List<Output> outputs) throws SigningRefusal {
        if (fee.compareTo(settings.feeLimitUnits()) > 0) {
            throw new SigningRefusal("it would cost more than fee_limit");
        }
        if (outputs.stream().anyMatch(output -> output.withdrawal() != null)) {
            return;
        }
        final long nowMs = clock.time();
        while (!withinAnHour.isEmpty() && nowMs - withinAnHour.element().timeMs() > HOUR_MS) {
            sum = sum.subtract(withinAnHour.remove().units());
        }
        final BigInteger more =
                fee.subtract(before == null ? BigInteger.ZERO : before.fee()).max(BigInteger.ZERO);
        if (sum.add(more).compareTo(settings.coin().units(settings.hourlyFeeLimit())) > 0) {
            throw new SigningRefusal("transactions between own addresses would cost more than hourly_fee_limit");
        }
        sum = sum.add(more);
        withinAnHour.add(new Fee(nowMs, more));
    }

    private record Fee(long timeMs, BigInteger units) {}
}
