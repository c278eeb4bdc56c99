package io.unidatum.exchange.network.bitcoin;

import io.unidatum.exchange.network.bitcoin.BitcoinTransfer.Input;
import io.unidatum.exchange.network.bitcoin.BitcoinTransfer.Output;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes a partially signed Bitcoin transaction (BIP 174), for signing in an external wallet. */
public final class Psbt {
    private static final String MAGIC = "70736274ff";
    private static final int END_OF_MAP = 0;
    private static final byte UNSIGNED_TRANSACTION = 0;
    private static final byte PREVIOUS_TRANSACTION = 0;
    private static final byte SPENT_OUTPUT = 1;
    private static final byte INPUT_KEY = 6;
    private static final byte OUTPUT_KEY = 2;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private Psbt() {}

    /**
     * Returns a PSBT in Base64.
     *
     * @param owner the SegWit address that holds all of the inputs, and receives the change.
     * @param key that address's key; null to leave it to the wallet program.
     * @param previous the transactions that created the inputs. Hardware wallets require them, because a SegWit version
     *     0 signature does not commit to the amounts of the other inputs.
     * @throws IllegalArgumentException if one of these transactions is malformed.
     */
    public static String of(
            final List<Input> inputs,
            final List<Output> outputs,
            final String owner,
            final KeyOrigin key,
            final List<byte[]> previous,
            final BitcoinChain chain) {
        final Map<String, byte[]> byId = previous.stream()
                .map(BitcoinReader::transaction)
                .collect(Collectors.toMap(
                        BitcoinReader.Transaction::id,
                        BitcoinReader.Transaction::withoutWitness,
                        (first, same) -> first));
        final Psbt psbt = new Psbt();
        psbt.out.writeBytes(HexFormat.of().parseHex(MAGIC));
        psbt.entry(UNSIGNED_TRANSACTION, BitcoinTransfer.withoutWitness(inputs, outputs, chain));
        psbt.out.write(END_OF_MAP);
        for (final Input input : inputs) {
            final byte[] transaction = byId.get(input.id().split(":")[0]);
            if (transaction != null) {
                psbt.entry(PREVIOUS_TRANSACTION, transaction);
            }
            psbt.entry(SPENT_OUTPUT, BitcoinTransfer.paid(List.of(new Output(owner, input.units())), chain));
            if (key != null) {
                psbt.entry(INPUT_KEY, key.key(), key.origin());
            }
            psbt.out.write(END_OF_MAP);
        }
        for (final Output output : outputs) {
            // The key lets a wallet recognise its change, which it would otherwise show as a second payment.
            if (key != null && output.address().equals(owner)) {
                psbt.entry(OUTPUT_KEY, key.key(), key.origin());
            }
            psbt.out.write(END_OF_MAP);
        }
        return Base64.getEncoder().encodeToString(psbt.out.toByteArray());
    }

    private void entry(final byte type, final byte[] value) {
        entry(type, new byte[0], value);
    }

    private void entry(final byte type, final byte[] key, final byte[] value) {
        out.write(1 + key.length);
        out.write(type);
        out.writeBytes(key);
        out.writeBytes(BitcoinTransfer.withLength(value));
    }
}
