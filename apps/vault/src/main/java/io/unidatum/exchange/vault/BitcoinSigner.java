package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Output;
import io.unidatum.exchange.network.Payment.Spent;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.bitcoin.BitcoinChain;
import io.unidatum.exchange.network.bitcoin.BitcoinTransfer;
import io.unidatum.exchange.network.bitcoin.CoinClaim;
import io.unidatum.exchange.network.keys.Bip32Key;
import io.unidatum.exchange.network.keys.NetworkKeys;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.agrona.concurrent.EpochClock;

/** Signs Bitcoin payments. Each replacement spends all inputs of the previous versions, so only one can be mined. */
final class BitcoinSigner implements Signer {
    /** The minimum change output in satoshis. A smaller one would cost about its own value to spend. */
    private static final long DUST = 1_000;

    private static final long REPLACEMENT_RATE = 2;
    private static final long MAX_RATE = 1_000_000;
    private static final long MAX_MONEY = 21_000_000L * 100_000_000L;
    private static final int MAX_COINS = 1_000;
    private static final int MAX_CHANGE = 8;
    private static final Pattern COIN = Pattern.compile("[0-9a-f]{64}:(0|[1-9]\\d{0,8})");

    private final NetworkSettings settings;
    private final NetworkKeys keys;
    private final BitcoinChain chain;
    private final Addresses own;
    private final FeeLimits fees;
    private final SignedFile file;
    private final Predicate<Payment.Withdrawal> isOpen;
    private final EpochClock clock;

    BitcoinSigner(
            final NetworkSettings settings,
            final NetworkKeys keys,
            final FeeLimits fees,
            final SignedFile file,
            final Predicate<Payment.Withdrawal> isOpen,
            final EpochClock clock) {
        this.settings = settings;
        this.keys = keys;
        chain = BitcoinChain.of(settings.chain());
        own = new Addresses(settings);
        this.fees = fees;
        this.file = file;
        this.isOpen = isOpen;
        this.clock = clock;
    }

    @Override
    public Payment pay(final List<Output> outputs, final PaymentRequest request) throws SigningRefusal {
        return raise(null, outputs, request);
    }

    @Override
    public Payment move(final PaymentRequest request) throws SigningRefusal {
        if (!own.all().contains(String.valueOf(request.recipient)) || !isAmount(request.units)) {
            throw new SigningRefusal("coins are moved only to the wallet or the cold address");
        }
        return pay(
                List.of(new Output(request.recipient, settings.coin().asset(), request.units, null, false)), request);
    }

    @Override
    public Payment raise(final Payment before, final List<Output> outputs, final PaymentRequest request)
            throws SigningRefusal {
        final List<Spent> coins = coins(before, request);
        final List<BitcoinTransfer.Output> paid = outputs.stream()
                .filter(output -> !output.leftOut())
                .map(output -> new BitcoinTransfer.Output(
                        output.address(), output.units().longValueExact()))
                .collect(Collectors.toCollection(ArrayList::new));
        final long rest = coins.stream().mapToLong(Spent::units).sum()
                - paid.stream().mapToLong(BitcoinTransfer.Output::units).sum();
        final String wallet = own.wallets().get(0);
        final long rate = request.price.maxFee().longValue();
        int size = 0;
        long minFee = 0;
        long each = 0;
        int parts = request.change + 1;
        while (each < DUST && parts > 0) {
            parts--;
            final List<String> recipients = new ArrayList<>(Collections.nCopies(parts, wallet));
            paid.forEach(output -> recipients.add(output.address()));
            size = BitcoinTransfer.size(coins.size(), recipients, chain);
            // Nodes accept a replacement only if it pays the previous fee plus a fee for its own size.
            minFee = Math.max(rate * size, before == null ? 0 : before.fee().longValue() + size * REPLACEMENT_RATE);
            each = parts == 0 ? 0 : (rest - minFee) / parts;
        }
        paid.addAll(Collections.nCopies(parts, new BitcoinTransfer.Output(wallet, each)));
        if (rest < minFee || paid.isEmpty()) {
            throw new SigningRefusal("the coins do not cover the payment and its fee");
        }
        final long fee = rest - parts * each;
        fees.allow(BigInteger.valueOf(fee), before, outputs);
        final BitcoinTransfer.Signed signed = BitcoinTransfer.sign(
                coins.stream()
                        .map(coin -> new BitcoinTransfer.Input(
                                coin.id(), coin.units(), key(coin).secret()))
                        .toList(),
                paid,
                chain);
        return new Payment(
                before == null ? file.nextNumber(clock.time()) : before.number(),
                settings.name(),
                0,
                0,
                coins,
                outputs,
                Signer.ids(before, signed.id()),
                signed.raw(),
                new Price(size, BigInteger.valueOf(fee / size), BigInteger.ZERO),
                BigInteger.valueOf(fee),
                clock.time());
    }

