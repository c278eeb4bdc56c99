/**
 * Tests the trading page in a browser. Start with {@link TradingPageTest}.
 *
 * <p>{@link TradingPageLoad}, {@link TradingPageMemory} and {@link TradingPagePictures} are not part of the suite: make
 * targets run them.
 */
package io.unidatum.exchange.apitests.page;
