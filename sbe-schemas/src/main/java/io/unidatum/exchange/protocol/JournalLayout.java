package io.unidatum.exchange.protocol;

/**
 * The fixed properties of the event journal's recording. They must never change, because Aeron can extend a recording
 * only with identical values. They also ensure that a frame has the same position on every node.
 */
public final class JournalLayout {
    /** Stream id of the journal's IPC publication and of its recording in each node's archive. */
    public static final int STREAM_ID = 2001;

    /** Term id the publication starts from. */
    public static final int INITIAL_TERM_ID = 1;

    /** Term length in bytes. Every term begins with a frame, so a reader can start at any term boundary. */
    public static final int TERM_LENGTH = 16 * 1024 * 1024;

    /** MTU in bytes, Aeron's data header included. */
    public static final int MTU_LENGTH = 8192;

    /** Aeron's data header in bytes. */
    public static final int DATA_HEADER_LENGTH = 32;

    /** Largest journal frame in bytes, from its SBE message header to its last event. Frames are never fragmented. */
    public static final int MAX_FRAME_LENGTH = MTU_LENGTH - DATA_HEADER_LENGTH;

    /** Human-readable alias in the publication's channel. It is not part of the recording's identity. */
    public static final String ALIAS = "event-journal";

    private JournalLayout() {}
}
