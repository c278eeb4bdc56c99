package io.unidatum.exchange.cli.operator.admin.accounts;

import io.unidatum.exchange.accounts.FirmFunds;
import io.unidatum.exchange.accounts.FundAmounts;
import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.accounts.SupportRequests;
import io.unidatum.exchange.accounts.SupportRequests.Customer;
import io.unidatum.exchange.accounts.SupportRequests.Kind;
import io.unidatum.exchange.cli.base.CommandGroup;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.cli.operator.admin.action.Table;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.sql.SQLException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange admin people}: support actions for registered customers. */
@Command(
        name = "people",
        description = {
            "Finds registered customers and handles support requests for them.",
            "A second operator must approve each request. The customer can cancel it by an e-mailed link; it runs "
                    + "after ADDRESS_WAIT_MINUTES. Needs access to PostgreSQL."
        },
        subcommands = {
            PeopleActions.Find.class,
            PeopleActions.Listing.class,
            PeopleActions.ResetSecondFactor.class,
            PeopleActions.ChangeEmail.class,
            PeopleActions.Close.class,
            PeopleActions.Approve.class,
            PeopleActions.Reject.class
        })
public final class PeopleActions extends CommandGroup implements UsesRunningSettings {
    /** Base class that opens the support records and converts refusals into user errors. */
    abstract static class PeopleAction extends AdminAction {
        @Mixin
        private PostgresSettings postgres;

        abstract void run(OperatorClient client, SupportRequests requests) throws SQLException;

        @Override
        public final void run(final OperatorClient client) {
            try {
                run(client, new SupportRequests(postgres.connections(data, "exchange-support")));
            } catch (final SQLException ex) {
                throw postgres.unusable(ex);
            } catch (final RequestRefusal ex) {
                throw new UserError(ex.getMessage());
            }
        }

        final void print(final List<SupportRequests.Request> requests) {
            if (requests.isEmpty()) {
                return;
            }
            final Table table = new Table(
                    out(),
                    "REQUEST -8, ACCOUNT -11, WHAT -13, ASKED BY -12, APPROVED BY -12, TAKES EFFECT -20.19,"
                            + " RESULT OR REASON");
            for (final SupportRequests.Request request : requests) {
                table.row(
                        request.id(),
                        request.account(),
                        request.kind().text(),
                        request.askedBy(),
                        request.approvedBy() == null ? "-" : request.approvedBy(),
                        request.effectiveAt() == null ? "-" : request.effectiveAt(),
                        request.result() != null ? request.result() : describe(request));
            }
        }

        private static String describe(final SupportRequests.Request open) {
            return (open.blockedAccount() == 0 ? "" : heldUp(open.blockedAccount()) + ". ")
                    + (open.email() == null ? "" : "to " + open.email() + ": ")
                    + open.reason();
        }

        static String heldUp(final long blockedAccount) {
            return "held up while account " + blockedAccount + " is blocked";
        }

        /** Returns the funds of a master account's firm, as of the cluster's present state. */
        final FirmFunds funds(final SupportRequests requests, final long master) throws SQLException {
            final ExchangeView view = state().read(StateQuery.account(master)).view();
            final AccountView account = view.account(master);
            if (account == null) {
                throw new UserError("there is no account " + master + ": see 'exchange admin show accounts'");
            }
            if (account.isSubAccount()) {
                throw Rejects.error(RejectReason.MASTER_ACCOUNT_ONLY);
            }
            return requests.funds(master, view.sequence());
        }
    }

    @Command(name = "find", description = "Finds customers by e-mail address or account number.")
    static final class Find extends PeopleAction {
        @Parameters(paramLabel = "WHO", description = "E-mail address, a part of one, or an account number")
        private String who;

        @Override
        protected Declaration declaration() {
            return Declaration.commandLineOnly(Fate.UNAFFECTED);
        }

        @Override
        void run(final OperatorClient client, final SupportRequests requests) throws SQLException {
            final List<Customer> customers = requests.find(who);
            if (customers.isEmpty()) {
                out().println("No registered customer has this address or account");
            } else {
                final Table table = new Table(
                        out(), "ACCOUNT -11, E-MAIL -40, SINCE -10.10, SECOND FACTOR -18, SESSIONS -8, API KEYS");
                for (final Customer customer : customers) {
                    final String factors = (customer.app() ? "app " : "")
                            + (customer.passkeys() > 0 ? customer.passkeys() + " passkeys" : "");
                    table.row(
                            customer.account() == 0 ? "-" : customer.account(),
                            customer.email(),
                            customer.since(),
                            factors.isEmpty() ? "none" : factors,
                            customer.sessions(),
                            customer.keys());
                }
            }
            if (customers.size() == 1 || who.matches("\\d+")) {
                print(requests.list(
                        customers.size() == 1 ? Long.toString(customers.get(0).account()) : who));
            }
        }
    }

    @Command(name = "requests", description = "Lists the open requests of support and customers.")
    static final class Listing extends PeopleAction {

        @Override
        protected Declaration declaration() {
            return Declaration.commandLineOnly(Fate.UNAFFECTED);
        }

        @Override
        void run(final OperatorClient client, final SupportRequests requests) throws SQLException {
            final List<SupportRequests.Request> open = requests.list("");
            print(open);
            if (open.isEmpty()) {
                out().println("Nothing is waiting");
            }
        }
    }

    /** Base class of the actions that submit a request for a second operator to approve. */
    abstract static class SubmitAction extends PeopleAction {
        @Parameters(index = "0", paramLabel = "ACCOUNT", description = "Account number: see 'people find'")
        long account;

