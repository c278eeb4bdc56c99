package io.unidatum.exchange.engine.dispatch;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.BalancesEncoder;
import io.unidatum.exchange.sbe.order.BalancesQueryDecoder;
import org.agrona.MutableDirectBuffer;

/**
 * Writes the response to BalancesQuery: a page of balances, sorted by account and asset. The cursor is the next account
 * id, so creating accounts does not disturb pagination. Does not change the state or allocate.
 */
public final class BalancesPageWriter {
    /** The maximum response length, reached by a single account with the maximum number of balances. */
    static final int MAX_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH
            + BalancesEncoder.BLOCK_LENGTH
            + BalancesEncoder.EntriesEncoder.HEADER_SIZE
            + EngineLimits.MAX_ASSETS * BalancesEncoder.EntriesEncoder.sbeBlockLength();

    private final BalancesQueryDecoder query = new BalancesQueryDecoder();
    private final BalancesEncoder response = new BalancesEncoder();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ExchangeState state;
    private final AccountRegistry accounts;
    private int end;
    private int entries;
    private long nextCursor;

    public BalancesPageWriter(final ExchangeState state) {
        this.state = state;
        this.accounts = state.accounts;
    }

    /**
     * Writes the response to the buffer at offset 0.
     *
     * @return its length.
     */
    public int write(final Command command, final long lastSequence, final MutableDirectBuffer buffer) {
        query.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final AccountRegistry accounts = state.accounts;
        final int begin = query.cursor() < 0 ? accounts.size() : accounts.firstFrom(query.cursor());
        choose(begin);
        final BalancesEncoder.EntriesEncoder group = response.wrapAndApplyHeader(buffer, 0, header)
                .requestIdHigh(command.requestIdHigh())
                .requestIdLow(command.requestIdLow())
                .time(command.now())
                .lastSequence(lastSequence)
                .nextCursor(nextCursor)
                .entriesCount(entries);
        for (int i = begin; i < end; i++) {
            write(accounts.at(i), group);
        }
        return MessageHeaderEncoder.ENCODED_LENGTH + response.encodedLength();
    }

    /** Selects the accounts that fit in the page. The first account is always included. */
    private void choose(final int begin) {
        final AccountRegistry accounts = state.accounts;
        final int max = Math.min(accounts.size() - begin, EngineLimits.MAX_ACCOUNTS_SCANNED);
        entries = 0;
        end = begin;
        while (end < begin + max) {
            final int more = state.accounts.balanceCount(accounts.at(end));
            if (entries > 0 && entries + more > EngineLimits.MAX_BALANCES_PER_PAGE) {
                break;
            }
            entries += more;
            end++;
        }
        nextCursor = end < accounts.size() ? state.accounts.id(accounts.at(end)) : 0;
    }

    private void write(final int account, final BalancesEncoder.EntriesEncoder group) {
        int remaining = state.accounts.balanceCount(account);
        for (int i = 0; remaining > 0; i++) {
            final Asset asset = state.assets.at(i);
            final long available = state.accounts.available(account, asset);
            final long held = state.accounts.held(account, asset);
            if ((available | held) != 0) {
                group.next()
                        .account(state.accounts.id(account))
                        .assetId(asset.id)
                        .available(available)
                        .held(held);
                remaining--;
            }
        }
    }
}
