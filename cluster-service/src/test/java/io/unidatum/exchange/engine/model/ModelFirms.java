package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.protocol.AccountNames;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.event.SubAccountChangedEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetSubAccountDecoder;
import io.unidatum.exchange.sbe.order.TransferDecoder;
import io.unidatum.exchange.sbe.snapshot.FirmTimerStateEncoder;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Models sub-accounts and transfers between the accounts of a firm. */
final class ModelFirms {
    private final ModelExchange exchange;
    private final ModelState state;
    private final EventWriter writer;

    ModelFirms(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
        writer = exchange.writer;
    }

    List<ModelAccount> subAccounts(final ModelAccount master) {
        return state.accounts.values().stream()
                .filter(a -> a != master && a.master == master)
                .toList();
    }

    void onSetSubAccount(final ModelCommand command) {
        final SetSubAccountDecoder d = command.read(new SetSubAccountDecoder());
        final ModelAccount master = master(command);
        Rejected.when(exchange.spending.keyOf(command) != 0, RejectReason.SPENDING_LIMIT);
        final List<ModelAccount> present = subAccounts(master);
        final ModelAccount named = d.subAccount() == 0 ? null : state.accounts.get(d.subAccount());
        Rejected.when(
                d.subAccount() != 0 && (named == null || !present.contains(named)), RejectReason.UNKNOWN_SUB_ACCOUNT);
        Rejected.when(
                !command.matches(SetSubAccountDecoder.nameEncodingOffset(), 64, "[^\0]+\0*")
                        || !AccountNames.isValid(d.name()),
                RejectReason.INVALID_NAME);
        Rejected.when(
                present.stream().anyMatch(a -> a != named && a.name.equals(d.name())), RejectReason.ALREADY_EXISTS);
        Rejected.when(named == null && present.size() == 100, RejectReason.TOO_MANY_SUB_ACCOUNTS);
        exchange.capacity.check(
                Resource.ACCOUNTS, command.role == Role.OPERATOR ? null : master, named == null ? 1 : 0);

        final ModelAccount account = named == null ? create(master) : named;
        account.name = d.name();
        exchange.outcome.orderId = account.id;
        final SubAccountChangedEncoder e = writer.next(new SubAccountChangedEncoder());
        writer.origin(e.origin());
        writer.addVersion5(e.account(account.id).masterAccount(master.id).name(account.name));
    }

    void onTransfer(final ModelCommand command) {
        final TransferDecoder d = command.read(new TransferDecoder());
        final ModelAccount master = master(command);
        final ModelAccount from = ofFirm(master, d.fromAccount());
        final ModelAccount to = ofFirm(master, d.toAccount());
        Rejected.when(!state.assets.containsKey(d.assetId()), RejectReason.UNKNOWN_ASSET);
        Rejected.when(d.amount() <= 0 || from == to, RejectReason.INVALID_AMOUNT);
        Rejected.when(from.blocked || to.blocked, RejectReason.ACCOUNT_BLOCKED);
        final BigInteger amount = Exact.of(d.amount());
        if (state.encodingVersion >= 14 && !state.available(from, d.assetId()).equals(amount)) {
            exchange.assets.checkDecimals(d.assetId(), d.amount());
        }
        Rejected.when(state.available(from, d.assetId()).compareTo(amount) < 0, RejectReason.INSUFFICIENT_BALANCE);
        if (!from.total(d.assetId()).equals(amount)) {
            exchange.capacity.checkBalance(to, d.assetId());
        }
        exchange.spending.check(exchange.spending.keyOf(command), d.assetId(), amount);

        exchange.spending.spend(exchange.spending.keyOf(command), d.assetId(), amount);
        exchange.funds.transfer(from, to, d.assetId(), d.amount(), ModelFunds.Note.NONE);
    }

    private ModelAccount master(final ModelCommand command) {
        final ModelAccount master = exchange.rules.customer(command.account);
        Rejected.when(master.master != master, RejectReason.MASTER_ACCOUNT_ONLY);
        exchange.retention.checkNotSuspended();
        Rejected.when(master.blocked, RejectReason.ACCOUNT_BLOCKED);
        return master;
    }

    private ModelAccount ofFirm(final ModelAccount master, final long id) {
        final ModelAccount account = state.accounts.get(id);
        Rejected.when(account == null || account.master != master, RejectReason.UNKNOWN_SUB_ACCOUNT);
        return account;
    }

    private ModelAccount create(final ModelAccount master) {
        long id = 2_000_000_000;
        while (state.accounts.containsKey(id)) {
            id++;
        }
        final ModelAccount account = new ModelAccount(id);
        account.master = master;

        state.accounts.put(id, account);
        exchange.adminEvents.account(account, "");
        return account;
    }

    Stream<MessageEncoderFlyweight> snapshot() {
        return state.accounts.values().stream()
                .filter(a -> a.deadManCoversFirm)
                .map(a -> writer.next(new FirmTimerStateEncoder()).account(a.id));
    }
}
