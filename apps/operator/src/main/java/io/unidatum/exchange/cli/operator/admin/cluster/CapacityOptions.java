package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.memory.CapacityProfile;
import io.unidatum.exchange.cli.operator.admin.action.ClusterCapacity;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The command line options that specify new capacity limits. */
public final class CapacityOptions {

    @Option(
            names = "--profile",
            paramLabel = "PROFILE",
            description = "Start from the default limits of small or server")
    private CapacityProfile profile;

    @Option(names = "--orders", paramLabel = "N", description = "Maximum open orders")
    private Long orders;

    @Option(names = "--accounts", paramLabel = "N", description = "Maximum accounts, including sub-accounts")
    private Long accounts;

    @Option(names = "--balances", paramLabel = "N", description = "Maximum non-zero balances")
    private Long balances;

    @Option(names = "--positions", paramLabel = "N", description = "Maximum positions, one per account and market")
    private Long positions;

    @Option(names = "--api-keys", paramLabel = "N", description = "Maximum API keys, including sessions")
    private Long apiKeys;

    @Option(names = "--spending-limits", paramLabel = "N", description = "Maximum spending limits of API keys")
    private Long spendingLimits;

    @Option(names = "--connections", paramLabel = "N", description = "Maximum logical connections")
    private Long connections;

    @Option(names = "--withdrawals", paramLabel = "N", description = "Maximum open withdrawals")
    private Long withdrawals;

    @Option(names = "--requests", paramLabel = "N", description = "Maximum remembered requests")
    private Long requests;

    @Option(names = "--deposit-ids", paramLabel = "N", description = "Maximum remembered deposit ids")
    private Long depositIds;

    boolean isEmpty() {
        return profile == null && Stream.of(Resource.values()).allMatch(resource -> given(resource) == null);
    }

    /**
     * Returns the new limits, with zeros for those that stay as they are.
     *
     * @throws UserError if a limit is out of range.
     */
    Capacity changes(final ClusterCapacity present) {
        final Capacity defaults = defaults(present);
        return Capacity.of(resource -> {
            final Long limit = given(resource);
            final long maximum = present.maximum().get(resource);
            if (limit != null && (limit < 1 || limit > maximum)) {
                final String until = maximum < resource.maximum() ? " at this encoding version" : "";
                throw new UserError(optionOf(resource) + " must be from 1 to " + maximum + until);
            }
            return limit == null ? defaults.get(resource) : limit;
        });
    }

    private Capacity defaults(final ClusterCapacity present) {
        if (profile != null) {
            return present.defaults(profile);
        }
        // When limits are first set, unspecified ones get the profile's defaults. Otherwise they would stay at their
        // maximum values, which a typical heap cannot hold.
        return isEmpty() || present.facts().isLimited() ? Capacity.NONE : present.defaults(present.profile());
    }

    /** Each option is named after its resource. */
    public static String optionOf(final Resource resource) {
        return "--" + resource.label().replace('_', '-');
    }

    private Long given(final Resource resource) {
        return switch (resource) {
            case ORDERS -> orders;
            case ACCOUNTS -> accounts;
            case BALANCES -> balances;
            case POSITIONS -> positions;
            case API_KEYS -> apiKeys;
            case SPENDING_LIMITS -> spendingLimits;
            case CONNECTIONS -> connections;
            case WITHDRAWALS -> withdrawals;
            case REQUESTS -> requests;
            case DEPOSIT_IDS -> depositIds;
        };
    }
}
