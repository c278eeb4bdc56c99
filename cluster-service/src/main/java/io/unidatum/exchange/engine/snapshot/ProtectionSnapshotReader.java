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
import org.agrona.DirectBuffer;

/** Restores positions with their limits, and connections. */
final class ProtectionSnapshotReader {
    private final PositionStateDecoder position = new PositionStateDecoder();
    private final OpenConnectionStateDecoder connection = new OpenConnectionStateDecoder();
    private final ExchangeState state;
    private final RiskRules rules;

    ProtectionSnapshotReader(final ExchangeState state) {
        this.state = state;
        this.rules = new RiskRules(state);
    }

    /** Returns a message's minimum block length, or 0 if this reader does not handle it. */
    int blockLength(final int templateId) {
        return switch (templateId) {
            case PositionStateDecoder.TEMPLATE_ID -> PositionStateDecoder.BLOCK_LENGTH;
            case OpenConnectionStateDecoder.TEMPLATE_ID -> OpenConnectionStateDecoder.BLOCK_LENGTH;
            default -> 0;
        };
    }

    void read(
            final int templateId,
            final DirectBuffer buffer,
            final int block,
            final int blockLength,
            final int version) {
        if (templateId == PositionStateDecoder.TEMPLATE_ID) {
            position.wrap(buffer, block, blockLength, version);
            readPosition();
        } else {
            connection.wrap(buffer, block, blockLength, version);
            readConnection();
        }
    }

    private void readPosition() {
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

    private void readConnection() {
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
