package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Output;
import io.unidatum.exchange.network.address.Destination;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which withdrawals may be paid. Addresses and amounts come from the journal, limits from the settings. */
record PayoutRules(List<NetworkSettings> networks, Map<Long, OpenWithdrawal> journal, SignedFile file) {
    /** Overridden because the networks' URLs can contain passwords. */
    @Override
    public String toString() {
        return "PayoutRules";
    }

    boolean isOpen(final Payment.Withdrawal withdrawal) {
        final OpenWithdrawal open = journal.get(withdrawal.id());
        return open != null && open.withdrawal().equals(withdrawal);
    }

    /**
     * Returns an open withdrawal; empty if no configured network pays its asset and the file has no record of it.
     *
     * @throws SigningRefusal if it is not open, which may only mean that the vault has not read it yet.
     */
    Optional<Payment.Withdrawal> payable(final long id) throws SigningRefusal {
        return Optional.of(open(id))
                .filter(open -> Destination.parse(open.address()).among(networks, open.asset()) != null
                        || file.find(open.withdrawal()).isPresent())
                .map(OpenWithdrawal::withdrawal);
    }

    /** Returns the open withdrawals that are known to have no payment. */
    Set<Payment.Withdrawal> unsigned() {
        return journal.values().stream()
                .map(OpenWithdrawal::withdrawal)
                .filter(each -> file.knows(each) && file.find(each).isEmpty())
                .collect(Collectors.toSet());
    }

    /** Returns the ids of the open withdrawals of which the file cannot tell whether they were paid. */
    List<Long> unknown() {
        return journal.values().stream()
                .map(OpenWithdrawal::withdrawal)
                .filter(each -> !file.knows(each) && file.find(each).isEmpty())
                .map(Payment.Withdrawal::id)
                .toList();
    }

    /**
     * Returns an open withdrawal's payment on any network; empty if it is known to have none.
     *
     * @throws SigningRefusal if it is not open, or is older than the file.
     */
    Optional<Payment> signedFor(final long id) throws SigningRefusal {
        final Payment.Withdrawal withdrawal = open(id).withdrawal();
        final Optional<Payment> payment = file.find(withdrawal);
        if (payment.isEmpty() && !file.knows(withdrawal)) {
            throw new SigningRefusal(
                    "withdrawal " + id + " is older than the vault's file, which cannot tell whether it was"
                            + " paid: find out, and end it by hand");
        }
        return payment;
    }

    /**
     * Builds and validates the output for a withdrawal that has no payment yet.
     *
     * @param besides the payment's other outputs, which also count against the hourly limit.
     */
    Output output(final String networkName, final long id, final List<Output> besides, final HourlyLimits limits)
            throws SigningRefusal {
        final OpenWithdrawal open = open(id);
        final Destination destination = Destination.parse(open.address());
        final NetworkSettings network = destination.among(networks, open.asset());
        if (network == null || !network.name().equals(networkName) || !network.withdrawals()) {
            throw new SigningRefusal("withdrawal " + id + " of " + open.asset() + " is not paid on " + networkName);
        }
        final NetworkAsset asset = network.asset(open.asset());
        final Optional<String> mismatch = asset.scaleMismatch(open.scale());
        if (mismatch.isPresent()) {
            throw new SigningRefusal(mismatch.get());
        }
        final Output output = new Output(
                destination
                        .on(network)
                        .orElseThrow(() -> new SigningRefusal(open.address() + " is no address of " + networkName)),
                asset.asset(),
                asset.units(open.withdrawal().amount())
                        .orElseThrow(() -> new SigningRefusal(asset.asset() + " has fewer decimals on " + networkName)),
                open.withdrawal(),
                false);
        limits.allow(
                network,
                asset,
                Stream.concat(besides.stream(), Stream.of(output)).toList());
        return output;
    }

    private OpenWithdrawal open(final long id) throws SigningRefusal {
        final OpenWithdrawal open = journal.get(id);
        if (open == null) {
            throw new SigningRefusal("the journal has no open withdrawal " + id);
        }
        return open;
    }
}
