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
import org.agrona.concurrent.EpochClock;

/**
 * Decides what is signed. To strangers it pays only withdrawals that are open in the journal: that amount, to the
 * address that stands there, by one payment each, within the limits. Everything else goes to the exchange's own
 * addresses, or to the cold one. Whoever asks chooses no recipient and no amount for others. Thread safe.
 */
final class Vault {
    /** A backup that is older does not find out which of its open withdrawals were paid. */
    private static final long KEEP_MS = TimeUnit.DAYS.toMillis(7);

    private static final int PAGE = 100;

    private final Map<String, Signer> signers = new HashMap<>();
    private final WithdrawalRules rules;
    private final HourlyLimits limits;
    private final SignedFile file;
    private final EpochClock clock;

    /**
     * Constructs it.
     *
     * @param journal the withdrawals that are open, by id, as they change.
     * @throws IllegalArgumentException if the seed is not that of a network's public keys.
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
        rules = new WithdrawalRules(networks, journal, file);
        limits = new HourlyLimits(file, rules::isOpen, chain, clock);
        for (final NetworkSettings network : networks) {
            if (network.payoutKey() == null) {
                continue;
            }
            final NetworkKeys keys = network.keys(seed);
            if (!network.depositKey().strip().equals(keys.deposits().publicKey().toString())
                    || !network.payoutKey()
                            .strip()
                            .equals(keys.payouts().publicKey().toString())) {
                throw new IllegalArgumentException("the seed is not that of " + network.name()
                        + ": 'exchange vault --public-keys' shows its deposit_key and payout_key");
            }
            final FeeLimits fees = new FeeLimits(network, clock);
            signers.put(
                    network.name(),
                    network.isBitcoin()
                            ? new CoinSigner(network, keys, fees, file, clock)
                            : new AccountSigner(network, keys, fees, file, clock));
        }
    }

    /**
     * Pays those of the withdrawals that may be paid now. If one was signed for or released before, answers with that.
     *
     * @throws Refusal if none of them may be paid.
     */
    synchronized Payment pay(final PaymentRequest request) throws Refusal, IOException {
        final Signer signer = signer(request);
        final List<Output> outputs = new ArrayList<>();
        Refusal refusal = new Refusal("there is nothing to pay");
        for (final long id : new LinkedHashSet<>(request.withdrawals)) {
            try {
                final Optional<Payment> before = rules.signedFor(id);
                if (before.isEmpty()) {
                    outputs.add(rules.output(request.network, id, outputs, limits));
                } else if (!before.get().exists() || before.get().network().equals(request.network)) {
                    return before.get();
                } else {
                    throw new Refusal(
                            "withdrawal " + id + " is paid on " + before.get().network());
                }
            } catch (final Refusal ex) {
                refusal = ex;
            }
        }
        if (outputs.isEmpty()) {
            throw refusal;
        }
        return file.add(signer.pay(outputs, request));
    }

    /**
     * Promises never to pay a withdrawal, so that its money can be given back.
     *
     * @return its payment, if there is one already: then it cannot.
     * @throws Refusal if the vault cannot tell.
     */
    synchronized Optional<Payment> release(final long id) throws Refusal, IOException {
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

    /** Sends something to another of the exchange's own addresses. */
    synchronized Payment move(final PaymentRequest request) throws Refusal, IOException {
        return file.add(signer(request).move(request));
    }

    /** Offers more for a payment, and leaves out withdrawals that have ended otherwise. */
    synchronized Payment raise(final PaymentRequest request) throws Refusal, IOException {
        final Payment before = file.find(request.number)
                .filter(payment -> payment.network().equals(request.network))
                .orElseThrow(() -> new Refusal("there is no payment " + request.number));
        final List<Output> outputs = before.outputs().stream()
                .map(output -> output.withdrawal() == null || rules.isOpen(output.withdrawal())
                        ? output
                        : new Output(output.address(), output.asset(), output.units(), output.withdrawal(), true))
                .toList();
        return file.add(signer(request).raise(before, outputs, request));
    }

    /** What has a wallet's nonce; if nothing does, a payment of nothing takes it, so that those behind it go on. */
    synchronized Payment fill(final PaymentRequest request) throws Refusal, IOException {
        final Optional<Payment> known = file.find(request.network, request.wallet, request.nonce);
        return known.isPresent() ? known.get() : file.add(accounts(request).fill(request));
    }

    /** Moves what a deposit address has into a wallet. Not remembered: it pays nobody else. */
    synchronized String sweep(final PaymentRequest request) throws Refusal {
        return accounts(request).sweep(request);
    }

    /** A network's payments from a number on, a hundred at most. */
    synchronized List<Payment> payments(final PaymentRequest request) {
        return file.from(request.network, request.number).limit(PAGE).toList();
    }

    synchronized int size() {
        return file.size();
    }

    /** Forgets old payments whose withdrawals have ended. */
    synchronized void forget() throws IOException {
        final long before = clock.time() - KEEP_MS;
        file.forget(
                payment -> payment.signedMs() < before
                        && payment.withdrawals().stream().noneMatch(rules::isOpen),
                rules.unsigned());
    }

    private Signer signer(final PaymentRequest request) throws Refusal {
        final Signer signer = signers.get(request.network);
        if (signer == null) {
            throw new Refusal("the vault's NETWORKS_FILE has no network " + request.network + " with a payout_key");
        }
        return signer;
    }

    private AccountSigner accounts(final PaymentRequest request) throws Refusal {
        if (signer(request) instanceof AccountSigner signer) {
            return signer;
        }
        throw new Refusal(request.network + " has no nonces");
    }
}
