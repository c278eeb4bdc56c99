/** Tests the Binance-compatible API, also with unmodified third-party clients. */
package io.unidatum.exchange.apitests.spotapi;
