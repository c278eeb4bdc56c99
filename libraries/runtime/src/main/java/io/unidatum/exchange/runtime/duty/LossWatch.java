package io.unidatum.exchange.runtime.duty;

import io.aeron.driver.Configuration;
import io.aeron.driver.CongestionControl;
import io.aeron.driver.CongestionControlSupplier;
import java.net.InetSocketAddress;

/**
 * Reports the lost packets of one stream. Aeron reports a loss only to its congestion control, and does not count it as
 * work.
 */
record LossWatch(CongestionControl control, Runnable onLoss) implements CongestionControl {
    /** Returns a supplier of Aeron's default congestion controls, each with a watch. */
    static CongestionControlSupplier supplier(final Runnable onLoss) {
        final CongestionControlSupplier controls = Configuration.congestionControlSupplier();
        return (id, channel, stream, session, termLength, mtu, control, source, clock, context, counters) ->
                new LossWatch(
                        controls.newInstance(
                                id,
                                channel,
                                stream,
                                session,
                                termLength,
                                mtu,
                                control,
                                source,
                                clock,
                                context,
                                counters),
                        onLoss);
    }

    @Override
    public long onTrackRebuild(
            final long nowNs,
            final long newConsumptionPosition,
            final long lastSmPosition,
            final long hwmPosition,
            final long startingRebuildPosition,
            final long endingRebuildPosition,
            final boolean lossOccurred) {
        if (lossOccurred) {
            onLoss.run();
        }
        return control.onTrackRebuild(
                nowNs,
                newConsumptionPosition,
                lastSmPosition,
                hwmPosition,
                startingRebuildPosition,
                endingRebuildPosition,
                lossOccurred);
    }

    @Override
    public boolean shouldMeasureRtt(final long nowNs) {
        return control.shouldMeasureRtt(nowNs);
    }

    @Override
    public void onRttMeasurementSent(final long nowNs) {
        control.onRttMeasurementSent(nowNs);
    }

    @Override
    public void onRttMeasurement(final long nowNs, final long rttNs, final InetSocketAddress source) {
        control.onRttMeasurement(nowNs, rttNs, source);
    }

    @Override
    public int initialWindowLength() {
        return control.initialWindowLength();
    }

    @Override
    public int maxWindowLength() {
        return control.maxWindowLength();
    }

    @Override
    public void close() {
        control.close();
    }
}
