package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.drills.history.Kind;
import java.util.concurrent.CompletableFuture;

/** One way to the exchange: a protocol, to one gateway. Thread safe. */
interface Line extends AutoCloseable {
    /**
     * Sends a request.
     *
     * @return the reply; never fails: what goes wrong is a reply, too.
     */
    CompletableFuture<Reply> send(Call call);

    /** Whether requests of a kind can go this way. */
    boolean carries(Kind kind);

    /**
     * Whether a command that went another way may be asked for again this way: in another protocol it would have other
     * bytes, and the exchange refuses an id that comes back with other content.
     */
    boolean repeats(Line other);

    /**
     * For how long a command that is in doubt may be sent again under its id: once the exchange has forgotten the id,
     * it would take effect a second time.
     *
     * @return ns since it was first sent; 0 if this way has done so by itself already.
     */
    long askAgainNs();

    /** The gateway that it goes to, by the name of its process. */
    String gateway();

    @Override
    void close();
}
