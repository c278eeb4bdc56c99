/** Reads a network's blocks, and records what they contain for the exchange. Start with {@code BlockScanner}. */
package io.unidatum.exchange.custody.blocks;
