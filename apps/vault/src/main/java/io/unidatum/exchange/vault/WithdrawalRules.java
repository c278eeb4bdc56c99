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
record WithdrawalRules(List<NetworkSettings> networks, Map<Long, OpenWithdrawal> journal, SignedFile file) {
    /** Overridden because the networks' URLs can contain passwords. */
    @Override
    public String toString() {
        return "WithdrawalRules";
    }

    boolean isOpen(final Payment.Withdrawal withdrawal) {
        final OpenWithdrawal open = journal.get(withdrawal.id());
        return open != null && open.withdrawal().equals(withdrawal);
    }

    /**
     * Returns an open withdrawal; empty if no configured network pays its asset and the file has no record of it.
     *
     * @throws Refusal if it is not open, which may only mean that the vault has not read it yet.
     */
    Optional<Payment.Withdrawal> payable(final long id) throws Refusal {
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

    /**
     * Returns an open withdrawal's payment on any network; empty if it is known to have none.
     *
     * @throws Refusal if it is not open, or is older than the file.
     */
    Optional<Payment> signedFor(final long id) throws Refusal {
        final Payment.Withdrawal withdrawal = open(id).withdrawal();
        final Optional<Payment> payment = file.find(withdrawal);
        if (payment.isEmpty() && !file.knows(withdrawal)) {
            throw new Refusal("withdrawal " + id + " is older than the vault's file, which cannot tell whether it was"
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
            throws Refusal {
        final OpenWithdrawal open = open(id);
        final Destination destination = Destination.parse(open.address());
        final NetworkSettings network = destination.among(networks, open.asset());
        if (network == null || !network.name().equals(networkName) || !network.withdrawals()) {
            throw new Refusal("withdrawal " + id + " of " + open.asset() + " is not paid on " + networkName);
        }
        final NetworkAsset asset = network.asset(open.asset());
        final Output output = new Output(
                destination
                        .on(network)
                        .orElseThrow(() -> new Refusal(open.address() + " is no address of " + networkName)),
                asset.asset(),
                asset.units(open.withdrawal().amount())
                        .orElseThrow(() -> new Refusal(asset.asset() + " has fewer decimals on " + networkName)),
                open.withdrawal(),
                false);
        limits.allow(
                network,
                asset,
                Stream.concat(besides.stream(), Stream.of(output)).toList());
        return output;
    }

    private OpenWithdrawal open(final long id) throws Refusal {
        final OpenWithdrawal open = journal.get(id);
        if (open == null) {
            throw new Refusal("the journal has no open withdrawal " + id);
        }
        return open;
    }
}
