package io.unidatum.exchange.network.ethereum;

import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.keys.Secp256k1;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.util.BigIntegers;

/**
 * A transaction that sends ether or a token (EIP-1559).
 *
 * @param nonce the sender's nonce.
 * @param units in the asset's smallest unit.
 */
public record EthereumTransfer(
        long chainId, long nonce, Price price, String recipient, NetworkAsset asset, BigInteger units) {
    private static final byte TYPE = 2;
    private static final String TRANSFER = "a9059cbb";
    private static final int WORD = 32;
    private static final int PREFIX = 2;

    /** A signed transaction's id and serialized bytes, in hex. */
    public record Signed(String id, String raw) {}

    /** Signs the transaction with the sender's private key. */
    public Signed sign(final BigInteger secret) {
        final List<Object> fields = fields();
        final Secp256k1.Signature signature = Secp256k1.signHash(secret, EthereumAddress.keccak(typed(fields)));
        fields.add(BigInteger.valueOf(signature.recovery()));
        fields.add(signature.r());
        fields.add(signature.s());
        final byte[] raw = typed(fields);
        final HexFormat hex = HexFormat.of();
        return new Signed("0x" + hex.formatHex(EthereumAddress.keccak(raw)), "0x" + hex.formatHex(raw));
    }

    /** Returns the unsigned transaction in hex, for signing in an external wallet. */
    public String unsigned() {
        return "0x" + HexFormat.of().formatHex(typed(fields()));
    }

    private List<Object> fields() {
        return new ArrayList<>(List.of(
                BigInteger.valueOf(chainId),
                BigInteger.valueOf(nonce),
                price.priorityFee(),
                price.maxFee(),
                BigInteger.valueOf(price.gas()),
                bytes(asset.contract() == null ? recipient : asset.contract()),
                asset.contract() == null ? units : BigInteger.ZERO,
                data(recipient, asset, units),
                List.of()));
    }

    /** Returns the calldata of an ERC-20 transfer; empty for ether. */
    static byte[] data(final String recipient, final NetworkAsset asset, final BigInteger units) {
        if (asset.contract() == null) {
            return new byte[0];
        }
        final ByteArrayOutputStream data = new ByteArrayOutputStream();
        data.writeBytes(HexFormat.of().parseHex(TRANSFER));
        data.writeBytes(BigIntegers.asUnsignedByteArray(WORD, new BigInteger(1, bytes(recipient))));
        data.writeBytes(BigIntegers.asUnsignedByteArray(WORD, units));
        return data.toByteArray();
    }

    private static byte[] bytes(final String address) {
        return HexFormat.of().parseHex(address.substring(PREFIX));
    }

    private static byte[] typed(final List<Object> fields) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(TYPE);
        out.writeBytes(Rlp.encode(fields));
        return out.toByteArray();
    }
}
