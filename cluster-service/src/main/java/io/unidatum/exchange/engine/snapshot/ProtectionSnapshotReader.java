package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.snapshot.SnapshotReader.check;
import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.rules.RiskRules;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.RiskLimits;
import io.unidatum.exchange.engine.state.accounts.WatchedConnection;
import io.unidatum.exchange.engine.state.trading.AccountPosition;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.snapshot.OpenConnectionStateDecoder;
import io.unidatum.exchange.sbe.snapshot.PositionStateDecoder;

/** Restores positions with their limits, and connections. */
final class ProtectionSnapshotReader {
    private final ExchangeState state;
    private final RiskRules rules;

    ProtectionSnapshotReader(final ExchangeState state) {
        this.state = state;
        this.rules = new RiskRules(state);
    }

    void readPosition(final PositionStateDecoder position) {
        final int account = state.accounts.get(position.account());
        final Instrument instrument = state.instruments.get(position.instrumentId());
        check(account != NO_ACCOUNT && instrument != null, "a position refers to an unknown account or instrument");
        final AccountPosition restored = state.positions.obtain(account, instrument);
        restored.set(position.quantity(), position.cost(), position.realised());
        state.positions.recount(restored);
        if (position.hasLimits() == BooleanType.TRUE) {
            rules.set(
                    account,
                    instrument,
                    RiskLimits.of(position.maxOrderQuantity(), position.maxOrderNotional(), position.maxPosition()));
        }
    }

    void readConnection(final OpenConnectionStateDecoder connection) {
        final int account = state.accounts.get(connection.account());
        check(account != NO_ACCOUNT, "a connection belongs to an unknown account");
        final WatchedConnection restored =
                state.connections.open(account, connection.connectionId(), connection.clusterSessionId());
        restored.sessionId(connection.sessionId());
        restored.gracePeriodNs(connection.gracePeriodNs());
        restored.deadline(connection.deadline());
        if (restored.isLost()) {
            state.deadlines.connections.set(restored, restored.deadline());
        }
    }
}
