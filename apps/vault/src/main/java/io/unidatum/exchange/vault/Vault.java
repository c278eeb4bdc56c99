package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Output;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.network.keys.NetworkKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.concurrent.EpochClock;

/**
 * Enforces the signing policy. Thread safe.
 *
 * <p>The caller is not trusted to choose external recipients or amounts. An external address is paid only for a
 * withdrawal that is open in the journal, with the journal's amount and address, by a single payment, and within the
 * limits. Every other transfer goes to the exchange's own addresses or to the cold address.
 */
final class Vault {
    /**
     * The retention time of finished payments. If the exchange is restored from a backup older than this, the vault
     * cannot identify all withdrawals that were already paid.
     */
    static final long KEEP_MS = TimeUnit.DAYS.toMillis(7);

    private static final int PAGE = 100;

    private final Map<String, Signer> signers = new HashMap<>();
    private final PayoutRules rules;
    private final HourlyLimits limits;
    private final SignedFile file;
    private final EpochClock clock;

    /**
     * Creates a vault.
     *
     * @param journal a live view of the open withdrawals, by id.
     * @throws IllegalArgumentException if the seed does not match a network's public keys.
     */
    Vault(
            final MasterSeed seed,
            final List<NetworkSettings> networks,
            final Map<Long, OpenWithdrawal> journal,
            final SignedFile file,
            final HourlyLimits.Chain chain,
            final EpochClock clock) {
        this.file = file;
        this.clock = clock;
        rules = new PayoutRules(networks, journal, file);
        limits = new HourlyLimits(file, rules::isOpen, chain, clock);
        for (final NetworkSettings network : networks) {
            if (network.payoutKey() == null) {
                continue;
            }
            final NetworkKeys keys = checkedKeys(seed, network);
            final FeeLimits fees = new FeeLimits(network, clock);
            signers.put(
                    network.name(),
                    network.isBitcoin()
                            ? new BitcoinSigner(network, keys, fees, file, rules::isOpen, clock)
                            : new EvmSigner(network, keys, fees, file, clock));
        }
    }

    /**
     * Derives the keys of a network that has a payout key.
     *
     * @throws IllegalArgumentException if they are not the network's public keys.
     */
    static NetworkKeys checkedKeys(final MasterSeed seed, final NetworkSettings network) {
        final NetworkKeys keys = network.keys(seed);
        if (!network.depositKey().strip().equals(keys.deposits().publicKey().toString())
                || !network.payoutKey()
                        .strip()
                        .equals(keys.payouts().publicKey().toString())) {
            throw new IllegalArgumentException("the seed is not that of " + network.name()
                    + ": 'exchange vault --public-keys' shows its deposit_key and payout_key");
        }
        return keys;
    }

    /**
     * Signs a payment for those requested withdrawals that may be paid now. If one of them was already signed or
     * released, returns its existing record instead.
     *
     * @throws SigningRefusal if none of them may be paid.
     */
    synchronized Payment pay(final PaymentRequest request) throws SigningRefusal, IOException {
        final Signer signer = signer(request);
        final List<Output> outputs = new ArrayList<>();
        SigningRefusal refusal = new SigningRefusal("there is nothing to pay");
        for (final long id : new LinkedHashSet<>(request.withdrawals)) {
            try {
                final Optional<Payment> before = rules.signedFor(id);
                if (before.isEmpty()) {
                    outputs.add(rules.output(request.network, id, outputs, limits));
                } else if (!before.get().exists() || before.get().network().equals(request.network)) {
                    return before.get();
                } else {
                    throw new SigningRefusal(
                            "withdrawal " + id + " is paid on " + before.get().network());
                }
            } catch (final SigningRefusal ex) {
                refusal = ex;
            }
        }
        if (outputs.isEmpty()) {
            throw refusal;
        }
        return file.add(signer.pay(outputs, request));
    }

