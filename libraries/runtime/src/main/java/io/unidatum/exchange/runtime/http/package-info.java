/**
 * Outbound HTTP with limits on time, size and concurrency. Start at {@link
 * io.unidatum.exchange.runtime.http.BoundedHttpClient}. Code that runs on Vert.x uses {@link
 * io.unidatum.exchange.runtime.http.BoundedVertxClient}; the rest of this package depends only on the JDK.
 */
package io.unidatum.exchange.runtime.http;
