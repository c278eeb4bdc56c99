package io.unidatum.exchange.engine.events;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.event.BackEndChange;
import io.unidatum.exchange.sbe.event.BackEndChangedEncoder;

/** Writes the events that record what a firm's back end has done. */
public final class BackEndEvents {
    private final AccountRegistry accounts;
    private final JournalFramer framer;
    private final OriginWriter origin;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final BackEndChangedEncoder changed = new BackEndChangedEncoder();

    public BackEndEvents(final ExchangeState state, final JournalFramer framer, final OriginWriter origin) {
        this.accounts = state.accounts;
        this.framer = framer;
        this.origin = origin;
    }

    /** Writes a change, and returns its sequence. {@code apiKeyId} is 0 unless a key has changed. */
    public long changed(final int account, final BackEndChange change, final long apiKeyId, final FixedText text) {
        final long sequence = framer.lastSequence() + 1;
        final int at = framer.next(BackEndChangedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_9);
        changed.wrapAndApplyHeader(framer.buffer(), at, header)
                .account(accounts.id(account))
                .apiKeyId(apiKeyId)
                .change(change);
        origin.write(changed.origin());
        text.write(changed.buffer(), changed.offset() + BackEndChangedEncoder.textEncodingOffset());
        return sequence;
    }
}
