package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.DisconnectWatch;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.accounts.WatchedConnection;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.protocol.SessionIds;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetConnectionDecoder;

/** Handles SetConnection, which opens, resumes or closes a logical connection, or marks it as lost. */
public final class SetConnectionHandler implements CommandHandler {
    private final SetConnectionDecoder decoder = new SetConnectionDecoder();
    private final ExchangeState state;
    private final DisconnectWatch watch;

    public SetConnectionHandler(final ExchangeState state, final DisconnectWatch watch) {
        this.state = state;
        this.watch = watch;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int account = state.accounts.customerOf(command);
        if (account == NO_ACCOUNT) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        final ConnectionState newState = decoder.state();
        if (newState == ConnectionState.SBE_UNKNOWN || newState == ConnectionState.NULL_VAL) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        if (command.connectionId() == 0) {
            return RejectReason.MALFORMED;
        }
        final WatchedConnection connection = state.connections.get(account, command.connectionId());
        return newState == ConnectionState.OPEN
                ? open(account, connection, command)
                : end(connection, newState, command.now());
    }

    private RejectReason open(final int account, final WatchedConnection connection, final Command command) {
        final long gracePeriodNs = decoder.gracePeriodNs();
        if (gracePeriodNs < 0 || gracePeriodNs > ProtocolLimits.MAX_GRACE_PERIOD_NS) {
            return RejectReason.INVALID_DURATION;
        }
        if (connection != null
                && state.fencesSupersededSessions()
                && SessionIds.isFencedBy(decoder.sessionId(), SessionIds.tokenOf(connection.sessionId()))) {
            return RejectReason.UNKNOWN_CONNECTION;
        }
        if (connection == null && state.connections.isFull(account)) {
            return RejectReason.TOO_MANY_CONNECTIONS;
        }
        final RejectReason room = state.capacity.check(Resource.CONNECTIONS, account, connection == null ? 1 : 0);
        if (room != RejectReason.NONE) {
            return room;
        }
        watch.open(account, command.connectionId(), decoder.sessionId(), gracePeriodNs, command.clusterSessionId());
        return RejectReason.NONE;
    }

    private RejectReason end(final WatchedConnection connection, final ConnectionState newState, final long now) {
        if (connection == null || connection.sessionId() != decoder.sessionId()) {
            return RejectReason.UNKNOWN_CONNECTION;
        }
        if (newState == ConnectionState.LOST) {
            watch.lose(connection, now);
        } else {
            watch.close(connection);
        }
        return RejectReason.NONE;
    }
}
