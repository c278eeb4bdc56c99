package io.unidatum.exchange.network.keys;

import java.nio.ByteBuffer;
import org.bouncycastle.math.ec.ECPoint;

/** A BIP 32 extended public key, from which child public keys can be derived without a secret. Immutable. */
public final class Bip32PublicKey {
    /** The version bytes that encode to the prefix {@code xpub}. */
    private static final int VERSION = 0x0488B21E;

    private static final int PRIVATE_VERSION = 0x0488ADE4;
    private static final int LENGTH = 78;
    private static final int CHAIN_CODE_LENGTH = 32;
    private static final int KEY_LENGTH = 33;

    private final Bip32Node node;

    Bip32PublicKey(final Bip32Node node) {
        this.node = node;
    }

    /**
     * Parses an extended public key.
     *
     * @param text beginning with {@code xpub}.
     * @throws IllegalArgumentException if it is invalid; the message never quotes the text, which could be a private
     *     key.
     */
    public static Bip32PublicKey parse(final String text) {
        final byte[] bytes = Base58.decode(text.strip());
        if (bytes.length != LENGTH) {
            throw new IllegalArgumentException("an extended public key begins with xpub and has 111 characters");
        }
        final ByteBuffer buffer = ByteBuffer.wrap(bytes);
        final int version = buffer.getInt();
        if (version == PRIVATE_VERSION) {
            throw new IllegalArgumentException(
                    "this is a private key (xprv), which must never be here: give its public half (xpub)");
        }
        if (version != VERSION) {
            throw new IllegalArgumentException("this extended key does not begin with xpub");
        }
        final int depth = Byte.toUnsignedInt(buffer.get());
        final int parent = buffer.getInt();
        final int number = buffer.getInt();
        final byte[] chainCode = new byte[CHAIN_CODE_LENGTH];
        final byte[] key = new byte[KEY_LENGTH];
        buffer.get(chainCode).get(key);
        return new Bip32PublicKey(new Bip32Node(depth, parent, number, Secp256k1.decode(key), chainCode));
    }

    /** Derives a child key. The number must not be negative, since hardened derivation needs the private key. */
    public Bip32PublicKey child(final int number) {
        if (number < 0) {
            throw new IllegalArgumentException("a hardened key cannot be derived from a public one");
        }
        final Bip32Node.Halves halves = node.derive(node.childData(number));
        final ECPoint point = Secp256k1.point(halves.left()).add(node.point()).normalize();
        if (point.isInfinity()) {
            throw new IllegalStateException("the derived key is invalid (probability 2^-127)");
        }
        return new Bip32PublicKey(node.child(number, point, halves.right()));
    }

    /** Returns the 33-byte compressed public key. */
    public byte[] compressed() {
        return node.point().getEncoded(true);
    }

    /** Returns the x and y coordinates, 64 bytes in total. */
    public byte[] coordinates() {
        return Secp256k1.coordinates(node.point());
    }

    /** Returns the standard {@code xpub} serialization. */
    @Override
    public String toString() {
        return Base58.encode(ByteBuffer.allocate(LENGTH)
                .putInt(VERSION)
                .put((byte) node.depth())
                .putInt(node.parent())
                .putInt(node.number())
                .put(node.chainCode())
                .put(node.point().getEncoded(true))
                .array());
    }
}
