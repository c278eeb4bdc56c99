package io.unidatum.exchange.custody;

import io.unidatum.exchange.custody.DueWithdrawals.Due;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.ethereum.EthereumPayments;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Pays on networks like Ethereum, where each payment takes a nonce of a wallet. Every wallet keeps {@code fee_limit} of
 * the coin for its fees.
 */
final class HotWallets implements Wallets {
    /** Withdrawals in one step, so that deposits do not wait long for their turn. */
    private static final int PAGE = 16;

    /** A recipient that takes more gas than this many ordinary payments has the exchange pay for work of its own. */
    private static final int MAX_GAS_FACTOR = 10;

    private static final long ORDINARY_GAS = 200_000;
    private static final int MAX_FILLED = 16;

    private final NetworkSession session;
    private final NetworkSettings settings;
    private final List<String> wallets;
    private final OpenPayments payments;
    private final DueWithdrawals due;
    private final List<EthereumPayments> nodes;
    private final EthereumPayments node;
    private final AddressSweeps sweeps;
    private final Map<String, BigInteger> known = new HashMap<>();
    private Head knownAt;

    HotWallets(final NetworkSession session, final OpenPayments payments, final DueWithdrawals due) {
        this.session = session;
        settings = session.settings();
        wallets = session.own().wallets();
        this.payments = payments;
        this.due = due;
        nodes = settings.nodes().stream().map(EthereumPayments::new).toList();
        node = nodes.get(0);
        sweeps = new AddressSweeps(session, payments, node);
    }

    @Override
    public int maxWithdrawals() {
        return PAGE;
    }

    @Override
    public boolean isTooSmall(final long amount) {
        return false;
    }

    @Override
    public int pay(final List<Due> withdrawals, final Head head, final long nowMs) throws SQLException, NodeException {
        for (final Due withdrawal : withdrawals) {
            final String obstacle = pay(withdrawal, head, nowMs);
            if (obstacle != null) {
                due.waits(withdrawal, obstacle, nowMs);
            }
        }
        if (sweeps.isUnderWay()) {
            sweep(head);
        }
        return withdrawals.size();
    }

    @Override
    public boolean isOvertaken(final Payment payment, final Head head) throws NodeException {
        // The nonce may be that of a chain that has replaced the one that was read.
        return nonce(payment.wallet(), head) > payment.nonce()
                && session.nodes().first().hash(head.height()).equals(Optional.of(head.hash()));
    }

    @Override
    public String raise(final Payment payment, final boolean isUrgent, final Head head)
            throws SQLException, NodeException {
        final Price now = node.price(payment.price().gas());
        if (!isUrgent
                && payment.nonce() > nonce(payment.wallet(), head)
                && payment.price().maxFee().compareTo(now.maxFee()) >= 0) {
            // It only waits for those before it.
            return null;
        }
        final PaymentRequest request = payments.request();
        request.number = payment.number();
        request.price = now.within(settings.feeLimitUnits()).orAbove(payment.price());
        return payments.sign("raise", request);
    }

    @Override
    public Map<String, String> tend(final Head head) throws SQLException, NodeException {
        for (int wallet = 0; wallet < wallets.size(); wallet++) {
            fillGaps(wallet, head);
        }
        sweep(head);
        final Map<String, String> balances = new TreeMap<>();
        for (final NetworkAsset asset : settings.assetsAndCoin()) {
            BigInteger sum = BigInteger.ZERO;
            for (int wallet = 0; wallet < wallets.size(); wallet++) {
                sum = sum.add(free(wallet, asset, head));
            }
            balances.put(asset.asset(), asset.text(sum));
            final int richest = richest(asset, -1, head);
            final BigInteger units = due.tooMuch(asset, sum).min(spare(richest, asset, head));
            if (units.signum() > 0) {
                final String obstacle = hasFees(richest, head)
                        ? move(richest, 0, session.own().cold(), asset, units, head)
                        : gather(asset, units, head);
                if (obstacle != null) {
                    session.waits("store " + asset.asset(), asset.asset() + " is not stored: " + obstacle);
                }
            }
        }
        return balances;
    }

