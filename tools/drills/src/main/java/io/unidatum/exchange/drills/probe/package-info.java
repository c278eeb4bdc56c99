/**
 * Customers who use an installed exchange through its public addresses while a deployment's test causes faults. The
 * script {@code deploy/probe} controls them. Start with {@code Probe}; {@code Clients} lists the activities.
 */
package io.unidatum.exchange.drills.probe;
