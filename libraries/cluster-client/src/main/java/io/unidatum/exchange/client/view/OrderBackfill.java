package io.unidatum.exchange.client.view;

import java.util.List;

/**
 * The history of an order before a state image, which the image does not contain.
 *
 * @param lastSequence of its last event, or of a later one.
 * @param updatedTime of that event, cluster time, ns.
 * @param triggeredTime when its trigger fired, cluster time, ns; 0 if it has not.
 * @param fills its fills, oldest first; those after the image are ignored.
 */
public record OrderBackfill(
        long orderId, long lastSequence, long updatedTime, long triggeredTime, List<FillView> fills) {}
