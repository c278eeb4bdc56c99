package io.unidatum.exchange.gateway.fix.session;

import io.unidatum.exchange.gateway.auth.Caller;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import quickfix.Message;
import quickfix.SessionID;

/** A counterparty that is logged on. Thread safe but where it says otherwise; nothing here blocks. */
public interface FixClient {
    /** The account that the client acts for, and what its API key may do, as REST knows them. */
    Caller caller();

    /** The session's id, seen from here: the sender is the exchange. */
    SessionID id();

    /** The log-on message with the choices that the client made; not to be changed. */
    Message logon();

    /**
     * Sends a message. At a port that keeps its sessions it is stored before it leaves, so that the client can ask for
     * it again, at any gateway.
     *
     * @param message to send; the header is filled in here. Not to be used afterwards.
     * @param position up to which the client then knows everything, stored together with the message; 0 if the message
     *     says nothing about that.
     */
    void send(Message message, long position);

    /**
     * Where the client stands, also if another gateway told it, or days ago. A session that never was begins at the
     * present.
     *
     * @return the last position that was sent; 0 at a port that keeps no sessions. For calls in turn only.
     */
    long position();

    /** Whether the client reads as fast as it is sent messages; if not, what waits for it should not grow. */
    boolean hasRoom();

    /** Runs a short task in turn with the calls of {@link FixService} for this client; not at all once it is gone. */
    void execute(Runnable task);

    /**
     * Remembers that a request is still to be settled: until it is, a client that comes back, at whichever gateway, is
     * asked for it again. For calls in turn only.
     */
    void owe(int request);

    /**
     * Forgets a request. If a message is sent in the same turn, the two are stored together: so a request is settled if
     * and only if its answer cannot be lost. For calls in turn only.
     */
    void settle(int request);

    /** What the service has noted with the session, by name. For calls in turn only. */
    Map<String, String> notes();

    /** Stores a note with the session's next message; a null value forgets it. For calls in turn only. */
    void note(String name, String value);

    /** Whether any session of the account, at whichever gateway, has noted this. */
    CompletableFuture<Boolean> isNoted(String name, String value);

    /**
     * Checks a further API key as if the client had logged on with that one.
     *
     * @param apiKey as Username (553) is one.
     * @param signature of the same text as the log-on's, under this key's secret; null for a test account.
     * @throws io.unidatum.exchange.gateway.api.ApiException 401 if it is not valid.
     */
    Caller prove(String apiKey, String signature);

    /** Whether the client has logged out by itself; false if its connection was lost, or the exchange ended it. */
    boolean hasLeft();

    /** Ends the session in good order. */
    void logout(String reason);
}
