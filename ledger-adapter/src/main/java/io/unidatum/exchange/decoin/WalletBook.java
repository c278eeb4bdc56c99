package io.unidatum.exchange.decoin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** The in-memory state of all wallets and open transfers. Confined to the settlement thread. */
final class WalletBook {
    private final WalletLayout layout;
    private final WalletIndex index;
    private final Map<Integer, Wallet> wallets = new LinkedHashMap<>();
    private final Set<String> addresses = new HashSet<>();
    private final Map<Integer, Wallet> deposits = new HashMap<>();
    private final Map<Long, OpenTransfer> open = new LinkedHashMap<>();
    private long openAmount;
    private long clearingTarget;

    WalletBook(final WalletLayout layout, final List<Wallet> wallets) {
        this.layout = layout;
        index = new WalletIndex(layout.isSegregated());
        wallets.forEach(this::addWallet);
    }

    /** A view of the custody and clearing wallets; deposit addresses are not among them. */
    Collection<Wallet> wallets() {
        return Collections.unmodifiableCollection(wallets.values());
    }

    /** As {@link #wallets}, without the segregated wallets of the current seed that hold exactly their target. */
    Collection<Wallet> activeWallets() {
        return index.active();
    }

    /** Returns up to {@code count} wallets. Successive calls cycle through all of them. */
    List<Wallet> rotate(final int count) {
        return index.rotate(count);
    }

    /** Returns the mapping of accounts to wallets. */
    WalletLayout layout() {
        return layout;
    }

    /** Adds a wallet whose row has been committed. */
    void addWallet(final Wallet wallet) {
        wallets.put(wallet.id(), wallet);
        index.add(wallet);
        addresses.add(wallet.address());
    }

    boolean contains(final int id) {
        return wallets.containsKey(id);
    }

    /** {@return true for the address of a custody or clearing wallet} */
    boolean isOurs(final String address) {
        return addresses.contains(address);
    }

    /** Changes an empty wallet's address. The previous address is still recognised as ours. */
    void moved(final Wallet wallet, final String address) {
        wallet.moveTo(address);
        addresses.add(address);
    }

    /** Returns the number of wallets that still use a retired seed. */
    long oldWallets() {
        return activeWallets().stream().filter(Wallet::isOld).count();
    }

    /** The custody wallet that holds an account's DEC. */
    Wallet custodyOf(final long account) {
        return wallet(layout.custodianOf(account));
    }

    /** Returns a deposit address's wallet; null unless it has an open transfer. */
    Wallet depositWallet(final int id) {
        return deposits.get(id);
    }

    Wallet wallet(final int id) {
        final Wallet deposit = deposits.get(id);
        if (deposit != null) {
            return deposit;
        }
        final Wallet wallet = wallets.get(id);
        if (wallet == null) {
            throw new IllegalStateException("there is no wallet " + id + " in the records");
        }
        return wallet;
    }

    /** Unfinished transfers, oldest first. */
    Collection<OpenTransfer> open() {
        return Collections.unmodifiableCollection(open.values());
    }

    List<OpenTransfer> open(final OpenTransfer.State state) {
        final List<OpenTransfer> found = new ArrayList<>();
        for (final OpenTransfer transfer : open.values()) {
            if (transfer.state() == state) {
                found.add(transfer);
            }
        }
        return found;
    }

    /** {@return true unless the transfer is finished} */
    boolean isOpen(final OpenTransfer transfer) {
        return open.containsKey(transfer.id());
    }

    /** Returns the acceptance time of the oldest accepted open transfer, in ms; 0 if there is none. */
    long oldestAcceptedMs() {
        for (final OpenTransfer transfer : open.values()) {
            if (transfer.state() != OpenTransfer.State.PREPARED) {
                return transfer.acceptedAtMs();
            }
        }
        return 0;
    }

    /** Returns the number of unfinished transfers. */
    int openCount() {
        return open.size();
    }

    /** Returns the total amount of the open transfers, in base units. */
    long openAmount() {
        return openAmount;
    }

    void add(final OpenTransfer transfer) {
        open.put(transfer.id(), transfer);
        pend(transfer, 1);
    }

