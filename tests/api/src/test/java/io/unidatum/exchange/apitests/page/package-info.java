/**
 * Tests the trading page in a browser. Start with {@link io.unidatum.exchange.apitests.page.TradingPageTest}.
 *
 * <p>{@code TradingPageLoad}, {@code TradingPageMemory} and {@code TradingPagePictures} are not part of the suite: make
 * targets run them.
 */
package io.unidatum.exchange.apitests.page;
