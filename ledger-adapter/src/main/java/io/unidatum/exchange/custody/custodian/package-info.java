/** The signed interface of an outside custodian. Start with {@code CustodianApi}. */
package io.unidatum.exchange.custody.custodian;
