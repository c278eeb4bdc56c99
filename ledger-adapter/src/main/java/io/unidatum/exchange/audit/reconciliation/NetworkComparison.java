package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.address.Addresses;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the records of an asset on a network with one node's balances: wallets = ledger + reserve - costs. */
final class NetworkComparison {
    static final String CHECK = "networks";

    private static final int MAX_NOTES = 100;

    private final NetworkBooks books;
    private final NetworkHoldings holdings;
    private final NetworkAsset asset;
    private final Map<Integer, BigInteger> balances;
    private final BigInteger found;
    private final BigInteger frozen;
    private final BigInteger frozenOwned;

    /**
     * The recorded total at deposit addresses less their actual balances. It is negative if they hold more than
     * recorded.
     */
    private final BigInteger missingAtAddresses;

    /** Deposits that a trace or an event overstated, and that were not credited. The exchange does not owe them. */
    private final BigInteger overstated;

    NetworkComparison(final NetworkBooks books, final NetworkHoldings holdings) {
        this.books = books;
        this.holdings = holdings;
        asset = books.asset();
        balances = holdings.balances();
        final BigInteger atAddresses = sum(balances.values().stream()).add(books.dormant());
        found = holdings.inWallets().add(atAddresses);
        frozen = sum(holdings.frozen().stream().map(NetworkHoldings.Holding::units));
        frozenOwned = sum(holdings.frozen().stream().map(this::owned));
        missingAtAddresses = books.atAddresses().subtract(atAddresses);
        // Unused gas funding at an address can hide part of an overstatement, so the total missing amount is also used.
        final BigInteger doubtful = sum(books.addresses().values().stream()
                .filter(address ->
                        address.uncovered(balances.get(address.account())).signum() > 0)
                .map(AddressRecord::uncredited));
        overstated = doubtful.min(missingAtAddresses.max(BigInteger.ZERO));
    }

    NetworkBooks books() {
        return books;
    }

    NetworkHoldings holdings() {
        return holdings;
    }

    /** Whether the deposit addresses hold less than recorded, which a stale cached balance could explain. */
    boolean lacksFundsAtAddresses() {
        return missingAtAddresses.compareTo(overstated) > 0;
    }

    /** Returns the on-chain funds that are available to pay out ledger balances, in the ledger's units. */
    BigDecimal backing() {
        final BigInteger frozenUncredited = frozen.subtract(frozenOwned);
        final BigInteger uncredited = books.uncredited()
                .subtract(overstated)
                .subtract(frozenUncredited)
                .max(BigInteger.ZERO);
        return books.scaled(found.subtract(frozen).subtract(uncredited).add(books.inFlight()));
    }

    /** Returns the funds that are missing, frozen or removed by a reorg, in the ledger's units. */
    BigDecimal loss() {

        return books.scaled(expected().subtract(found).add(frozenOwned).add(books.lost()));
    }

    /** Returns the part of the loss that is frozen, by network and address, in the ledger's units. */
    Map<String, BigDecimal> frozenFunds() {
        return holdings.frozen().stream()
                .collect(Collectors.toMap(
                        holding -> books.network().name() + " " + holding.address(),
                        holding -> books.scaled(owned(holding))));
    }

    List<Difference> differences() {
        final List<Difference> differences = new ArrayList<>();
        if (found.compareTo(expected()) < 0) {
            differences.add(new Difference(
                    CHECK,
                    subject(),
                    books.scaled(expected()),
                    books.scaled(found),
                    "the wallets have less than the books"));
        }
        for (final NetworkHoldings.Holding holding : holdings.frozen()) {
            final BigInteger units = owned(holding);
            if (units.compareTo(books.minimumDeposit()) >= 0) {
                differences.add(new Difference(
                        CHECK,
                        subject(),
                        books.scaled(units),
                        BigDecimal.ZERO,
                        "the funds at " + holding.address() + " are frozen"));
            }
        }
        return differences;
    }

    List<String> notes() {
        final List<String> notes = missingAtAddresses.signum() < 0 ? unexplainedBalances() : new ArrayList<>();
        final BigInteger surplus = found.subtract(expected());
        final String rest = (surplus.signum() > 0 ? " + surplus " : " - missing ") + asset.text(surplus.abs());
        notes.add(subject() + " at block " + books.height() + ": wallets " + asset.text(found) + " = ledger "
                + asset.text(books.ledger().subtract(overstated)) + " + reserve " + asset.text(books.reserve())
                + " - costs "
                + asset.text(books.costs()) + (surplus.signum() == 0 ? "" : rest));
        if (overstated.signum() > 0) {
            notes.add(subject() + ": " + asset.text(overstated) + " of the uncredited deposits never arrived");
        }
        if (frozen.compareTo(frozenOwned) > 0) {
            notes.add(subject() + ": " + asset.text(frozen.subtract(frozenOwned))
                    + " of the uncredited deposits are frozen");
        }
        if (holdings.isTokenPaused()) {
            notes.add(subject() + ": the token refuses all transfers, so frozen addresses cannot be detected");
        }
        return notes;
    }

    private List<String> unexplainedBalances() {
        final Addresses own = new Addresses(books.network());
        final List<String> notes = new ArrayList<>();
        holdings.reported().forEach((account, balance) -> {
            final BigInteger more = balance.subtract(books.address(account).unswept());
            if (!books.network().isBitcoin()
                    && more.compareTo(books.minimumDeposit()) >= 0
                    && notes.size() < MAX_NOTES) {
                notes.add("account " + account + " has " + asset.text(more) + " " + asset.asset() + " more at "
                        + own.deposit(account) + " on " + books.network().name()
                        + " than was recorded: check whether it is a deposit");
            }
        });
        return notes;
    }

    /**
     * The part of a balance that backs the ledger. Uncredited deposits are excluded, since they are not yet
     * liabilities.
     */
    private BigInteger owned(final NetworkHoldings.Holding holding) {
        return holding.units()
                .subtract(books.address(holding.account()).uncredited())
                .max(BigInteger.ZERO);
    }

    private BigInteger expected() {
        return books.ledger().subtract(overstated).add(books.reserve()).subtract(books.costs());
    }

    private String subject() {
        return asset.asset() + " on " + books.network().name();
    }

    private static BigInteger sum(final Stream<BigInteger> amounts) {
        return amounts.reduce(BigInteger.ZERO, BigInteger::add);
    }
}
