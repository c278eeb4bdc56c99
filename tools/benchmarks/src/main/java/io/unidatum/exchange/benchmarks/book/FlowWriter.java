package io.unidatum.exchange.benchmarks.book;

import java.util.Arrays;

/** Collects the messages of a {@link BookFlow}. */
final class FlowWriter {
    private long[] words = new long[BookFlow.STRIDE << 16];
    private int messages;

    int messages() {
        return messages;
    }

    void write(final long head, final long id, final long price, final long quantity) {
        final int at = messages++ * BookFlow.STRIDE;
        if (at == words.length) {
            words = Arrays.copyOf(words, at * 2);
        }
        words[at] = head;
        words[at + 1] = id;
        words[at + 2] = price;
        words[at + 3] = quantity;
    }

    BookFlow build(final String name, final int fill) {
        return new BookFlow(name, Arrays.copyOf(words, messages * BookFlow.STRIDE), fill, messages);
    }
}
