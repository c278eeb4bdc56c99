package io.unidatum.exchange.gateway.protocol.fix.session;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The gateway's contact with the cluster.
 *
 * @param silenceNs the time since the cluster's last response.
 * @param isBehind whether the read model is, or may be, behind the event journal.
 */
public record ClusterContact(LongSupplier silenceNs, BooleanSupplier isBehind) {}
