package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.ethereum.TransferSimulation;
import java.math.BigInteger;
import java.util.List;

/** Simulates transfers from an address of an EVM network, to find out whether it can send a token. Calls block. */
public final class FreezeCheck {
    private final List<TransferSimulation> nodes;

    /** An address that is never issued, so that a token's issuer has no reason to block it. */
    private final String bystander;

    public FreezeCheck(final NetworkSettings settings, final Addresses own) {
        nodes = settings.nodes().stream().map(TransferSimulation::new).toList();
        bystander = own.deposit(Integer.MAX_VALUE);
    }

    /**
     * Whether a node proves that the address cannot send the token, because it is frozen or the token is paused.
     *
     * @param balance what the address has of the token after the block at this height.
     */
    public boolean isFrozen(final String address, final NetworkAsset token, final BigInteger balance, final long height)
            throws NodeException {
        final BigInteger units = balance.min(token.units(token.minimum()));
        // An empty address can only try to send nothing, which some tokens refuse from anybody.
        return cannotSend(address, token, units, height)
                && (units.signum() > 0 || !cannotSend(bystander, token, units, height));
    }

    /** Also tries a transfer to the sender itself, since some tokens go only to addresses on their issuer's list. */
    private boolean cannotSend(final String sender, final NetworkAsset token, final BigInteger units, final long height)
            throws NodeException {
        for (final TransferSimulation node : nodes) {
            if (node.blocker(sender, bystander, token, units, height).isPresent()
                    && node.blocker(sender, sender, token, units, height).isPresent()) {
                return true;
            }
        }
        return false;
    }
}
