/**
 * Production's libraries against a list of known vulnerabilities; begin with {@code AdvisoryListTest}. The list's facts
 * are from the GitHub Advisory Database (CC BY 4.0) and from CVE records.
 */
package io.unidatum.exchange.system.advisories;
