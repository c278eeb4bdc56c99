/**
 * Outbound HTTP with limits on time, size and concurrency. Start at {@link
 * io.unidatum.exchange.runtime.http.BoundedHttpClient}. This package depends only on the JDK.
 */
package io.unidatum.exchange.runtime.http;
