/** Verifies the deposits that blocks contain, and credits or holds them. Start with {@code NetworkCredits}. */
package io.unidatum.exchange.custody.deposits;
