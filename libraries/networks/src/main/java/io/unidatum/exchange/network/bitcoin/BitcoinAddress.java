package io.unidatum.exchange.network.bitcoin;

import io.unidatum.exchange.network.keys.Base58;
import io.unidatum.exchange.network.keys.Secp256k1;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts between addresses and output scripts. */
public final class BitcoinAddress {
    private static final Pattern TO_KEY = Pattern.compile("76a914([0-9a-f]{40})88ac");
    private static final Pattern TO_SCRIPT = Pattern.compile("a914([0-9a-f]{40})87");
    private static final Pattern TO_WITNESS = Pattern.compile("(00|5[1-9a-f]|60)([0-9a-f]{2})([0-9a-f]{4,80})");
    private static final int FIRST_VERSION = 0x50;
    private static final int HASH_LENGTH = 20;

    private BitcoinAddress() {}

    /** Returns the canonical form of an address; empty if it is invalid on the chain. */
    public static Optional<String> canonical(final String text, final BitcoinChain chain) {
        return script(text, chain).flatMap(script -> ofScript(script, chain));
    }

    /** Returns the P2WPKH address of a public key. */
    public static String of(final byte[] compressedKey, final BitcoinChain chain) {
        return Bech32.encode(chain.prefix(), new Bech32.Program(0, Secp256k1.hash160(compressedKey)));
    }

    /** The address of an output; empty if it has none. */
    static Optional<String> ofScript(final byte[] script, final BitcoinChain chain) {
        final String hex = HexFormat.of().formatHex(script);
        final Matcher witness = TO_WITNESS.matcher(hex);
        if (witness.matches()
                && Integer.parseInt(witness.group(2), 16) * 2
                        == witness.group(3).length()) {
            final int version = Integer.parseInt(witness.group(1), 16);
            return Optional.of(Bech32.encode(
                    chain.prefix(),
                    new Bech32.Program(
                            version == 0 ? 0 : version - FIRST_VERSION,
                            HexFormat.of().parseHex(witness.group(3)))));
        }
        final Matcher key = TO_KEY.matcher(hex);
        final Matcher older = TO_SCRIPT.matcher(hex);
        if (key.matches()) {
            return Optional.of(base58(chain.keyVersion(), key.group(1)));
        }
        return older.matches() ? Optional.of(base58(chain.scriptVersion(), older.group(1))) : Optional.empty();
    }

    /** Returns the output script for an address; empty if it is invalid on the chain. */
    public static Optional<byte[]> script(final String address, final BitcoinChain chain) {
        final Bech32.Program program = Bech32.decode(chain.prefix(), address);
        if (program != null) {
            final byte[] bytes = program.bytes();
            // A version 0 program of any length other than 20 or 32 bytes is unspendable.
            return program.version() == 0 && bytes.length != HASH_LENGTH && bytes.length != 32
                    ? Optional.empty()
                    : Optional.of(ByteBuffer.allocate(2 + bytes.length)
                            .put((byte) (program.version() == 0 ? 0 : FIRST_VERSION + program.version()))
                            .put((byte) bytes.length)
                            .put(bytes)
                            .array());
        }
        final byte[] decoded;
        try {
            decoded = Base58.decode(address);
        } catch (final IllegalArgumentException ex) {
            return Optional.empty();
        }
        if (decoded.length != HASH_LENGTH + 1) {
            return Optional.empty();
        }
        final String hash = HexFormat.of().formatHex(Arrays.copyOfRange(decoded, 1, decoded.length));
        final int version = Byte.toUnsignedInt(decoded[0]);
        if (version == chain.keyVersion()) {
            return Optional.of(HexFormat.of().parseHex("76a914" + hash + "88ac"));
        }
        return version == chain.scriptVersion()
                ? Optional.of(HexFormat.of().parseHex("a914" + hash + "87"))
                : Optional.empty();
    }

    private static String base58(final int version, final String hash) {
        return Base58.encode(HexFormat.of().parseHex("%02x".formatted(version) + hash));
    }
}
