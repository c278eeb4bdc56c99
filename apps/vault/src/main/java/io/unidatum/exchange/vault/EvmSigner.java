package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Output;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.ethereum.EthereumTransfer;
import io.unidatum.exchange.network.keys.NetworkKeys;
import java.math.BigInteger;
import java.util.List;
import org.agrona.concurrent.EpochClock;

/** Signs payments on EVM networks. All versions of a payment use the same wallet and nonce. */
final class EvmSigner implements Signer {
    /**
     * Limits a nonce gap, since each skipped nonce must be filled with a transaction before later ones can be mined.
     */
    private static final long MAX_SKIPPED = 100;

    private static final int MAX_UNITS_BITS = 256;

    private final NetworkSettings settings;
    private final NetworkKeys keys;
    private final Addresses own;
    private final FeeLimits fees;
    private final SignedFile file;
    private final EpochClock clock;

    EvmSigner(
            final NetworkSettings settings,
            final NetworkKeys keys,
            final FeeLimits fees,
            final SignedFile file,
            final EpochClock clock) {
        this.settings = settings;
        this.keys = keys;
        own = new Addresses(settings);
        this.fees = fees;
        this.file = file;
        this.clock = clock;
    }

    @Override
    public Payment pay(final List<Output> outputs, final PaymentRequest request) throws SigningRefusal {
        return sign(null, request.wallet, nonce(request), outputs.get(0), request.price);
    }

    @Override
    public Payment move(final PaymentRequest request) throws SigningRefusal {
        final NetworkAsset asset = asset(request.asset);
        if (request.account > 0
                ? asset.contract() != null || request.units.compareTo(settings.feeLimitUnits()) > 0
                : !own.all().contains(String.valueOf(request.recipient))) {
            throw new SigningRefusal("only the wallets and the cold address get more than fee_limit for their fees");
        }
        final String recipient = request.account > 0 ? own.deposit(request.account) : request.recipient;
        final Output output = new Output(recipient, asset.asset(), request.units, null, false);
        return sign(null, request.wallet, nonce(request), output, request.price);
    }

    @Override
    public Payment raise(final Payment before, final List<Output> outputs, final PaymentRequest request)
            throws SigningRefusal {
        return sign(before, before.wallet(), before.nonce(), outputs.get(0), request.price);
    }

    /** Signs a zero-value transfer to fill a skipped nonce. */
    Payment fill(final PaymentRequest request) throws SigningRefusal {
        if (request.nonce >= file.nextNonce(settings.name(), request.wallet)) {
            throw new SigningRefusal("no payment is blocked by nonce " + request.nonce);
        }
        return sign(null, request.wallet, request.nonce, nothing(request.wallet), request.price);
    }

    /** Signs a sweep of a deposit address and returns the raw transaction. */
    String sweep(final PaymentRequest request) throws SigningRefusal {
        if (request.account <= 0) {
            throw new SigningRefusal("there is no account " + request.account);
        }
        final Output output = new Output(wallet(request.wallet), request.asset, request.units, null, false);
        final EthereumTransfer transfer = transfer(request.nonce, output, request.price);
        fees.allow(request.price.total(), null, List.of());
        return transfer.sign(keys.deposits().descend(0, request.account).secret())
                .raw();
    }

    /** Returns the higher of the file's next nonce and the chain's: the file may be new, or the key used elsewhere. */
    private long nonce(final PaymentRequest request) throws SigningRefusal {
        final long next = file.nextNonce(settings.name(), request.wallet);
        if (next > 0 && request.nonce > next + MAX_SKIPPED) {
            throw new SigningRefusal("the node says that wallet " + wallet(request.wallet) + " is at nonce "
                    + request.nonce + ", but the vault at " + next);
        }
        return Math.max(request.nonce, next);
    }

    private Payment sign(
            final Payment before, final int wallet, final long nonce, final Output output, final Price price)
            throws SigningRefusal {
        final Output nothing = nothing(wallet);
        final EthereumTransfer transfer = transfer(nonce, output.leftOut() ? nothing : output, price);
        fees.allow(price.total(), before, List.of(output));
        final EthereumTransfer.Signed signed =
                transfer.sign(keys.payouts().descend(0, wallet).secret());
        return new Payment(
                before == null ? file.nextNumber(clock.time()) : before.number(),
                settings.name(),
                wallet,
                nonce,
                List.of(),
                List.of(output),
                Signer.ids(before, signed.id()),
                signed.raw(),
                price,
                price.total(),
                clock.time());
    }

    private EthereumTransfer transfer(final long nonce, final Output output, final Price price) throws SigningRefusal {
        if (nonce < 0
                || output.units().signum() < 0
                || output.units().bitLength() > MAX_UNITS_BITS
                || price.gas() <= 0
                || price.priorityFee().signum() < 0
                || price.maxFee().compareTo(price.priorityFee()) < 0) {
            throw new SigningRefusal("invalid nonce, amount or price");
        }
        return new EthereumTransfer(
                settings.chainId(), nonce, price, output.address(), asset(output.asset()), output.units());
    }

    private Output nothing(final int wallet) throws SigningRefusal {
        return new Output(wallet(wallet), settings.coin().asset(), BigInteger.ZERO, null, false);
    }

    private NetworkAsset asset(final String name) throws SigningRefusal {
        return settings.assetsAndCoin().stream()
                .filter(asset -> asset.asset().equals(name))
                .findFirst()
                .orElseThrow(() -> new SigningRefusal(settings.name() + " has no " + name));
    }

    private String wallet(final int wallet) throws SigningRefusal {
        if (wallet < 0 || wallet >= own.wallets().size()) {
            throw new SigningRefusal("there is no wallet " + wallet);
        }
        return own.wallets().get(wallet);
    }
}