    private void sweep(final Head head) throws SQLException, NodeException {
        sweeps.doWork(head, (account, units) -> {
            final int wallet = choose(settings.coin(), units, head);
            return wallet < 0
                    ? "no wallet has enough of the coin that fees are paid in"
                    : move(wallet, account, session.own().deposit(account), settings.coin(), units, head);
        });
    }

    /** Returns why it cannot be paid yet; null if it was, or never will be. */
    private String pay(final Due withdrawal, final Head head, final long nowMs) throws SQLException, NodeException {
        final NetworkAsset asset = withdrawal.asset();
        final int wallet = choose(asset, withdrawal.units(), head);
        if (wallet < 0) {
            return gather(asset, withdrawal.units(), head);
        }
        final String sender = wallets.get(wallet);
        final PaymentRequest request = request(wallet, head);
        request.withdrawals = List.of(withdrawal.id());
        String never = null;
        try {
            request.price = node.price(sender, withdrawal.address(), asset, withdrawal.units());
        } catch (final NodeException ex) {
            if (!ex.isRefusal()) {
                return ex.getMessage();
            }
            never = "the network refuses to pay this address";
        }
        if (never != null || request.price.gas() > ORDINARY_GAS) {
            try {
                // If this fails, too, the wallet or the token is frozen: that is not the customer's fault.
                final long usual =
                        node.price(sender, sender, asset, withdrawal.units()).gas();
                never = request.price.gas() > usual * MAX_GAS_FACTOR ? "paying this address takes too much gas" : never;
            } catch (final NodeException ex) {
                return ex.getMessage();
            }
        }
        if (never == null) {
            return payments.sign("pay", request);
        }
        due.fail(withdrawal.id(), withdrawal.account(), never, nowMs);
        return null;
    }

    /** Of the wallets that can pay, the one with the fewest payments on their way; -1 if none can. */
    private int choose(final NetworkAsset asset, final BigInteger units, final Head head) throws NodeException {
        int chosen = -1;
        for (int wallet = 0; wallet < wallets.size(); wallet++) {
            if (hasFees(wallet, head)
                    && spare(wallet, asset, head).compareTo(units) >= 0
                    && (chosen < 0 || unmined(wallet).size() < unmined(chosen).size())) {
                chosen = wallet;
            }
        }
        return chosen;
    }

    /** Brings the richest wallet what it lacks for a payment, one transfer at a time; returns what is going on. */
    private String gather(final NetworkAsset asset, final BigInteger units, final Head head)
            throws SQLException, NodeException {
        final String gathering = "it is being brought together in one wallet";
        if (payments.unmined().stream()
                .anyMatch(payment -> wallets.contains(payment.outputs().get(0).address()))) {
            return gathering;
        }
        BigInteger sum = BigInteger.ZERO;
        for (int wallet = 0; wallet < wallets.size(); wallet++) {
            sum = sum.add(spare(wallet, asset, head).max(BigInteger.ZERO));
        }
        final int richest = richest(asset, -1, head);
        final BigInteger lacking = units.subtract(spare(richest, asset, head));
        final int giver = lacking.signum() > 0 ? richest(asset, richest, head) : richest;
        if (sum.compareTo(units) < 0) {
            return "the wallets have too little of it";
        }
        final String obstacle;
        if (hasFees(giver, head)) {
            obstacle = move(giver, 0, wallets.get(richest), asset, lacking.min(spare(giver, asset, head)), head);
        } else {
            final BigInteger fees = settings.feeLimitUnits().shiftLeft(1);
            final int payer = choose(settings.coin(), fees, head);
            obstacle = payer < 0
                    ? "the wallets have too little of the coin that fees are paid in"
                    : move(payer, 0, wallets.get(giver), settings.coin(), fees, head);
        }
        return obstacle == null ? gathering : obstacle;
    }

