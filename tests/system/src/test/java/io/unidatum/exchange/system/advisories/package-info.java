/**
 * Checks the production libraries against a list of known vulnerabilities; begin with {@code AdvisoryListTest}. The
 * list's data is from the GitHub Advisory Database (CC BY 4.0) and from CVE records.
 */
package io.unidatum.exchange.system.advisories;
