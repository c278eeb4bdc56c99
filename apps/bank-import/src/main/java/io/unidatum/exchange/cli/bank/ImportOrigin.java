package io.unidatum.exchange.cli.bank;

import io.unidatum.exchange.cli.bank.statement.Statement;

/**
 * The file that an import reads.
 *
 * @param fileHash its SHA-256, in hex.
 * @param layout as in {@link Statement}, and so is {@code reading}.
 * @param label the text that customers see with each payment.
 */
public record ImportOrigin(String fileHash, String layout, String reading, String label) {}
