package io.unidatum.exchange.drills.mishap;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.jcajce.provider.digest.Keccak;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.util.BigIntegers;

/** What an Ethereum node's pool needs to know of a signed EIP-1559 transaction. Texts are lower-case hex with 0x. */
record SignedTransaction(
        String id, String raw, String sender, BigInteger nonce, BigInteger priorityFee, BigInteger maxFee) {
    private static final X9ECParameters CURVE = CustomNamedCurves.getByName("secp256k1");
    private static final HexFormat HEX = HexFormat.of();
    private static final byte TYPE = 2;
    private static final int NONCE = 1;
    private static final int PRIORITY_FEE = 2;
    private static final int MAX_FEE = 3;
    private static final int PARITY = 9;
    private static final int SIGNATURE_R = 10;
    private static final int SIGNATURE_S = 11;
    private static final int RLP_BYTES = 0x80;
    private static final int RLP_LIST = 0xc0;
    private static final int RLP_SHORT = 55;
    private static final int ADDRESS_BYTES = 20;

    /** The positions of an RLP item's header, content and end. */
    private record Item(int begin, int content, int end) {
        static Item at(final byte[] bytes, final int begin) {
            final int first = Byte.toUnsignedInt(bytes[begin]);
            if (first < RLP_BYTES) {
                return new Item(begin, begin, begin + 1);
            }
            final int length = first - (first < RLP_LIST ? RLP_BYTES : RLP_LIST);
            if (length <= RLP_SHORT) {
                return new Item(begin, begin + 1, begin + 1 + length);
            }
            final int content = begin + 1 + length - RLP_SHORT;
            final BigInteger longLength = new Item(begin, begin + 1, content).number(bytes);
            return new Item(begin, content, content + longLength.intValueExact());
        }

        BigInteger number(final byte[] bytes) {
            return new BigInteger(1, Arrays.copyOfRange(bytes, content, end));
        }
    }

    static SignedTransaction parse(final String raw) {
        final byte[] bytes = HEX.parseHex(raw.substring(2));
        if (bytes[0] != TYPE) {
            throw new IllegalArgumentException("not an EIP-1559 transaction: " + raw);
        }
        final List<Item> fields =
                new ArrayList<>(List.of(Item.at(bytes, Item.at(bytes, 1).content())));
        while (fields.size() <= SIGNATURE_S) {
            fields.add(Item.at(bytes, fields.get(fields.size() - 1).end()));
        }
        final List<BigInteger> numbers =
                fields.stream().map(field -> field.number(bytes)).toList();
        final byte[] unsigned = Arrays.copyOfRange(
                bytes, fields.get(0).begin(), fields.get(PARITY).begin());
        return new SignedTransaction(
                "0x" + HEX.formatHex(keccak(bytes)),
                raw,
                signer(signedHash(unsigned), numbers.get(PARITY), numbers.get(SIGNATURE_R), numbers.get(SIGNATURE_S)),
                numbers.get(NONCE),
                numbers.get(PRIORITY_FEE),
                numbers.get(MAX_FEE));
    }

    /** Transactions with the same slot are versions of each other: only one of them can be mined. */
    String slot() {
        return sender + " " + nonce;
    }

    /** Applies geth's rule: a replacement must offer a tenth more of both fees. */
    boolean outbids(final SignedTransaction other) {
        return isATenthMore(priorityFee, other.priorityFee) && isATenthMore(maxFee, other.maxFee);
    }

    private static boolean isATenthMore(final BigInteger fee, final BigInteger before) {
        return fee.compareTo(before) > 0 && fee.compareTo(before.add(before.divide(BigInteger.TEN))) >= 0;
    }

    private static BigInteger signedHash(final byte[] fields) {
        final ByteArrayOutputStream signed = new ByteArrayOutputStream();
        signed.write(TYPE);
        if (fields.length <= RLP_SHORT) {
            signed.write(RLP_LIST + fields.length);
        } else {
            final byte[] length = BigIntegers.asUnsignedByteArray(BigInteger.valueOf(fields.length));
            signed.write(RLP_LIST + RLP_SHORT + length.length);
            signed.writeBytes(length);
        }
        signed.writeBytes(fields);
        return new BigInteger(1, keccak(signed.toByteArray()));
    }

    /** Recovers the public key from an ECDSA signature, as (sR - hG) / r, and returns its address. */
    private static String signer(
            final BigInteger hash, final BigInteger parity, final BigInteger r, final BigInteger s) {
        final String compressed = "%02x%064x".formatted(parity.intValueExact() + 2, r);
        final ECPoint key = CURVE.getCurve()
                .decodePoint(HEX.parseHex(compressed))
                .multiply(s)
                .subtract(CURVE.getG().multiply(hash.mod(CURVE.getN())))
                .multiply(r.modInverse(CURVE.getN()));
        final byte[] point = key.getEncoded(false);
        final byte[] digest = keccak(Arrays.copyOfRange(point, 1, point.length));
        return "0x" + HEX.formatHex(digest, digest.length - ADDRESS_BYTES, digest.length);
    }

    private static byte[] keccak(final byte[] bytes) {
        return new Keccak.Digest256().digest(bytes);
    }
}
