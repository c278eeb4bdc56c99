package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.keys.Bip32Key;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.network.keys.NetworkKeys;
import io.unidatum.exchange.network.proof.SignedMessages;
import io.unidatum.exchange.network.proof.SigningRequest;
import io.unidatum.exchange.network.proof.Statement;
import io.unidatum.exchange.network.proof.StatementKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;

/**
 * Signs a statement of liabilities only if no total is lower than the one that the vault computed from the journal. It
 * shares no lock with payment signing. Thread safe.
 */
final class StatementSigner {
    private final Map<String, Keys> networks = new HashMap<>();
    private final StatementKey key;
    private final AssetTotals totals;
    private final EpochClock clock;

    private record Keys(boolean isBitcoin, NetworkKeys branches, Addresses addresses) {}

    StatementSigner(
            final MasterSeed seed, final List<NetworkSettings> all, final AssetTotals totals, final EpochClock clock) {
        this.key = new StatementKey(seed);
        this.totals = totals;
        this.clock = clock;
        for (final NetworkSettings network : all) {
            networks.put(network.name(), new Keys(network.isBitcoin(), network.keys(seed), new Addresses(network)));
        }
    }

    /** The journal must have been read up to the statement's sequence. */
    SigningRequest.Signatures sign(final SigningRequest request) throws SigningRefusal {
        final Statement statement = request.statement();
        final long nowS = TimeUnit.MILLISECONDS.toSeconds(clock.time());
        final long toleranceS = TimeUnit.MILLISECONDS.toSeconds(AssetTotals.KEEP_MS);
        if (statement.timeS() < nowS - toleranceS || statement.timeS() > nowS + toleranceS) {
            throw new SigningRefusal("the statement's time differs from the vault's: check the clocks");
        }
        final Map<String, Long> stated = new HashMap<>();
        statement.liabilities().forEach(liability -> stated.put(liability.asset(), liability.total()));
        for (final Map.Entry<String, Long> owed :
                totals.at(statement.sequence()).entrySet()) {
            if (stated.getOrDefault(owed.getKey(), 0L) < owed.getValue()) {
                throw new SigningRefusal("the statement has less " + owed.getKey() + " than the journal at sequence "
                        + statement.sequence() + ": run 'exchange reconcile'");
            }
        }
        final String message = Statement.reservesMessage(statement.text(key.publicKey()));
        return new SigningRequest.Signatures(
                key.publicKey(),
                key.sign(statement),
                request.holders().stream().map(holder -> sign(holder, message)).toList());
    }

    private String sign(final SigningRequest.Holder holder, final String message) {
        final Keys keys = networks.get(holder.network());
        if (keys == null) {
            return null;
        }
        final Bip32Key own =
                (holder.deposit() ? keys.branches().deposits() : keys.branches().payouts()).descend(0, holder.index());
        if (!keys.addresses().of(own.publicKey()).equals(holder.address())) {
            return null;
        }
        return keys.isBitcoin()
                ? SignedMessages.bitcoin(own.secret(), message)
                : SignedMessages.ethereum(own.secret(), message);
    }
}
