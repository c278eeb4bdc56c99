package io.unidatum.exchange.apitests.retries;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A connection of one account that sends writes, and repeats them as its protocol's manual says. */
interface RetryClient extends AutoCloseable {
    /** The client order id of the resting order that cancels and amendments refer to. */
    String TARGET = "target";

    /** The kinds of write that are retried. All orders buy DEC/USD, whose best ask is 100. */
    enum Write {
        RESTING_ORDER("orders"),
        FILLED_ORDER("orders"),
        OCO("orders"),
        /** An entry that fills, with a stop-loss. */
        BRACKET("orders"),
        /** An entry that rests, with two exits. */
        OTOCO("orders"),
        BATCH("orders"),
        AMEND("orders"),
        REPLACE("orders"),
        CANCEL("orders"),
        CANCEL_LIST("orders"),
        MASS_CANCEL("orders"),
        QUOTES("orders"),
        KILL_SWITCH("orders"),
        TIMER("account/risk"),
        PROTECTION("account/maker-protection"),
        SUB_ACCOUNT("account/sub-accounts"),
        RENAME("account/sub-accounts"),
        LIMITS("account/sub-accounts"),
        TRANSFER("account/balance"),
        WITHDRAWAL("account/balance");

        /** The resource that shows the write's effect. */
        final String path;

        Write(final String resource) {
            this.path = "/api/v1/" + resource;
        }
    }

    enum Attempt {
        FIRST,
        RETRY,
        /** The client reuses its ids on purpose. */
        REUSE
    }

    enum Status {
        EXECUTED,
        REPLAYED,
        /** Executed or replayed; the protocol does not distinguish the two. */
        ACCEPTED,
        REFUSED
    }

    record Response(Status status, String text) {}

    /** An account, with a sub-account if its write needs one. */
    record Trader(long account, String subAccount, long createdMs) {}

    /** Sends a write without waiting, and returns a supplier that waits for its response. */
    Supplier<Response> send(Write write, Attempt attempt);

    @Override
    void close() throws IOException;

    /** Runs a blocking HTTP call on its own thread, so that two can be in flight. */
    static Supplier<Response> inBackground(final Supplier<Response> call) {
        return CompletableFuture.supplyAsync(call, task -> new Thread(task, "retry-client").start())::join;
    }
}
