/**
 * The health records that one process writes and another reads. A record that only one module needs is in that module.
 * Start with {@link io.unidatum.exchange.runtime.health.ComponentHealth}.
 *
 * <p>The name of a record component is the name of its JSON field, which operators and other builds depend on: add
 * components, but never rename one. Components marked {@code JsonUnwrapped} only group fields in Java; their JSON is
 * flat. A null component is omitted. A field that a response lacks, as that of an older build may, is read as null, 0
 * or false, so a component is boxed where its absence matters.
 */
package io.unidatum.exchange.runtime.health;
