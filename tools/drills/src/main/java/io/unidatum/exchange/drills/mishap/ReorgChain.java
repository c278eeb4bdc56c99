package io.unidatum.exchange.drills.mishap;

import java.io.IOException;

/** A chain whose blocks can be replaced. */
interface ReorgChain extends Chain {
    long height() throws IOException;

    /** Replaces all later blocks with empty ones, and forgets their transactions and those in the pool. */
    void replaceBlocksAfter(long height) throws IOException;
}
