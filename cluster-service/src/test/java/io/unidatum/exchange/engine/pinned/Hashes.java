package io.unidatum.exchange.engine.pinned;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** The result of a log so far. The chain hash covers every byte of the journal, and the state hash of a snapshot. */
record Hashes(long lastSequence, long journalPosition, long chainHash, long stateHash) {
    static Hashes of(final ExchangeStateMachine machine) {
        return new Hashes(machine.lastSequence(), machine.journalPosition(), machine.chainHash(), machine.stateHash());
    }

    static Hashes read(final DataInputStream in) throws IOException {
        return new Hashes(in.readLong(), in.readLong(), in.readLong(), in.readLong());
    }

    void write(final DataOutputStream out) throws IOException {
        out.writeLong(lastSequence);
        out.writeLong(journalPosition);
        out.writeLong(chainHash);
        out.writeLong(stateHash);
    }
}
