package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.RiskLimits;
import io.unidatum.exchange.engine.state.accounts.WatchedConnection;
import io.unidatum.exchange.engine.state.trading.AccountPosition;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.snapshot.OpenConnectionStateEncoder;
import io.unidatum.exchange.sbe.snapshot.PositionStateEncoder;

/** Writes positions with their limits, and connections. There are none before encoding version 2. */
final class ProtectionSnapshotWriter {
    private final PositionStateEncoder positionState = new PositionStateEncoder();
    private final OpenConnectionStateEncoder connectionState = new OpenConnectionStateEncoder();
    private final ExchangeState state;
    private final SnapshotOutput output;

    ProtectionSnapshotWriter(final ExchangeState state, final SnapshotOutput output) {
        this.state = state;
        this.output = output;
    }

    void position(final AccountPosition value) {
        final RiskLimits limits = value.limits();
        positionState
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .account(state.accounts.id(value.account))
                .instrumentId(value.instrument.id)
                .quantity(value.quantity())
                .cost(value.cost())
                .realised(value.realised())
                .hasLimits(limits == null ? BooleanType.FALSE : BooleanType.TRUE)
                .maxOrderQuantity(limits == null ? 0 : limits.maxOrderQuantity())
                .maxOrderNotional(limits == null ? 0 : limits.maxOrderNotional())
                .maxPosition(limits == null ? 0 : limits.maxPosition());
        output.emit(PositionStateEncoder.BLOCK_LENGTH);
    }

    void connections(final int account) {
        for (WatchedConnection each = state.details.firstConnection(account); each != null; each = each.next()) {
            connectionState
                    .wrapAndApplyHeader(output.buffer(), 0, output.header())
                    .account(state.accounts.id(account))
                    .connectionId(each.id)
                    .sessionId(each.sessionId())
                    .gracePeriodNs(each.gracePeriodNs())
                    .deadline(each.deadline())
                    .clusterSessionId(each.clusterSessionId());
            output.emit(OpenConnectionStateEncoder.BLOCK_LENGTH);
        }
    }
}
