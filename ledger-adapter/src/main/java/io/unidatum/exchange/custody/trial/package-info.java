/** Tests whether a network's nodes offer what custody needs. Start with {@code NetworkTrial}. */
package io.unidatum.exchange.custody.trial;
