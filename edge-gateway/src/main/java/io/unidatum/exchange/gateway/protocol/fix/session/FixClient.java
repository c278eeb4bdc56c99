package io.unidatum.exchange.gateway.protocol.fix.session;

import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import quickfix.Message;
import quickfix.SessionID;

/** A logged-on FIX counterparty. No method blocks. Thread safe unless a method states otherwise. */
public interface FixClient extends FixLogon {
    /** Returns the session id, with the exchange as the sender. */
    SessionID id();

    /** Returns a number that rises with each logon to the session, and is at least the cluster's time in seconds. */
    long fencingToken();

    /**
     * Converts one of the client's times to this gateway's clock, which corrects the error of the client's. Call only
     * on the connection's event loop.
     */
    long toLocalMs(long clientMs);

    /**
     * Sends a message. On a port with persistent sessions it is stored first, so that any gateway can resend it.
     *
     * @param message the message, whose header is filled in here; the caller must not reuse it.
     * @param position the client's event position after this message, which is stored atomically with it; 0 leaves the
     *     position unchanged.
     */
    void send(Message message, long position);

    /**
     * Returns the client's event position, which survives reconnects to any gateway. A new session starts at the end of
     * the journal. Call only on the connection's event loop.
     *
     * @return the last position sent, or 0 on a port without persistent sessions.
     */
    long position();

    /** Whether the client is keeping up. Senders should pause while this is false. */
    boolean hasRoom();

    /** Returns false while messages cannot be stored, and therefore not sent. Orders must be refused meanwhile. */
    boolean canReport();

    /** Returns a test of whether the messages sent so far are stored. Call only on the connection's event loop. */
    BooleanSupplier receipt();

    /**
     * Sets the handler that runs when the gateway gives up storing messages, even after the client has disconnected.
     * Its result is appended to the Logout's text. Call only on the connection's event loop.
     */
    void whenStoreLost(Supplier<String> handler);

    /**
     * Runs a short task on the connection's event loop, serialised with the {@link FixService} callbacks. The task is
     * dropped if the client has disconnected.
     */
    void execute(Runnable task);

    /** Like {@link #execute}, but runs the task even if the client has disconnected. It must not send or settle. */
    void executeAlways(Runnable task);

    /**
     * Marks a request as pending. If the client reconnects to any gateway before it is settled, a resend is requested.
     * Call only on the connection's event loop.
     */
    void markPending(int request);

    /**
     * Marks a request as settled. This is stored atomically with a message sent in the same task, so a request is
     * settled if and only if its response is durable. Call only on the connection's event loop.
     */
    void settle(int request);

    /**
     * Returns the key-value notes that the service has stored with the session. Call only on the connection's event
     * loop.
     */
    Map<String, String> notes();

    /**
     * Stores a note with the session's next message. A null value deletes it. Call only on the connection's event loop.
     */
    void note(String name, String value);

    /** Whether the client initiated the logout; false if its connection was lost, or the exchange ended it. */
    boolean hasLeft();

    /** Ends the session gracefully. */
    void logout(String reason);
}
