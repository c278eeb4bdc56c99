package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.bitcoin.BitcoinPayments;
import io.unidatum.exchange.network.ethereum.EthereumBalances;
import io.unidatum.exchange.network.ethereum.TransferSimulation;
import io.unidatum.exchange.network.file.NetworkFile;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The exchange's holdings of an asset according to one node, at the last scanned block, in the asset's smallest units.
 */
final class NetworkHoldings {
    /** The pseudo account id for the hot wallets and the cold address. */
    static final int WALLETS = 0;

    private static final int PAGE = 200;

    private final NetworkBooks books;
    private final URI node;
    private final TransferSimulation simulation;
    private final Runnable onProgress;
    private final Map<Integer, BigInteger> reported = new TreeMap<>();
    private final List<Holding> frozen = new ArrayList<>();
    private final List<String> unchecked = new ArrayList<>();
    private BigInteger inWallets = BigInteger.ZERO;
    private boolean isTokenPaused;
    private Head head;

    /** The balance of an address. */
    record Holding(int account, String address, BigInteger units) {}

    private NetworkHoldings(final NetworkBooks books, final URI node, final Runnable onProgress) {
        this.books = books;
        this.node = node;
        simulation = new TransferSimulation(node);
        this.onProgress = onProgress;
    }

    /**
     * Queries the wallets, the cold address, and every deposit address that has changed.
     *
     * @param accounts the accounts whose addresses are queried even if they have not changed.
     * @throws NodeException if a request fails, or the node's chain lacks the last scanned block.
     */
    static NetworkHoldings read(
            final NetworkBooks books, final URI node, final Set<Integer> accounts, final Runnable onProgress)
            throws NodeException {
        final NetworkHoldings holdings = new NetworkHoldings(books, node, onProgress);
        if (books.network().isBitcoin()) {
            holdings.readCoins(accounts);
        } else {
            holdings.readBalances(accounts);
        }
        holdings.verifyChain();
        return holdings;
    }

    /** The balances of the deposit addresses that were queried, by account. */
    Map<Integer, BigInteger> reported() {
        return reported;
    }

    /** The balances of all active deposit addresses, by account. */
    Map<Integer, BigInteger> balances() {
        final Map<Integer, BigInteger> all = new TreeMap<>(reported);
        books.addresses().forEach((account, address) -> all.putIfAbsent(account, address.lastBalance()));
        return all;
    }

    BigInteger inWallets() {
        return inWallets;
    }

    List<Holding> frozen() {
        return frozen;
    }

    /** Describes each address whose transfer the node refuses to simulate. It is not known to be frozen or free. */
    List<String> unchecked() {
        return unchecked;
    }

    boolean isTokenPaused() {
        return isTokenPaused;
    }

    Head head() {
        return head;
    }

    private void readBalances(final Set<Integer> extra) throws NodeException {
        final Addresses own = new Addresses(books.network());
        final Set<Integer> accounts = new TreeSet<>(extra);
        for (final AddressRecord address : books.addresses().values()) {
            // Funds can be frozen or stolen without a deposit or a sweep, so only dust balances are assumed unchanged.
            if (address.hasChanged() || address.lastBalance().compareTo(books.minimumDeposit()) >= 0) {
                accounts.add(address.account());
            }
        }
        final Map<String, Integer> owners = new LinkedHashMap<>();
        own.all().forEach(address -> owners.put(address, WALLETS));
        accounts.forEach(account -> owners.putIfAbsent(own.deposit(account), account));

        final List<String> addresses = List.copyOf(owners.keySet());
        final EthereumBalances balances = new EthereumBalances(node);
        final List<Holding> funded = new ArrayList<>();
        for (int from = 0; from < addresses.size(); from += PAGE) {
            balances.at(addresses.subList(from, Math.min(from + PAGE, addresses.size())), books.asset(), books.height())
                    .forEach((address, units) -> {
                        add(owners.get(address), units);
                        if (units.compareTo(books.minimumDeposit()) >= 0) {
                            funded.add(new Holding(owners.get(address), address, units));
                        }
                    });
            onProgress.run();
        }
        accounts.forEach(account -> reported.putIfAbsent(account, BigInteger.ZERO));
        if (books.asset().contract() != null) {
            findFrozen(funded, own);
        }
    }

    /**
     * Finds the addresses that the token's issuer has frozen: those that cannot send while others can. If no address
     * can send, the token is paused and none counts as frozen.
     */
    private void findFrozen(final List<Holding> funded, final Addresses own) throws NodeException {
        // Use two addresses that were never issued as a control, because the token's issuer has no reason to block
        // them.
        final String recipient = own.deposit(Integer.MAX_VALUE);
        final String bystander = own.deposit(Integer.MAX_VALUE - 1);

        for (final Holding holding : funded) {
            try {
                if (!canSend(holding.address(), recipient, books.minimumDeposit())) {
                    frozen.add(holding);
                }
            } catch (final NodeException ex) {
                if (!ex.isPermanent()) {
                    throw ex;
                }
                unchecked.add(holding.address() + ": " + ex.getMessage());
            }
            onProgress.run();
        }
        final boolean canAnySend = frozen.size() + unchecked.size() < funded.size();
        if (!frozen.isEmpty() && !canAnySend && !canSend(bystander, recipient, BigInteger.ZERO)) {
            isTokenPaused = true;
            frozen.clear();
        }
    }

    private boolean canSend(final String sender, final String recipient, final BigInteger units) throws NodeException {
        return simulation
                .blocker(sender, recipient, books.asset(), units, books.height())
                .isEmpty();
    }

    /** Takes the list of coins from the records and their values from the node. */
    private void readCoins(final Set<Integer> extra) throws NodeException {
        final Map<Integer, BigInteger> recorded = new HashMap<>();
        books.addresses().keySet().forEach(account -> recorded.put(account, BigInteger.ZERO));
        books.coins()
                .forEach(coin -> recorded.merge(coin.account(), BigInteger.valueOf(coin.units()), BigInteger::add));
        recorded.forEach((account, units) -> {
            if (extra.contains(account) || !units.equals(books.address(account).lastBalance())) {
                add(account, BigInteger.ZERO);
            }
        });
        final BitcoinPayments outputs = new BitcoinPayments(books.network(), List.of(node));
        for (final NetworkBooks.Output coin : books.coins()) {
            if (coin.account() <= WALLETS || reported.containsKey(coin.account())) {
                add(coin.account(), BigInteger.valueOf(outputs.worth(coin.id(), coin.address())));
                onProgress.run();
            }
        }
    }

    private void add(final int account, final BigInteger units) {
        if (account <= WALLETS) {
            inWallets = inWallets.add(units);
        } else {
            reported.merge(account, units, BigInteger::add);
        }
    }

    private void verifyChain() throws NodeException {
        final Network chain = NetworkFile.open(books.network(), node);
        head = chain.head();
        if (head.height() < books.height()) {
            throw new NodeException("the node has not reached block " + books.height());
        }
        final boolean isAtHead = head.height() == books.height();
        // A Bitcoin node reports outputs only as of its newest block.
        if (books.network().isBitcoin() && !isAtHead) {
            throw new NodeException("the newest block of " + books.network().name() + " has not been read yet");
        }
        if (books.hash() != null
                && !books.hash()
                        .equals(
                                isAtHead
                                        ? head.hash()
                                        : chain.hash(books.height()).orElse(null))) {
            throw new NodeException("block " + books.height() + " has been replaced");
        }
    }
}
