package io.unidatum.exchange.engine.events;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.Permissions;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.accounts.ApiKeys;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.sbe.common.BalanceChangeKind;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.event.AccountChangedEncoder;
import io.unidatum.exchange.sbe.event.ApiKeyChangedEncoder;
import io.unidatum.exchange.sbe.event.BalanceChangedEncoder;

/** Writes events for changes to accounts and API keys, and for balance changes that are not caused by trading. */
public final class AccountEvents {
    private final AccountRegistry accounts;
    private final JournalFramer framer;
    private final OriginWriter origin;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final AccountChangedEncoder accountChanged = new AccountChangedEncoder();
    private final ApiKeyChangedEncoder apiKeyChanged = new ApiKeyChangedEncoder();
    private final BalanceChangedEncoder balanceChanged = new BalanceChangedEncoder();

    public AccountEvents(final ExchangeState state, final JournalFramer framer, final OriginWriter origin) {
        this.accounts = state.accounts;
        this.framer = framer;
        this.origin = origin;
    }

    public void accountChanged(final int account, final FixedText reason) {
        accountChanged
                .wrapAndApplyHeader(framer.buffer(), framer.next(AccountChangedEncoder.BLOCK_LENGTH), header)
                .account(accounts.id(account))
                .accountSequence(accounts.nextSequence(account))
                .status(accounts.status(account))
                .feeTier((short) accounts.feeTier(account))
                .maxOpenOrders(accounts.maxOpenOrders(account))
                .maxOrdersPerSecond(accounts.maxOrdersPerSecond(account));
        origin.write(accountChanged.origin());
        reason.write(accountChanged.buffer(), accountChanged.offset() + AccountChangedEncoder.reasonEncodingOffset());
    }

    public void apiKeyChanged(final int account, final ApiKeys.ApiKey key) {
        apiKeyChanged
                .wrapAndApplyHeader(framer.buffer(), reserve(key), header)
                .account(accounts.id(account))
                .accountSequence(accounts.nextSequence(account))
                .apiKeyId(key.id())
                .generation(key.generation())
                .enabled(key.enabled() ? BooleanType.TRUE : BooleanType.FALSE);
        apiKeyChanged
                .permissions()
                .clear()
                .read((key.permissions() & Permissions.READ) != 0)
                .trade((key.permissions() & Permissions.TRADE) != 0)
                .withdraw((key.permissions() & Permissions.WITHDRAW) != 0);
        origin.write(apiKeyChanged.origin());
        if (key.isRestricted() || key.owner() != null) {
            apiKeyChanged.expireTime(key.expireTime());
            key.networks()
                    .write(
                            apiKeyChanged.buffer(),
                            apiKeyChanged.offset() + ApiKeyChangedEncoder.networksEncodingOffset());
        }
        if (key.owner() != null) {
            apiKeyChanged.owner(key.owner());
        }
    }

    private int reserve(final ApiKeys.ApiKey key) {
        if (key.owner() != null) {
            return framer.next(ApiKeyChangedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_9);
        }
        return key.isRestricted()
                ? framer.next(ApiKeyChangedEncoder.ownerEncodingOffset(), JournalFramer.VERSION_3)
                : framer.next(ApiKeyChangedEncoder.expireTimeEncodingOffset());
    }

    /** Writes the debit, then the credit. Only the credit has the note's id, so that it occurs once in the journal. */
    public void transferred(
            final int from, final int to, final Asset asset, final long amount, final BalanceNote note) {
        final long id = framer.lastSequence() + 1;
        balanceChanged(from, asset, BalanceChangeKind.TRANSFER, -amount, note.withoutId());
        balanceChanged.counterAccount(accounts.id(to)).transferId(id);
        balanceChanged(to, asset, BalanceChangeKind.TRANSFER, amount, note);
        balanceChanged.counterAccount(accounts.id(from)).transferId(id);
    }

    /** Writes a balance change in the shortest block that holds it. */
    public void balanceChanged(
            final int account,
            final Asset asset,
            final BalanceChangeKind kind,
            final long amount,
            final BalanceNote note) {
        final int at;
        if (note.hasTexts()) {
            at = framer.next(BalanceChangedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_8);
        } else if (kind == BalanceChangeKind.TRANSFER) {
            at = framer.next(BalanceChangedEncoder.referenceEncodingOffset(), JournalFramer.VERSION_5);
        } else {
            at = framer.next(BalanceChangedEncoder.counterAccountEncodingOffset());
        }
        balanceChanged
                .wrapAndApplyHeader(framer.buffer(), at, header)
                .account(accounts.id(account))
                .accountSequence(accounts.nextSequence(account))
                .assetId(asset.id)
                .kind(kind)
                .amount(amount)
                .available(accounts.available(account, asset))
                .held(accounts.held(account, asset));
        final Bytes32 id = note.id();
        balanceChanged.depositId().w0(id.w0()).w1(id.w1()).w2(id.w2()).w3(id.w3());
        origin.write(balanceChanged.origin());
        note.reason().write(framer.buffer(), balanceChanged.offset() + BalanceChangedEncoder.reasonEncodingOffset());
        if (note.hasTexts()) {
            balanceChanged
                    .counterAccount(BalanceChangedEncoder.counterAccountNullValue())
                    .transferId(BalanceChangedEncoder.transferIdNullValue())
                    .reference(note.reference())
                    .label(note.label());
        }
    }
}
