package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.KeyPath;
import java.util.Locale;

/** The recorded state of one of the exchange's wallets. Confined to the settlement thread. */
final class Wallet {
    private final int id;
    private final KeyPath path;
    private String address;
    private boolean isOld;
    private long nextNonce;
    private long confirmed;
    private long target;
    private long setAside;
    private long unlisted;
    private long pendingIn;
    private long pendingOut;
    private long unswept;
    private long sweeping;
    private long owedPending;
    private long owedConfirmed;
    private long version;
    private WalletIndex index;

    Wallet(final int id, final KeyPath path, final String address) {
        this.id = id;
        this.path = path;
        this.address = address;
    }

    int id() {
        return id;
    }

    KeyPath path() {
        return path;
    }

    String address() {
        return address;
    }

    /** Whether the address derives from a retired seed, so that the wallet must be drained. */
    boolean isOld() {
        return isOld;
    }

    void old(final boolean value) {
        isOld = value;
    }

    /** Switches an empty wallet to its address under the current seed. */
    void moveTo(final String newAddress) {
        address = newAddress;
        isOld = false;
        setAside = 0;
        unlisted = 0;
        changed();
    }

    boolean isClearing() {
        return path.branch() == KeyPath.Branch.CLEARING;
    }

    boolean isDeposit() {
        return path.branch() == KeyPath.Branch.DEPOSIT;
    }

    String name() {
        return path.branch().name().toLowerCase(Locale.ROOT) + " " + path.index();
    }

    long nextNonce() {
        return nextNonce;
    }

    void nextNonce(final long value) {
        nextNonce = value;
    }

    /** Returns the confirmed balance, in base units. */
    long confirmed() {
        return confirmed;
    }

    void confirmed(final long value) {
        confirmed = value;
        changed();
    }

    /** Returns the balance that the node should report, in base units, including minted funds that are not counted. */
    long onChain() {
        return confirmed + setAside;
    }

    /** Returns the surplus over {@link #onChain} whose origin the node does not list. It is never counted as funds. */
    long unlisted() {
        return unlisted;
    }

    void unlisted(final long amount) {
        unlisted = amount;
    }

    /** Adds minted funds that are on chain but not counted. */
    void addSetAside(final long amount) {
        setAside = amount > Long.MAX_VALUE - confirmed - setAside ? Long.MAX_VALUE - confirmed : setAside + amount;
        changed();
    }

    /** Returns the balance that the ledger requires, in base units. */
    long target() {
        return target;
    }

    void target(final long value) {
        target = value;
        if (index != null) {
            index.update(this);
        }
    }

    /**
     * Returns the projected balance to compare with the target, in base units. It includes pending transfers, credited
     * deposits that are not yet swept, and payouts that the ledger has not yet debited.
     */
    long have() {
        return confirmed + pendingIn - pendingOut + unswept - sweeping + owedPending + owedConfirmed;
    }

    /** Like {@link #have}, but excludes pending transfers between wallets. */
    long settled() {
        return confirmed + unswept + owedConfirmed;
    }

    void addUnswept(final long amount) {
        unswept += amount;
        changed();
    }

    /** Adjusts the part of {@link #unswept} for which a sweep is in flight. */
    void addSweeping(final long amount) {
        sweeping += amount;
        changed();
    }

    /** Adjusts the pending and confirmed payouts that the ledger has not yet debited, in base units. */
    void addOwed(final long pending, final long inBlocks) {
        owedPending += pending;
        owedConfirmed += inBlocks;
        changed();
    }

    /** Returns the amount available to send, in base units. The node allows only confirmed funds to be spent. */
    long spendable() {
        return confirmed - pendingOut;
    }

    boolean isQuiet() {
        return pendingIn == 0 && pendingOut == 0;
    }

    /** Returns a counter that increases whenever a confirmed or pending amount changes. */
    long version() {
        return version;
    }

    void addPending(final long in, final long out) {
        pendingIn += in;
        pendingOut += out;
        changed();
    }

    /** Reports all further changes to an index. */
    void indexIn(final WalletIndex newIndex) {
        index = newIndex;
    }

    private void changed() {
        version++;
        if (index != null) {
            index.onChanged(this);
        }
    }
}