        @Option(
                names = ActionForm.REASON,
                paramLabel = "TEXT",
                defaultValue = "",
                description = "How you verified the owner's identity; it is kept, so include no names")
        private String reason;

        final void submit(
                final OperatorClient client,
                final SupportRequests requests,
                final Kind kind,
                final String email,
                final FundAmounts dust,
                final String effect)
                throws SQLException {
            final Customer customer = requests.find(Long.toString(account)).stream()
                    .filter(each -> each.account() == account)
                    .findFirst()
                    .orElseThrow(() -> new UserError("no registered customer owns account " + account));
            final String description = effect + " " + customer.email() + " (account " + account
                    + "), who is notified and can stop it" + (dust.isEmpty() ? "" : ". The customer gives up " + dust);
            beforeChange(client, description);
            final long id = requests.submit(account, kind, email, dust, reason(reason), by(), second());
            out().println("Request " + id
                    + (second() == null
                            ? " is waiting for another person: exchange admin people approve " + id
                            : " is approved: it takes effect after the waiting time"));
            out().println(description);
        }
    }

    @Command(
            name = "reset-second-factor",
            description =
                    "Removes a customer's passkeys, authenticator app and recovery codes, and ends all sessions and"
                            + " API keys.")
    static final class ResetSecondFactor extends SubmitAction {

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.SUPPORT, Fate.APPLIED_AGAIN, Topic.CUSTOMERS, "Reset a second factor")
                    .needsApproval(Declaration.GIVES_ACCESS);
        }

        @Override
        void run(final OperatorClient client, final SupportRequests requests) throws SQLException {
            submit(client, requests, Kind.SECOND_FACTOR, null, FundAmounts.NONE, "Removes the second factors of");
        }
    }

    /** {@code exchange admin change-email}. */
    @Command(
            name = "change-email",
            description = "Replaces a customer's e-mail address, once someone has opened the link that is sent to the"
                    + " new one.")
    public static final class ChangeEmail extends SubmitAction {
        @Parameters(index = "1", paramLabel = "EMAIL", description = "New e-mail address")
        private String email;

        @Override
        protected Declaration declaration() {
            return new Declaration(
                            OperatorRole.SUPPORT, Fate.APPLIED_AGAIN, Topic.CUSTOMERS, "Change an e-mail address")
                    .needsApproval(Declaration.GIVES_ACCESS)
                    .field("EMAIL", "New e-mail address", "");
        }

        @Override
        void run(final OperatorClient client, final SupportRequests requests) throws SQLException {
            final String address = requests.checkNew(email);
            submit(
                    client,
                    requests,
                    Kind.EMAIL,
                    address,
                    FundAmounts.NONE,
                    "Sends a link to " + address + ", which replaces the address of");
        }
    }

    @Command(
            name = "close",
            description = "Closes an account without money: ends its sessions and API keys, and erases its owner's"
                    + " address and log-in data. Trades stay under the number. It waits while the account is blocked.")
    static final class Close extends SubmitAction {
        @Mixin
        private DustOption dust;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.SUPPORT, Fate.APPLIED_AGAIN, Topic.CUSTOMERS, "Close an account")
                    .needsApproval("it cannot be undone")
                    .stops()
                    .field("--give-up-dust", "The customer gives up the dust");
        }

        @Override
        void run(final OperatorClient client, final SupportRequests requests) throws SQLException {
            final FirmFunds funds = funds(requests, account);
            if (!requests.hasOwner(account)) {
                throw new UserError(
                        "no registered customer owns account " + account + ": use 'exchange admin close-account'");
            }
            submit(client, requests, Kind.CLOSE, null, dust.agreed(funds), "Closes the account of");
            if (funds.blockedAccount() != 0) {
                out().println(Echo.warning("the request is " + heldUp(funds.blockedAccount())));
            }
        }
    }

    /** Base class of the actions that approve or reject a request. */
    abstract static class Decision extends PeopleAction {
        @Parameters(paramLabel = "REQUEST", description = "Number of the request: see 'people requests'")
        long request;
    }

    @Command(
            name = "approve",
            description = "Approves a request that another operator made with 'exchange admin people'.")
    static final class Approve extends Decision {

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.SUPPORT, Fate.APPLIED_AGAIN, Topic.NONE, "Approve a request")
                    .about("Approves what somebody else has asked for.");
        }

        @Override
        void run(final OperatorClient client, final SupportRequests requests) throws SQLException {
            final SupportRequests.Request approved = requests.list("").stream()
                    .filter(each -> each.id() == request)
                    .findFirst()
                    .orElseThrow(() -> new UserError("request " + request + " is not open"));
            beforeChange(
                    client,
                    "Approves " + approved.kind().text() + (approved.email() == null ? "" : " " + approved.email())
                            + " for account " + approved.account() + ", as " + approved.askedBy() + " has asked");
            requests.approve(request, by());
            out().println("Request " + request + " is approved: it takes effect after the waiting time");
            if (approved.blockedAccount() != 0) {
                out().println(Echo.warning("the request is " + heldUp(approved.blockedAccount())));
            }
        }
    }

    @Command(name = "reject", description = "Ends a request that has not taken effect.")
    static final class Reject extends Decision {

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.SUPPORT, Fate.LOST, Topic.NONE, "Reject a request");
        }

        @Override
        void run(final OperatorClient client, final SupportRequests requests) throws SQLException {
            beforeChange(client, "Ends request " + request);
            requests.reject(request, by());
            out().println("Request " + request + " is rejected");
        }
    }
}
