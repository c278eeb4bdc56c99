package io.unidatum.exchange.engine.command;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.sbe.common.Role;

/** The cluster session on which the commands of the current log entry have arrived. */
public final class Session {
    private long id;
    private Bytes32 principal;
    private Role role;

    /** Begins a log entry. */
    public void set(final long clusterSessionId, final Bytes32 key) {
        id = clusterSessionId;
        principal = key;
    }

    /** The session's id, which does not identify the sender. */
    public long id() {
        return id;
    }

    /** The authenticated key of the session. */
    public Bytes32 principal() {
        return principal;
    }

    /** The role of that key, once it has been checked; null if it has none. */
    public Role role() {
        return role;
    }

    public void role(final Role value) {
        role = value;
    }
}