    /** Removes a mined transfer and updates the confirmed balances. */
    void confirm(final OpenTransfer transfer) {
        remove(transfer);
        if (transfer.sender() != null) {
            transfer.sender().confirmed(transfer.sender().confirmed() - transfer.spend());
        }
        if (transfer.recipient() != null) {
            transfer.recipient().confirmed(transfer.recipient().confirmed() + transfer.amount());
        }
        if (transfer.kind() == OpenTransfer.Kind.SWEEP) {
            transfer.recipient().addUnswept(-transfer.spend());
        }
        if (transfer.isOwed()) {
            transfer.sender().addOwed(0, transfer.spend());
        }
    }

    /** Applies the deposits and withdrawal outcomes that have reached the ledger. */
    void booked(final Bookings bookings) {
        for (final Bookings.Credit credit : bookings.credits()) {
            custodyOf(credit.account()).addUnswept(credit.amount());
            final Wallet deposit = deposits.get(WalletRecords.depositId(credit.account()));
            if (deposit != null) {
                deposit.confirmed(deposit.confirmed() + credit.amount());
            }
        }
        for (final Bookings.End end : bookings.ends()) {
            final OpenTransfer transfer = open.get(end.transferId());
            if (transfer == null) {
                wallet(end.walletId()).addOwed(0, -end.spend());
            } else {
                transfer.owed(false);
                transfer.sender().addOwed(-transfer.spend(), 0);
            }
        }
    }

    /** Removes a transfer that will never be mined. */
    void fail(final OpenTransfer transfer) {
        remove(transfer);
    }

    /** Returns a counter that increases whenever a confirmed or pending amount changes. */
    long version() {
        return index.version();
    }

    /** Sums the custody wallets' absolute differences from their targets, after pending transfers, in base units. */
    long unplannedDifference() {
        return difference(Wallet::have);
    }

    /** Whether the wallets need no further transfers. A plan may have left some out, for lack of room in a block. */
    boolean isFullyPlanned() {
        return unplannedDifference() == 0 && shortage() <= 0 && oldWallets() == 0;
    }

    /** Returns the target total of the clearing wallets, in base units. */
    long clearingTarget() {
        return clearingTarget;
    }

    void clearingTarget(final long value) {
        clearingTarget = value;
    }

    /** Sums the custody wallets' absolute differences from their targets, before pending transfers, in base units. */
    long custodyDifference() {
        return difference(Wallet::settled);
    }

    private long difference(final ToLongFunction<Wallet> balance) {
        long difference = 0;
        for (final Wallet wallet : activeWallets()) {
            if (!wallet.isClearing()) {
                difference += Math.abs(wallet.target() - balance.applyAsLong(wallet));
            }
        }
        return difference;
    }

    /** Returns the ledger's total less the wallets' projected total, in base units; negative for a surplus. */
    long shortage() {
        long shortage = clearingTarget;
        for (final Wallet wallet : activeWallets()) {
            shortage += (wallet.isClearing() ? 0 : wallet.target()) - wallet.have();
        }
        return shortage;
    }

    private void remove(final OpenTransfer transfer) {
        if (open.remove(transfer.id()) == null) {
            throw new IllegalStateException("transfer " + transfer.id() + " is already finished");
        }
        pend(transfer, -1);
    }

    private void pend(final OpenTransfer transfer, final int sign) {
        final long amount = sign * transfer.amount();
        final long spend = sign * transfer.spend();
        openAmount += amount;
        final Wallet sender = transfer.sender();
        if (transfer.recipient() != null) {
            transfer.recipient().addPending(amount, 0);
        }
        if (sender != null) {
            sender.addPending(0, spend);
            if (sender.isDeposit()) {
                keep(sender);
            }
        }
        if (transfer.kind() == OpenTransfer.Kind.SWEEP) {
            transfer.recipient().addSweeping(spend);
        }
        if (transfer.isOwed()) {
            sender.addOwed(spend, 0);
        }
    }

    /** Keeps a deposit address in memory only while it has open transfers, since there can be very many. */
    private void keep(final Wallet deposit) {
        if (deposit.isQuiet()) {
            deposits.remove(deposit.id());
        } else {
            deposits.put(deposit.id(), deposit);
        }
    }
}
