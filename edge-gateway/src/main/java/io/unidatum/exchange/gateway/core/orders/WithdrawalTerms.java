package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.gateway.core.history.KeyedPayments;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.network.address.Destination;
import io.unidatum.exchange.runtime.Sha256;
import io.unidatum.exchange.runtime.bank.Beneficiaries;
import io.unidatum.exchange.runtime.bank.Iban;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Compares a request, as it was typed, with a stored withdrawal. It applies none of today's rules for destinations,
 * because they may differ from those of the first attempt.
 *
 * @param networks used only to tell that the request names another network. They need not have been loaded.
 */
record WithdrawalTerms(WithdrawalForm form, AssetNetworks networks) {
    boolean areThoseOf(final KeyedPayments.Withdrawal stored) {
        final WithdrawalView view = stored.view();
        return form.asset().equals(stored.asset())
                && form.amount() == view.amount()
                && (stored.maxFee() == null ? form.maxFee() >= view.fee() : form.maxFee() == stored.maxFee())
                && hasAddress(view.address())
                && mayHaveChain(Destination.parse(view.address()).chain())
                && hasBeneficiary(stored.beneficiaryHash());
    }

    /** Whether the typed address is a spelling of one in the journal's format. */
    boolean hasAddress(final String stored) {
        final String address = Destination.parse(stored).address();
        final String typed = form.payee().address().strip();
        if (dependsOnCase(address) ? typed.equals(address) : typed.equalsIgnoreCase(address)) {
            return true;
        }
        try {
            return Iban.normalise(typed, true).equals(address);
        } catch (final IllegalArgumentException ex) {
            return false;
        }
    }

    /** The mixed case of an Ethereum address is only a checksum. */
    private static boolean dependsOnCase(final String address) {
        return !address.startsWith("0x")
                && !address.equals(address.toLowerCase(Locale.ROOT))
                && !address.equals(address.toUpperCase(Locale.ROOT));
    }

    /**
     * A chain is stored only if the request had to name one. A name that is unknown today may be that of a network
     * which has since been renamed or removed.
     */
    private boolean mayHaveChain(final String chain) {
        return chain == null
                || form.network() != null
                        && networks.of(form.asset()).stream()
                                .filter(network -> network.name().equalsIgnoreCase(form.network()))
                                .allMatch(network -> chain.equals(network.chain()));
    }

    private boolean hasBeneficiary(final String hash) {
        try {
            final String name = Beneficiaries.normalise(form.payee().beneficiary());
            return HexFormat.of()
                    .formatHex(Sha256.of(name.getBytes(StandardCharsets.UTF_8)))
                    .equals(hash);
        } catch (final IllegalArgumentException ex) {
            return false;
        }
    }
}
