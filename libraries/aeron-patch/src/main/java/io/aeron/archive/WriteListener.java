package io.aeron.archive;

/** Observes the writes to a recording, each with its flush. Called on the thread that records; must not block. */
public interface WriteListener {
    /** Called before a block is written. */
    void onWriteBegin();

    /** Called once the block has been written and, above sync level 0, flushed, or the attempt has failed. */
    void onWriteEnd();
}
