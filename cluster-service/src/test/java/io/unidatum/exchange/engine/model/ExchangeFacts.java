package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.engine.model.ModelExchange.OpenOrder;
import io.unidatum.exchange.engine.model.ModelExchange.OpenSender;
import io.unidatum.exchange.engine.model.ModelExchange.OpenWithdrawal;
import java.util.List;

/** Exposes the state that the generator of random histories reads to choose suitable commands. */
public interface ExchangeFacts {
    /** Returns the active encoding version. */
    int encodingVersion();

    /** Returns the sequence of the last event. */
    long lastSequence();

    /** Returns the journal's end position. */
    long journalPosition();

    /** Whether an account exists. */
    boolean hasAccount(long id);

    /** Whether an account has a logical connection that has not ended. */
    boolean hasConnection(long account, long connectionId);

    /** Returns an existing account's available base balance in an instrument, or 0 if the instrument is unknown. */
    long availableBase(long account, long instrument);

    /** Returns an account's signed position, or 0 if it has none. */
    long position(long account, long instrument);

    /** Returns the open orders by ascending id. */
    List<OpenOrder> openOrders();

    /** Returns the open withdrawals by ascending id. */
    List<OpenWithdrawal> openWithdrawals();

    /** Returns the latest sender of an account and actor, which are 0 for a gateway; null if there is none. */
    OpenSender newestSender(long account, long actor);
}
