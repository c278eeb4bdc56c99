/**
 * Outbound HTTP with limits on time, size and concurrency. Start at {@link
 * io.unidatum.exchange.runtime.http.BoundedHttpClient}. No other package uses OkHttp.
 */
package io.unidatum.exchange.runtime.http;
