package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Broadcast;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.bitcoin.BitcoinChain;
import io.unidatum.exchange.network.bitcoin.BitcoinTransfer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the recipients for which the nodes refuse a Bitcoin batch, since a refusal does not name them.
 *
 * <p>Parts of the batch are submitted without signatures, so none of these probes can be mined. A node checks
 * signatures last: it refuses a part in the same words as the batch if the part pays such a recipient, and otherwise
 * for the missing signatures. Each instance serves one search.
 */
final class RefusedRecipients {
    /** Finding one recipient among 200 takes up to 17 probes. Any that remain are found in the batch's next version. */
    private static final int MAX_PROBES = 64;

    /** The minimum change in satoshis, so that a probe is not refused for its change. */
    private static final long MIN_CHANGE = 1_000;

    /** Matches the ids, addresses and numbers in which two refusals for the same reason differ. */
    private static final Pattern PARTICULARS = Pattern.compile("\\w*\\d\\w*");

    private final NetworkSession session;
    private final Payment batch;
    private final String wording;
    private final Set<String> found = new HashSet<>();
    private int probes;

    /** Prepares a search, given the nodes' reply to the batch's newest version. */
    RefusedRecipients(final NetworkSession session, final Payment batch, final String refusal) {
        this.session = session;
        this.batch = batch;
        wording = wording(refusal);
    }

    /**
     * Returns the addresses at fault; none if the payment has only one, or the refusal does not depend on them.
     *
     * @throws NodeException if a node does not answer a probe.
     */
    Set<String> find() throws NodeException {
        final List<String> addresses = batch.outputs().stream()
                .filter(output -> !output.leftOut())
                .map(Payment.Output::address)
                .distinct()
                .toList();
        // The control pays only the wallet. If it fares no better, the probes prove nothing.
        if (addresses.size() > 1 && !isRefused(List.of())) {
            bisect(addresses);
        }
        return found;
    }

    private void bisect(final List<String> suspects) throws NodeException {
        if (suspects.size() == 1) {
            found.addAll(suspects);
            return;
        }
        final int size = suspects.size();
        for (final List<String> half : List.of(suspects.subList(0, size / 2), suspects.subList(size / 2, size))) {
            if (probes < MAX_PROBES && isRefused(half)) {
                bisect(half);
            }
        }
    }

    /** Whether a transaction that pays only these recipients is refused for the same reason as the batch. */
    private boolean isRefused(final List<String> addresses) throws NodeException {
        probes++;
        final Broadcast reply = session.nodes().post(unsigned(addresses));
        if (reply.outcome() == Broadcast.Outcome.UNKNOWN) {
            throw new NodeException(reply.reason(), NodeException.Kind.ERROR);
        }
        return reply.outcome() == Broadcast.Outcome.REFUSED && wording.equals(wording(reply.reason()));
    }

    private String unsigned(final List<String> addresses) {
        final List<BitcoinTransfer.Input> inputs = batch.coins().stream()
                .map(coin -> new BitcoinTransfer.Input(coin.id(), coin.units(), null))
                .toList();
        final List<BitcoinTransfer.Output> outputs = new ArrayList<>();
        long change = CoinSelection.sum(batch.coins()) - batch.fee().longValueExact();
        for (final Payment.Output output : batch.outputs()) {
            if (!output.leftOut() && addresses.contains(output.address())) {
                final long units = output.units().longValueExact();
                outputs.add(new BitcoinTransfer.Output(output.address(), units));
                change -= units;
            }
        }
        if (change >= MIN_CHANGE) {
            outputs.add(new BitcoinTransfer.Output(session.own().wallets().get(0), change));
        }
        final BitcoinChain chain = BitcoinChain.of(session.settings().chain());
        return HexFormat.of().formatHex(BitcoinTransfer.withoutWitness(inputs, outputs, chain));
    }

    private static String wording(final String refusal) {
        return PARTICULARS.matcher(refusal).replaceAll("");
    }
}
