package io.unidatum.exchange.network.bitcoin;

import io.unidatum.exchange.network.keys.Secp256k1;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERSequence;

/** Builds and signs transactions that spend P2WPKH outputs (BIP 143) and signal replace-by-fee (BIP 125). */
public final class BitcoinTransfer {
    private static final int VERSION = 2;
    private static final int REPLACEABLE = 0xfffffffd;
    private static final int ALL = 1;

    /** Sizes in vB of a transaction's fixed overhead, of an input, and of an output without its script. */
    private static final int EMPTY = 11;

    private static final int INPUT = 68;
    private static final int AMOUNT = 9;

    private BitcoinTransfer() {}

    /**
     * A coin to be spent.
     *
     * @param id {@code TRANSACTION:OUTPUT}.
     * @param secret the private key of its address; null for an unsigned transaction.
     */
    public record Input(String id, long units, BigInteger secret) {}

    /** An amount in satoshis paid to an address. */
    public record Output(String address, long units) {}

    /** A signed transaction's id and serialized bytes, in hex. */
    public record Signed(String id, String raw) {}

    /** Estimates a transaction's size in vB. */
    public static int size(final int inputs, final List<String> recipients, final BitcoinChain chain) {
        int size = EMPTY + INPUT * inputs;
        for (final String recipient : recipients) {
            size += AMOUNT + script(recipient, chain).length;
        }
        return size;
    }

    /** Builds a transaction and signs each input with its key. */
    public static Signed sign(final List<Input> inputs, final List<Output> outputs, final BitcoinChain chain) {
        final byte[] outpoints =
                joined(inputs.stream().map(BitcoinTransfer::outpoint).toList());
        final byte[] sequences =
                joined(inputs.stream().map(input -> number(REPLACEABLE)).toList());
        final byte[] paid = paid(outputs, chain);
        final ByteArrayOutputStream witnesses = new ByteArrayOutputStream();
        for (final Input input : inputs) {
            final byte[] key = Secp256k1.compressedPublicKey(input.secret());
            final byte[] hash = hash(joined(List.of(
                    number(VERSION),
                    hash(outpoints),
                    hash(sequences),
                    outpoint(input),
                    HexFormat.of().parseHex("1976a914" + HexFormat.of().formatHex(Secp256k1.hash160(key)) + "88ac"),
                    number(input.units()),
                    number(REPLACEABLE),
                    hash(paid),
                    number(0),
                    number(ALL))));
            witnesses.writeBytes(
                    joined(List.of(count(2), withLength(signature(input.secret(), hash)), withLength(key))));
        }
        final byte[] body = body(inputs, outputs, chain);
        final String id = BitcoinReader.id(withoutWitness(inputs, outputs, chain));
        final byte[] raw =
                joined(List.of(number(VERSION), new byte[] {0, 1}, body, witnesses.toByteArray(), number(0)));
        return new Signed(id, HexFormat.of().formatHex(raw));
    }

    /** Serializes a transaction without signatures, which is also the form that its id is computed from. */
    public static byte[] withoutWitness(
            final List<Input> inputs, final List<Output> outputs, final BitcoinChain chain) {
        return joined(List.of(number(VERSION), body(inputs, outputs, chain), number(0)));
    }

    private static byte[] body(final List<Input> inputs, final List<Output> outputs, final BitcoinChain chain) {
        final byte[] spent = joined(inputs.stream()
                .map(input -> joined(List.of(outpoint(input), count(0), number(REPLACEABLE))))
                .toList());
        return joined(List.of(count(inputs.size()), spent, count(outputs.size()), paid(outputs, chain)));
    }

    static byte[] paid(final List<Output> outputs, final BitcoinChain chain) {
        return joined(outputs.stream()
                .map(output -> joined(List.of(number(output.units()), withLength(script(output.address(), chain)))))
                .toList());
    }

    private static byte[] signature(final BigInteger secret, final byte[] hash) {
        final Secp256k1.Signature signature = Secp256k1.signHash(secret, hash);
        try {
            final byte[] der = new DERSequence(
                            new ASN1Encodable[] {new ASN1Integer(signature.r()), new ASN1Integer(signature.s())})
                    .getEncoded();
            return joined(List.of(der, new byte[] {ALL}));
        } catch (final IOException ex) {
            throw new IllegalStateException(ex);
        }
    }

    private static byte[] script(final String address, final BitcoinChain chain) {
        return BitcoinAddress.script(address, chain)
                .orElseThrow(() -> new IllegalArgumentException(address + " is no address of " + chain));
    }

    private static byte[] outpoint(final Input input) {
        final String[] parts = input.id().split(":");
        final byte[] shown = HexFormat.of().parseHex(parts[0]);
        return joined(
                List.of(HexFormat.of().parseHex(BitcoinReader.reversed(shown)), number(Integer.parseInt(parts[1]))));
    }

    private static byte[] hash(final byte[] bytes) {
        return Secp256k1.sha256(Secp256k1.sha256(bytes));
    }

    static byte[] withLength(final byte[] bytes) {
        return joined(List.of(count(bytes.length), bytes));
    }

    /** Encodes a CompactSize integer. */
    private static byte[] count(final int count) {
        if (count > 0xffff) {
            return joined(List.of(new byte[] {(byte) 0xfe}, number(count)));
        }
        return count < 0xfd
                ? new byte[] {(byte) count}
                : ByteBuffer.allocate(3)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .put((byte) 0xfd)
                        .putShort((short) count)
                        .array();
    }

    private static byte[] number(final int number) {
        return ByteBuffer.allocate(Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(number)
                .array();
    }

    private static byte[] number(final long number) {
        return ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(number)
                .array();
    }

    private static byte[] joined(final List<byte[]> parts) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        parts.forEach(out::writeBytes);
        return out.toByteArray();
    }
}
