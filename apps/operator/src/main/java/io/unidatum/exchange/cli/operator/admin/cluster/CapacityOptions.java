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
    private static final String ORDERS = "--orders";
    private static final String ACCOUNTS = "--accounts";
    private static final String BALANCES = "--balances";
    private static final String POSITIONS = "--positions";
    private static final String API_KEYS = "--api-keys";
    private static final String SPENDING_LIMITS = "--spending-limits";
    private static final String CONNECTIONS = "--connections";
    private static final String WITHDRAWALS = "--withdrawals";
    private static final String REQUESTS = "--requests";
    private static final String DEPOSIT_IDS = "--deposit-ids";

    @Option(
            names = "--profile",
            paramLabel = "PROFILE",
            description = "Start from the default limits of small or server")
    private CapacityProfile profile;

    @Option(names = ORDERS, paramLabel = "N", description = "Maximum open orders")
    private Long orders;

    @Option(names = ACCOUNTS, paramLabel = "N", description = "Maximum accounts, including sub-accounts")
    private Long accounts;

    @Option(names = BALANCES, paramLabel = "N", description = "Maximum non-zero balances")
    private Long balances;

    @Option(names = POSITIONS, paramLabel = "N", description = "Maximum positions, one per account and market")
    private Long positions;

    @Option(names = API_KEYS, paramLabel = "N", description = "Maximum API keys, including sessions")
    private Long apiKeys;

    @Option(names = SPENDING_LIMITS, paramLabel = "N", description = "Maximum spending limits of API keys")
    private Long spendingLimits;

    @Option(names = CONNECTIONS, paramLabel = "N", description = "Maximum logical connections")
    private Long connections;

    @Option(names = WITHDRAWALS, paramLabel = "N", description = "Maximum open withdrawals")
    private Long withdrawals;

    @Option(names = REQUESTS, paramLabel = "N", description = "Maximum remembered requests")
    private Long requests;

    @Option(names = DEPOSIT_IDS, paramLabel = "N", description = "Maximum remembered deposit ids")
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
            if (limit != null && (limit < 1 || limit > resource.maximum())) {
                throw new UserError(optionOf(resource) + " must be from 1 to " + resource.maximum());
            }
            return limit == null ? defaults.get(resource) : limit;
        });
    }

    private Capacity defaults(final ClusterCapacity present) {
        final Capacity usage = present.facts().usage();
        if (profile != null) {
            return profile.limitsFor(usage);
        }
        // When limits are first set, unspecified ones get the profile's defaults. Otherwise they would stay at their
        // maximum values, which a typical heap cannot hold.
        return isEmpty() || present.facts().isLimited()
                ? Capacity.NONE
                : present.profile().limitsFor(usage);
    }

    public static String optionOf(final Resource resource) {
        return switch (resource) {
            case ORDERS -> ORDERS;
            case ACCOUNTS -> ACCOUNTS;
            case BALANCES -> BALANCES;
            case POSITIONS -> POSITIONS;
            case API_KEYS -> API_KEYS;
            case SPENDING_LIMITS -> SPENDING_LIMITS;
            case CONNECTIONS -> CONNECTIONS;
            case WITHDRAWALS -> WITHDRAWALS;
            case REQUESTS -> REQUESTS;
            case DEPOSIT_IDS -> DEPOSIT_IDS;
        };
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
