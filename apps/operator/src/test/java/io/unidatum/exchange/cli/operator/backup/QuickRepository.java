package io.unidatum.exchange.cli.operator.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.engines.AESEngine;
import org.bouncycastle.crypto.generators.SCrypt;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;
import org.bouncycastle.util.Arrays;

/**
 * Writes an empty restic repository with a weak key. {@code restic init} tunes scrypt so that every later command
 * spends half a second on the password, and has no option to change that.
 */
final class QuickRepository {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int SCRYPT_COST = 2;
    private static final int BLOCK = 16;

    private final byte[] salt = new byte[64];
    private final byte[] cipherKey;
    private final byte[] macK;
    private final byte[] macR;

    /** The keys that the password yields also serve as the repository's master key. */
    QuickRepository(final String password) {
        final byte[] keys = SCrypt.generate(password.getBytes(UTF_8), salt, SCRYPT_COST, 1, 1, 4 * BLOCK);
        cipherKey = Arrays.copyOfRange(keys, 0, 2 * BLOCK);
        macK = Arrays.copyOfRange(keys, 2 * BLOCK, 3 * BLOCK);
        macR = Arrays.copyOfRange(keys, 3 * BLOCK, 4 * BLOCK);
    }

    void create(final Path folder) throws IOException, GeneralSecurityException {
        for (final String name : List.of("data", "index", "keys", "locks", "snapshots")) {
            Files.createDirectories(folder.resolve(name));
        }
        final byte[] masterKey = seal(Map.of("encrypt", cipherKey, "mac", Map.of("k", macK, "r", macR)));
        final byte[] keyFile = JSON.writeValueAsBytes(
                Map.of("kdf", "scrypt", "N", SCRYPT_COST, "r", 1, "p", 1, "salt", salt, "data", masterKey));
        final String id =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(keyFile));
        Files.write(folder.resolve("keys").resolve(id), keyFile);
        Files.write(
                folder.resolve("config"), seal(Map.of("version", 2, "id", id, "chunker_polynomial", "25b468838dcb75")));
    }

    /** Returns the nonce, the JSON encrypted with AES-CTR, and its Poly1305-AES tag. */
    private byte[] seal(final Map<String, ?> content) throws IOException, GeneralSecurityException {
        final byte[] nonce = new byte[BLOCK];
        Arrays.fill(nonce, (byte) 1);
        final Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(cipherKey, "AES"), new IvParameterSpec(nonce));
        final byte[] encrypted = cipher.doFinal(JSON.writeValueAsBytes(content));
        final Poly1305 mac = new Poly1305(AESEngine.newInstance());
        mac.init(new ParametersWithIV(new KeyParameter(Arrays.concatenate(macR, macK)), nonce));
        mac.update(encrypted, 0, encrypted.length);
        final byte[] tag = new byte[BLOCK];
        mac.doFinal(tag, 0);
        return Arrays.concatenate(nonce, encrypted, tag);
    }
}
