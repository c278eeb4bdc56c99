package io.unidatum.exchange.gateway.core.destination;

import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.gateway.core.view.AssetNetworks.Network;
import io.unidatum.exchange.network.address.Destination;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.bank.Beneficiaries;
import io.unidatum.exchange.runtime.bank.Iban;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Where one asset may be sent. Immutable.
 *
 * <p>Normalising and checking are separate steps. A repeated request must be recognised by its normalised terms, even
 * if a new request with those terms would now be refused. Both steps throw {@link ApiException}.
 */
public final class DestinationRules {
    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z0-9]{1,64}");

    /** The chain accepts any string as a recipient, so a hex digit in the wrong case would lose the funds. */
    private static final Pattern DECOIN_ADDRESS = Pattern.compile("DEC(MS)?[0-9a-f]{40}");

    /** No national account number is this long and has a letter. */
    private static final Pattern COIN_ADDRESS = Pattern.compile("(?=.*[A-Za-z]).{25,}");

    private final String asset;
    private final AssetNetworks networks;
    private final List<Network> choices;
    private final AssetKind kind;

    /**
     * Creates the rules. An asset that has a network leaves only there, even if it is also deposited through a bank.
     *
     * @param instructions the asset's deposit instructions, or null.
     */
    public DestinationRules(final AssetView asset, final AssetNetworks networks, final String instructions) {
        final List<Network> all = networks.of(asset.name());
        this.asset = asset.name();
        this.networks = networks;
        // The stored destination identifies its network by chain id. If the asset has several networks, only those with
        // a chain id can therefore be chosen.
        choices = all.stream()
                .filter(network -> all.size() == 1 || network.chain() != null)
                .toList();
        kind = all.isEmpty() ? AssetKind.of(asset, instructions) : AssetKind.COIN;
    }

    /** Whether deposit instructions could change these rules. */
    public boolean dependsOnInstructions() {
        return choices.isEmpty() && kind != AssetKind.BANK_MONEY;
    }

    /**
     * Returns a withdrawal's payee with its address in the journal's format.
     *
     * @param named the network that the request names, or null.
     */
    public Payee normalise(final Payee typed, final String named) {
        final Network network = choose(named);
        final Payee payee = normaliseOn(network, typed);
        return choices.size() > 1
                ? new Payee(new Destination(payee.address(), network.chain()).stored(), payee.beneficiary())
                : payee;
    }

    /** Returns an entry for an address book. It names no network, because it counts for all of the asset's networks. */
    public Payee normaliseEntry(final Payee typed) {
        return normaliseOn(
                networkOf(new Destination(typed.address().strip(), null))
                        .orElse(choices.isEmpty() ? null : choices.get(0)),
                typed);
    }

    /** Refuses a normalised payee that cannot be paid. Only the ledger adapter knows the exchange's own addresses. */
    public void checkPayee(final Payee payee) {
        if (isBankAccount(payee)) {
            BankAccounts.check(payee);
            return;
        }
        final Destination to = Destination.parse(payee.address());
        Destination.hazard(to.address(), networkOf(to).map(networks::contracts).orElse(List.of()))
                .ifPresent(reason -> {
                    throw invalidAddress(reason);
                });
    }

    /** Refuses an amount that the payee's network cannot pay now. The cluster checks the asset's own decimals. */
    public void checkAmount(final Payee payee, final long amount) {
        networkOf(Destination.parse(payee.address())).ifPresent(network -> {
            // If there is only one network, an operator may pay the withdrawal manually.
            if (choices.size() > 1 && !network.isPaid()) {
                throw ApiError.unprocessable(
                        "WITHDRAWALS_DISABLED", asset + " cannot be withdrawn on " + network.name() + " now");
            }
            if (Decimal8.toBigDecimal(amount).stripTrailingZeros().scale() > network.decimals()) {
                throw ApiError.badRequest(
                        "INVALID_AMOUNT",
                        asset + " has " + network.decimals() + " decimals on " + network.name() + ": round the amount");
            }
        });
    }

    /** Whether a bank would pay a normalised payee. */
    public boolean isBankAccount(final Payee payee) {
        return kind == AssetKind.BANK_MONEY
                || kind == AssetKind.UNSTATED
                        && !COIN_ADDRESS.matcher(payee.address()).matches();
    }

    /** Creates the error for an address that cannot be paid. */
    public static ApiException invalidAddress(final String message) {
        return ApiError.badRequest("INVALID_ADDRESS", message);
    }

    /** Selects the network. Returns null if none is named and the asset has none. */
    private Network choose(final String named) {
        if (named == null && choices.size() > 1) {
            throw ApiError.badRequest("MISSING_FIELD", asset + " has several networks, so give network: " + names());
        }
        if (named == null) {
            return choices.isEmpty() ? null : choices.get(0);
        }
        return choices.stream()
                .filter(choice -> choice.name().equalsIgnoreCase(named))
                .findFirst()
                .orElseThrow(() -> ApiError.badRequest(
                        "INVALID_FIELD",
                        choices.isEmpty()
                                ? asset + " has no network to choose here: leave network out"
                                : "network must be " + names() + " for " + asset));
    }

    private String names() {
        return choices.stream().map(Network::name).collect(Collectors.joining(" or "));
    }

    /** Finds the first network with a chain id that can pay a destination. */
    private Optional<Network> networkOf(final Destination to) {
        return choices.stream()
                .filter(network -> network.chain() != null)
                .filter(network -> to.chain() == null || to.chain().equals(network.chain()))
                .filter(network -> network.canonical(to.address()).isPresent())
                .findFirst();
    }

    private Payee normaliseOn(final Network network, final Payee typed) {
        final String beneficiary;
        try {
            beneficiary = Beneficiaries.normalise(typed.beneficiary());
        } catch (final IllegalArgumentException ex) {
            throw ApiError.badRequest("INVALID_BENEFICIARY", ex.getMessage());
        }
        if (network == null || network.chain() == null) {
            return new Payee(withoutChain(typed.address(), !beneficiary.isEmpty()), beneficiary);
        }
        return new Payee(
                network.canonical(typed.address().strip())
                        .orElseThrow(() -> invalidAddress("this is not an address on " + network.name()
                                + ", or it is mistyped: copy the whole address")),
                beneficiary);
    }

    private String withoutChain(final String typed, final boolean hasBeneficiary) {
        if (asset.equals("DEC") && !DECOIN_ADDRESS.matcher(typed).matches()) {
            throw invalidAddress(
                    "a DEC address is DEC or DECMS and 40 hex digits in lower case: copy the whole address");
        }
        // A coin's address may resemble an IBAN, but it never has an IBAN's separators.
        if (kind == AssetKind.COIN && ADDRESS.matcher(typed).matches()) {
            return typed;
        }
        final String address;
        try {
            address = Iban.normalise(typed, hasBeneficiary || kind == AssetKind.BANK_MONEY);
        } catch (final IllegalArgumentException ex) {
            throw invalidAddress(ex.getMessage());
        }
        if (!ADDRESS.matcher(address).matches()) {
            throw invalidAddress("address must be 1 to 64 letters and digits, or an IBAN");
        }
        return address;
    }
}