    /** Validates the request, and returns the previous inputs followed by the new ones. */
    private List<Spent> coins(final Payment before, final PaymentRequest request) throws SigningRefusal {
        final List<Spent> coins = new ArrayList<>(before == null ? List.of() : before.coins());
        for (final Spent coin : request.coins) {
            if (!COIN.matcher(String.valueOf(coin.id())).matches()
                    || !isAmount(BigInteger.valueOf(coin.units()))
                    || coin.account() < 0
                    || coins.size() == MAX_COINS) {
                throw new SigningRefusal("invalid or too many transaction inputs");
            }
            if (coins.stream().anyMatch(other -> other.id().equals(coin.id()))) {
                throw new SigningRefusal("coin " + coin.id() + " is spent already");
            }
            coins.add(coin);
        }
        checkClaims(request);
        if (before != null) {
            checkLaterPayments(before);
        }
        if (request.price.maxFee().signum() <= 0
                || request.price.maxFee().compareTo(BigInteger.valueOf(MAX_RATE)) > 0
                || request.change < 1
                || request.change > MAX_CHANGE) {
            throw new SigningRefusal("invalid fee rate or number of change outputs");
        }
        return coins;
    }

    /**
     * Refuses coins that other payments claim. A claim ends once the ledger has closed the payment and the journal has
     * ended its withdrawals. This frees the coins that the mined version did not spend. A caller that lies about it
     * gains nothing: of two payments that share a coin, at most one is mined.
     *
     * <p>A coin's amount stays fixed even then. A signature commits to the amount of its own input, but not to those of
     * the others, so the signatures from two requests with false amounts could be combined into a transaction that
     * spends everything on fees.
     */
    private void checkClaims(final PaymentRequest request) throws SigningRefusal {
        final List<CoinClaim> claims = new ArrayList<>();
        for (final Spent coin : request.coins) {
            for (final Payment other : file.spending(coin.id())) {
                final boolean isOver = request.closed.contains(other.number())
                        && other.withdrawals().stream().noneMatch(isOpen);
                if (!isOver || !other.coins().contains(coin)) {
                    claims.add(new CoinClaim(coin.id(), other.number()));
                }
            }
        }
        if (!claims.isEmpty()) {
            throw new SigningRefusal(CoinClaim.refusal(claims));
        }
    }

    /** A payment that a reorg has undone must not be replaced at the cost of a payment that was signed after it. */
    private void checkLaterPayments(final Payment before) throws SigningRefusal {
        for (final String id : before.ids()) {
            if (file.spendsOutputOf(id, before.outputs().size() + MAX_CHANGE)) {
                throw new SigningRefusal("a later payment spends the change of " + id);
            }
        }
        for (final Spent coin : before.coins()) {
            if (file.spending(coin.id()).stream().anyMatch(other -> other.number() > before.number())) {
                throw new SigningRefusal("a later payment has taken over coin " + coin.id());
            }
        }
    }

    private static boolean isAmount(final BigInteger units) {
        return units.signum() > 0 && units.compareTo(BigInteger.valueOf(MAX_MONEY)) <= 0;
    }

    private Bip32Key key(final Spent coin) {
        return coin.account() == 0
                ? keys.payouts().descend(0, 0)
                : keys.deposits().descend(0, coin.account());
    }
}