    private String move(
            final int wallet,
            final int account,
            final String recipient,
            final NetworkAsset asset,
            final BigInteger units,
            final Head head)
            throws SQLException, NodeException {
        final PaymentRequest request = request(wallet, head);
        request.account = account;
        request.recipient = recipient;
        request.asset = asset.asset();
        request.units = units;
        try {
            request.price = node.price(wallets.get(wallet), recipient, asset, units);
        } catch (final NodeException ex) {
            return ex.getMessage();
        }
        return payments.sign("move", request);
    }

    /** Nothing behind a nonce that no transaction has gets into a block. */
    private void fillGaps(final int wallet, final Head head) throws SQLException, NodeException {
        final TreeSet<Long> taken =
                unmined(wallet).stream().map(Payment::nonce).collect(Collectors.toCollection(TreeSet::new));
        int filled = 0;
        for (long nonce = taken.isEmpty() ? 0 : nonce(wallet, head);
                taken.higher(nonce) != null && filled < MAX_FILLED;
                nonce++) {
            if (!taken.contains(nonce)) {
                filled++;
                final PaymentRequest request = request(wallet, head);
                request.nonce = nonce;
                request.price = node.price(wallets.get(wallet), wallets.get(wallet), settings.coin(), BigInteger.ZERO);
                final String obstacle = payments.sign("fill", request);
                if (obstacle != null) {
                    session.waits(
                            "gap " + wallet, wallets.get(wallet) + " has skipped nonce " + nonce + ": " + obstacle);
                }
            }
        }
    }

    private PaymentRequest request(final int wallet, final Head head) throws SQLException, NodeException {
        final PaymentRequest request = payments.request();
        request.wallet = wallet;
        request.nonce = nonce(wallet, head);
        return request;
    }

    private int richest(final NetworkAsset asset, final int except, final Head head) throws NodeException {
        int richest = -1;
        for (int wallet = 0; wallet < wallets.size(); wallet++) {
            if (wallet != except
                    && (richest < 0 || free(wallet, asset, head).compareTo(free(richest, asset, head)) > 0)) {
                richest = wallet;
            }
        }
        return richest;
    }

    private boolean hasFees(final int wallet, final Head head) throws NodeException {
        return spare(wallet, settings.coin(), head).signum() >= 0;
    }

    /** What a wallet can give away. */
    private BigInteger spare(final int wallet, final NetworkAsset asset, final Head head) throws NodeException {
        return free(wallet, asset, head)
                .subtract(asset.contract() == null ? settings.feeLimitUnits() : BigInteger.ZERO);
    }

    /** What a wallet has, less what is on its way out. */
    private BigInteger free(final int wallet, final NetworkAsset asset, final Head head) throws NodeException {
        final String key = wallet + " " + asset.asset();
        if (!known(head).containsKey(key)) {
            known.put(key, node.balance(wallets.get(wallet), asset, head.height()));
        }
        BigInteger free = known.get(key);
        for (final Payment payment : unmined(wallet)) {
            final Payment.Output output = payment.outputs().get(0);
            free = free.subtract(output.asset().equals(asset.asset()) ? output.units() : BigInteger.ZERO)
                    .subtract(asset.contract() == null ? payment.fee() : BigInteger.ZERO);
        }
        return free;
    }

    /** The lowest that any node tells: one that is too high would leave a gap. */
    private long nonce(final int wallet, final Head head) throws NodeException {
        final String key = wallet + " nonce";
        if (!known(head).containsKey(key)) {
            long lowest = Long.MAX_VALUE;
            for (final EthereumPayments each : nodes) {
                lowest = Math.min(lowest, each.nonce(wallets.get(wallet), head.height()));
            }
            known.put(key, BigInteger.valueOf(lowest));
        }
        return known.get(key).longValue();
    }

    private Map<String, BigInteger> known(final Head head) {
        if (!head.equals(knownAt)) {
            known.clear();
            knownAt = head;
        }
        return known;
    }

    private List<Payment> unmined(final int wallet) {
        return payments.unmined().stream()
                .filter(payment -> payment.wallet() == wallet)
                .toList();
    }
}
