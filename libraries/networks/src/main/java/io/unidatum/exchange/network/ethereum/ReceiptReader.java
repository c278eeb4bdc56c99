package io.unidatum.exchange.network.ethereum;

import com.fasterxml.jackson.core.JsonParser;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.RpcCall;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads receipts and logs from a stream, and keeps only the transfers of listed tokens. Thread safe. */
final class ReceiptReader {
    /** Keccak of {@code Transfer(address,address,uint256)}. */
    private static final String TRANSFER = "0xddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef";

    private static final int TRANSFER_TOPICS = 3;
    private static final Set<String> RECEIPT = Stream.concat(
                    Stream.of("transactionHash", "blockHash", "status"), TransactionFee.FIELDS.stream())
            .collect(Collectors.toUnmodifiableSet());
    private static final Set<String> LOG = Set.of("address", "transactionHash");

    /** Maps lower-case contract addresses to asset names. */
    private final Map<String, String> tokens = new HashMap<>();

    record Receipt(
            String transaction,
            String block,
            boolean succeeded,
            BigInteger gasUsed,
            BigInteger fee,
            List<TokenTransfer> transfers) {}

    record TokenTransfer(String transaction, String asset, AddressMovement movement) {}

    ReceiptReader(final NetworkSettings settings) {
        for (final NetworkAsset asset : settings.assets()) {
            if (asset.contract() != null) {
                final String contract = EthereumAddress.canonical(asset.contract())
                        .orElseThrow(() -> new IllegalArgumentException(
                                asset.asset() + ": " + asset.contract() + " is not a contract's address"));
                if (tokens.put(contract.toLowerCase(Locale.ROOT), asset.asset()) != null) {
                    throw new IllegalArgumentException(settings.name() + " has the contract " + contract + " twice");
                }
            }
        }
    }

    /** Builds the call that fetches a block's Transfer logs for the listed tokens; empty if no token is listed. */
    Optional<RpcCall> filteredLogs(final String block) {
        final Map<String, Object> filter =
                Map.of("blockHash", block, "address", tokens.keySet(), "topics", List.of(TRANSFER));
        return tokens.isEmpty() ? Optional.empty() : Optional.of(RpcCall.of("eth_getLogs", filter));
    }

    List<Receipt> ofBlock(final JsonParser parser) throws IOException {
        return StreamedFields.list(parser, StreamedFields.nullable(this::ofTransaction));
    }

    Receipt ofTransaction(final JsonParser parser) throws IOException {
        final List<List<TokenTransfer>> logs = new ArrayList<>(1);
        final StreamedFields receipt = StreamedFields.read(parser, RECEIPT, (name, fields) -> {
            if ("logs".equals(name) && logs.isEmpty()) {
                logs.add(transfers(parser));
            } else {
                parser.skipChildren();
            }
        });
        if (logs.isEmpty()) {
            throw StreamedFields.malformed("a receipt's logs");
        }
        return new Receipt(
                receipt.word("transactionHash"),
                receipt.text("blockHash"),
                receipt.number("status").signum() > 0,
                receipt.number("gasUsed"),
                TransactionFee.of(receipt),
                logs.get(0));
    }

    List<TokenTransfer> transfers(final JsonParser parser) throws IOException {
        return StreamedFields.list(parser, this::transfer);
    }

    /** Parses a listed token's transfer. Any contract can emit a Transfer event, but only under its own address. */
    private Optional<TokenTransfer> transfer(final JsonParser parser) throws IOException {
        final List<String> topics = new ArrayList<>();
        final StreamedFields log = StreamedFields.read(parser, LOG, (name, fields) -> {
            final boolean mayBeListed = !fields.has("address") || tokens.containsKey(fields.text("address"));
            if (mayBeListed && "topics".equals(name)) {
                topics.addAll(StreamedFields.list(parser, each -> Optional.of(StreamedFields.text(each))));
            } else if (mayBeListed && "data".equals(name)) {
                fields.take(name, parser);
            } else {
                parser.skipChildren();
            }
        });
        final String asset = tokens.get(log.address("address"));
        if (asset == null) {
            return Optional.empty();
        }
        if (topics.isEmpty() || !topics.stream().allMatch(StreamedFields::isWord)) {
            throw StreamedFields.malformed("valid topics in an event of " + asset);
        }
        if (!TRANSFER.equals(topics.get(0))) {
            return Optional.empty();
        }
        if (topics.size() != TRANSFER_TOPICS) {
            throw StreamedFields.malformed("sender and recipient in a transfer of " + asset);
        }
        final AddressMovement movement =
                new AddressMovement(address(topics.get(1)), address(topics.get(2)), log.number("data"));
        return movement.units().signum() == 0
                ? Optional.empty()
                : Optional.of(new TokenTransfer(log.word("transactionHash"), asset, movement));
    }

    private static String address(final String word) {
        return EthereumAddress.ofWord(word).toLowerCase(Locale.ROOT);
    }
}
