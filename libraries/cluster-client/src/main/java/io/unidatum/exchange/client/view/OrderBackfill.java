package io.unidatum.exchange.client.view;

import java.util.List;

/**
 * The history of an order before a state image, which the image does not contain.
 *
 * @param lastSequence an upper bound on the sequence of the order's last event.
 * @param updatedTime the cluster time of that event, in ns.
 * @param triggeredTime the cluster time in ns at which its trigger fired; 0 if it has not.
 * @param fills its fills, oldest first; those after the image are ignored.
 */
public record OrderBackfill(
        long orderId, long lastSequence, long updatedTime, long triggeredTime, List<FillView> fills) {}