    /**
     * Records that a withdrawal will never be paid, so that it can be refunded.
     *
     * @return the existing payment, if any, in which case the withdrawal must not be refunded.
     * @throws SigningRefusal if the vault cannot determine whether it was paid.
     */
    synchronized Optional<Payment> release(final long id) throws SigningRefusal, IOException {
        final Optional<Payment.Withdrawal> withdrawal = rules.payable(id);
        if (withdrawal.isEmpty()) {
            return Optional.empty();
        }
        final Optional<Payment> payment = rules.signedFor(id);
        if (payment.isEmpty()) {
            file.add(Payment.none(file.nextNumber(clock.time()), withdrawal.get()));
        }
        return payment.filter(Payment::exists);
    }

    /** Returns the ids of the open withdrawals that are older than the file, and are neither paid nor released. */
    synchronized List<Long> unknown() {
        return rules.unknown();
    }

    /** Signs a transfer between the exchange's own addresses. */
    synchronized Payment move(final PaymentRequest request) throws SigningRefusal, IOException {
        return file.add(signer(request).move(request));
    }

    /** Signs a replacement with a higher fee, omitting only the withdrawals that are no longer open. */
    synchronized Payment raise(final PaymentRequest request) throws SigningRefusal, IOException {
        return replace(request, output -> false);
    }

    /**
     * Signs a replacement that also omits the requested withdrawals, and any transfer to an own address. The
     * withdrawals stay bound to this payment, since an earlier version can still be mined.
     */
    synchronized Payment cancel(final PaymentRequest request) throws SigningRefusal, IOException {
        return replace(
                request,
                output -> output.withdrawal() == null
                        || request.withdrawals.contains(output.withdrawal().id()));
    }

    /** Returns the payment that uses a wallet's nonce, or signs a zero-value one to unblock later nonces. */
    synchronized Payment fill(final PaymentRequest request) throws SigningRefusal, IOException {
        final Optional<Payment> known = file.find(request.network, request.wallet, request.nonce);
        return known.isPresent() ? known.get() : file.add(accounts(request).fill(request));
    }

    /** Signs a sweep from a deposit address to a hot wallet. It is not recorded, since it pays no third party. */
    synchronized String sweep(final PaymentRequest request) throws SigningRefusal {
        return accounts(request).sweep(request);
    }

    /** Returns up to 100 of a network's payments, starting at the requested number. */
    synchronized List<Payment> payments(final PaymentRequest request) {
        return file.from(request.network, request.number).limit(PAGE).toList();
    }

    synchronized int size() {
        return file.size();
    }

    /** Removes old payments whose withdrawals have ended. */
    synchronized void compact() throws IOException {
        final long before = clock.time() - KEEP_MS;
        file.compact(
                payment -> payment.signedMs() < before
                        && payment.withdrawals().stream().noneMatch(rules::isOpen),
                rules.unsigned());
    }

    private Payment replace(final PaymentRequest request, final Predicate<Output> isCancelled)
            throws SigningRefusal, IOException {
        final Payment before = file.find(request.number)
                .filter(payment -> payment.network().equals(request.network))
                .orElseThrow(() -> new SigningRefusal("there is no payment " + request.number));
        final Map<String, Boolean> cancelledByAddress = new HashMap<>();
        final List<Output> outputs = new ArrayList<>();
        for (final Output output : before.outputs()) {
            final boolean hasEnded = output.withdrawal() != null && !rules.isOpen(output.withdrawal());
            final boolean leftOut = hasEnded || isCancelled.test(output);
            // A block shows that an address was paid, but not for which of its withdrawals.
            if (!hasEnded && cancelledByAddress.computeIfAbsent(output.address(), address -> leftOut) != leftOut) {
                throw new SigningRefusal("the withdrawals to " + output.address() + " can only be left out together");
            }
            outputs.add(new Output(output.address(), output.asset(), output.units(), output.withdrawal(), leftOut));
        }
        return file.add(signer(request).raise(before, outputs, request));
    }

    private Signer signer(final PaymentRequest request) throws SigningRefusal {
        final Signer signer = signers.get(request.network);
        if (signer == null) {
            throw new SigningRefusal(
                    "the vault's NETWORKS_FILE has no network " + request.network + " with a payout_key");
        }
        return signer;
    }

    private EvmSigner accounts(final PaymentRequest request) throws SigningRefusal {
        if (signer(request) instanceof EvmSigner signer) {
            return signer;
        }
        throw new SigningRefusal(request.network + " has no nonces");
    }
}
