/**
 * Drills inject faults into a running exchange under load and verify the results. They are discovered through the
 * service loader and run by name.
 */
package io.unidatum.exchange.drills;
