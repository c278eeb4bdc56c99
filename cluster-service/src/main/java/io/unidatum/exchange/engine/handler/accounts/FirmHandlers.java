package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AccountEvents;
import io.unidatum.exchange.engine.events.BalanceNote;
import io.unidatum.exchange.engine.events.FirmEvents;
import io.unidatum.exchange.engine.rules.RiskRules;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.funds.KeySpendingLimit;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.protocol.AccountNames;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetSubAccountDecoder;
import io.unidatum.exchange.sbe.order.TransferDecoder;
import java.util.Arrays;

/** Handles SetSubAccount and Transfer, with which a master account manages its firm. */
public final class FirmHandlers {
    private final SetSubAccountDecoder naming = new SetSubAccountDecoder();
    private final TransferDecoder transfer = new TransferDecoder();
    private final ExchangeState state;
    private final RiskRules riskRules;
    private final AccountEvents accountEvents;
    private final FirmEvents events;

    public FirmHandlers(final ExchangeState state, final AccountEvents accountEvents, final FirmEvents events) {
        this.state = state;
        this.riskRules = new RiskRules(state);
        this.accountEvents = accountEvents;
        this.events = events;
    }

    public RejectReason setSubAccount(final Command command, final Outcome outcome) {
        naming.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int master = state.accounts.customerOf(command);
        final RejectReason reason = checkMaster(command, master);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (state.spendingLimits.isLimited(master, command.actor())) {
            return RejectReason.SPENDING_LIMIT;
        }
        final int named = state.accounts.ofFirm(master, naming.subAccount());
        if (naming.subAccount() != 0 && (named == NO_ACCOUNT || named == master)) {
            return RejectReason.UNKNOWN_SUB_ACCOUNT;
        }
        final FixedText name =
                new FixedText().read(naming.buffer(), naming.offset() + SetSubAccountDecoder.nameEncodingOffset());
        if (name.isEmpty()
                || !(state.allowsNamesInAnyScript() ? AccountNames.isValid(name.utf8()) : name.isPrintable())) {
            return RejectReason.INVALID_NAME;
        }
        if (Arrays.stream(state.details.subAccounts(master))
                .anyMatch(other -> other != named && state.details.name(other).matches(name))) {
            return RejectReason.ALREADY_EXISTS;
        }
        if (named == NO_ACCOUNT && state.details.subAccounts(master).length == ProtocolLimits.MAX_SUB_ACCOUNTS) {
            return RejectReason.TOO_MANY_SUB_ACCOUNTS;
        }
        final RejectReason room =
                named == NO_ACCOUNT ? state.capacity.checkOne(Resource.ACCOUNTS, master, command) : RejectReason.NONE;
        if (room != RejectReason.NONE) {
            return room;
        }

        final int account = named == NO_ACCOUNT ? create(master) : named;
        state.details.name(account, name);
        outcome.orderId(state.accounts.id(account));
        events.subAccountChanged(account);
        return RejectReason.NONE;
    }

    public RejectReason transfer(final Command command, final Outcome outcome) {
        transfer.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int master = state.accounts.customerOf(command);
        final RejectReason reason = checkMaster(command, master);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        final int from = state.accounts.ofFirm(master, transfer.fromAccount());
        final int to = state.accounts.ofFirm(master, transfer.toAccount());
        if (from == NO_ACCOUNT || to == NO_ACCOUNT) {
            return RejectReason.UNKNOWN_SUB_ACCOUNT;
        }
        final Asset asset = state.assets.get(transfer.assetId());
        if (asset == null) {
            return RejectReason.UNKNOWN_ASSET;
        }
        final long amount = transfer.amount();
        if (amount <= 0 || from == to) {
            return RejectReason.INVALID_AMOUNT;
        }
        // Funds in a blocked account could not be moved out again.
        if (state.accounts.isBlockedItself(from)
                || state.accounts.isBlockedItself(to) && state.refusesTransfersToBlockedAccounts()) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        final long available = state.accounts.available(from, asset);
        // Trades and fees leave balances with all eight decimals, and an account must be able to give those up.
        if (state.checksDecimalsOfTransfers()
                && amount != available
                && !asset.description().canExpress(amount)) {
            return RejectReason.TOO_MANY_DECIMALS;
        }
        if (available < amount) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        // Transferring an entire balance does not increase the number of balances, so it skips the capacity check.
        // Funds can therefore always be moved to the master, the only account that can withdraw them.
        final boolean isWhole = available == amount && state.accounts.held(from, asset) == 0;
        final RejectReason room = isWhole ? RejectReason.NONE : state.capacity.checkBalance(to, asset);
        if (room != RejectReason.NONE) {
            return room;
        }
        final KeySpendingLimit spendingLimit = state.spendingLimits.of(master, command.actor(), asset);
        if (!KeySpendingLimit.covers(spendingLimit, amount, command.now())) {
            return RejectReason.SPENDING_LIMIT;
        }

        if (spendingLimit != null) {
            spendingLimit.spend(amount, command.now());
        }
        state.accounts.addAvailable(from, asset, -amount);
        state.accounts.addAvailable(to, asset, amount);
        accountEvents.transferred(from, to, asset, amount, BalanceNote.NONE);
        return RejectReason.NONE;
    }

    private RejectReason checkMaster(final Command command, final int master) {
        if (master == NO_ACCOUNT) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        if (state.accounts.isSubAccount(master)) {
            return RejectReason.MASTER_ACCOUNT_ONLY;
        }
        if (state.retention.isOrderEntrySuspended()) {
            return RejectReason.ORDER_ENTRY_SUSPENDED;
        }
        return state.accounts.isBlockedItself(master) ? RejectReason.ACCOUNT_BLOCKED : RejectReason.NONE;
    }

    private int create(final int master) {
        final int account = state.accounts.create(state.accounts.freeSubAccountId());
        state.accounts.adopt(master, account);

        riskRules.refresh(account);
        accountEvents.accountChanged(account, FixedText.EMPTY);
        return account;
    }
}
