package io.unidatum.exchange.decoin.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the exchange's transfers in blocks that the node does not serve, from the histories of its addresses. A
 * transfer is missed only if the node refuses every history that has it. Its sender's balance then differs from the
 * records, which stops settlement again. Calls block. Not thread safe.
 */
final class OwnHistories {
    private static final Logger LOGGER = LoggerFactory.getLogger(OwnHistories.class);

    private final DecoinNodeClient node;
    private final OwnAddresses own;
    private final Map<String, ChainTransfer> transfers = new LinkedHashMap<>();
    private long knownHeight = -1;

    OwnHistories(final DecoinNodeClient node, final OwnAddresses own) {
        this.node = node;
        this.own = own;
    }

    /** Returns a block's transfers, each sender's in the order in which it made them. */
    List<ChainTransfer> inBlock(final long height) {
        if (height > knownHeight) {
            knownHeight = node.height(height).join();
            readAll();
        }
        // The node lists the newest timestamp first, and transfers with the same one in the order of the chain.
        return transfers.values().stream()
                .filter(transfer -> transfer.height() == height)
                .sorted(Comparator.comparing(transfer -> transfer.timestamp().asText()))
                .toList();
    }

    /** A history is slow to read, so deposit addresses that have neither been swept nor hold anything are skipped. */
    private void readAll() {
        own.wallets().keySet().forEach(this::read);
        final Set<String> senders =
                transfers.values().stream().map(ChainTransfer::sender).collect(Collectors.toSet());
        for (final String address : own.deposits().keySet()) {
            if (senders.contains(address) || node.balance(address).join() > 0) {
                read(address);
            }
        }
    }

    private void read(final String address) {
        try {
            for (final JsonNode entry :
                    node.read("/transactions/" + address).join().orElseThrow()) {
                final ChainTransfer transfer =
                        ChainTransfer.of(entry, entry.path("block_height").asLong(-1));
                if (transfer.sender().equals(address)) {
                    // Only the sender's own history has all of its transfers, and so their order.
                    transfers.remove(transfer.id());
                }
                transfers.put(transfer.id(), transfer);
            }
        } catch (final CompletionException ex) {
            if (!DecoinNodeClient.failure(ex).isPermanent()) {
                throw ex;
            }
            LOGGER.warn("address={} has a history that the node does not list", address);
        }
    }
}
