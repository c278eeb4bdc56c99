package io.unidatum.exchange.gateway.protocol.websocket;

import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive messages of one account. They are encoded once for all its subscribers, and reach each in one write,
 * because a system call costs more than a message. The messages cannot keep their encoding themselves: they are
 * retained for reconnecting clients within a limit on memory. Not thread safe.
 */
final class AccountBatch {
    /** A socket's backlog is checked between batches, so this bounds how far it can exceed its limit. */
    static final int MAX_MESSAGES = 16;

    private final List<AccountStreams.Message> messages;
    private byte[] frames;

    private AccountBatch(final List<AccountStreams.Message> messages) {
        this.messages = messages;
    }

    /** Divides the messages of one account into batches, in their order. */
    static List<AccountBatch> of(final List<AccountStreams.Message> messages) {
        final List<AccountBatch> batches = new ArrayList<>();
        for (int from = 0; from < messages.size(); from += MAX_MESSAGES) {
            batches.add(new AccountBatch(messages.subList(from, Math.min(messages.size(), from + MAX_MESSAGES))));
        }
        return batches;
    }

    List<AccountStreams.Message> messages() {
        return messages;
    }

    /**
     * Whether a client that has everything up to a sequence needs exactly this batch's {@link #frames}. That excludes
     * duplicates, notices of missing events, and large snapshots.
     */
    boolean follows(final long sequence) {
        for (final AccountStreams.Message message : messages) {
            if (message.sequence() <= sequence || message.texts().size() != 1 || message.isLargeSnapshot()) {
                return false;
            }
        }
        return true;
    }

    /** Returns the WebSocket frames of all messages. */
    byte[] frames() {
        if (frames == null) {
            frames = AccountText.frames(messages.stream()
                    .flatMap(message -> message.texts().stream())
                    .toList());
        }
        return frames;
    }
}
