/**
 * Tests user accounts over HTTP and in a browser. {@link io.unidatum.exchange.apitests.users.PeopleTest} runs all the
 * cases.
 */
package io.unidatum.exchange.apitests.users;
