package io.unidatum.exchange.cli.operator.admin.accounts;

import io.unidatum.exchange.accounts.FirmFunds;
import io.unidatum.exchange.accounts.FundAmounts;
import io.unidatum.exchange.cli.base.UserError;
import picocli.CommandLine.Option;

/** The option with which an operator records that an account's owner gives up its dust. */
final class DustOption {
    @Option(
            names = "--give-up-dust",
            description = "The owner has agreed that amounts too small to withdraw or trade go to the house")
    private boolean isGivenUp;

    /** Returns the dust that is given up. Fails if the firm has anything else. */
    FundAmounts agreed(final FirmFunds funds) {
        funds.requireEmpty(funds.dust());
        if (!isGivenUp && !funds.dust().isEmpty()) {
            throw new UserError("the account still has money that is too little to withdraw (" + funds.dust()
                    + "): if its owner agrees to give it up, add --give-up-dust");
        }
        return funds.dust();
    }
}
