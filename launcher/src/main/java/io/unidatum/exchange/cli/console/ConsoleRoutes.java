package io.unidatum.exchange.cli.console;

import io.unidatum.exchange.accounts.Refusal;
import io.unidatum.exchange.cli.admin.AdminConsole;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.client.view.ExchangeView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** What the page can ask, by method and path. Thread safe. */
final class ConsoleRoutes {
    private final AdminConsole console;
    private final PeopleService people;
    private final ApprovalService approvals;
    private final AuditLog audit;
    private final Overview overview;
    private final Map<String, String> sought = new ConcurrentHashMap<>();

    ConsoleRoutes(
            final AdminConsole console,
            final PeopleService people,
            final ApprovalService approvals,
            final AuditLog audit,
            final Overview overview) {
        this.console = console;
        this.people = people;
        this.approvals = approvals;
        this.audit = audit;
        this.overview = overview;
    }

    /** This process's health, in the form that all processes use. */
    Map<String, Object> health() {
        final boolean isConnected = console.status().connected();
        return Map.of(
                "component", "desk",
                "status", isConnected ? "UP" : "DEGRADED",
                "cluster", isConnected ? "connected" : console.status().problem());
    }

    /** Those that ask for nobody. */
    Map<String, Function<Call, Object>> open() {
        return Map.of(
                "POST /api/invitation", people::look,
                "POST /api/invitation/accept", people::accept,
                "POST /api/session", people::logIn);
    }

    /** Those of whoever is logged in. */
    Map<String, Function<Call, Object>> inside() {
        final Map<String, Function<Call, Object>> routes = new LinkedHashMap<>();
        routes.put("GET /api/session", people::who);
        routes.put("POST /api/session/end", people::end);
        routes.put("GET /api/people", people::list);
        routes.put("POST /api/people/dismiss", people::dismiss);
        routes.put("GET /api/overview", call -> overview.report());
        routes.put("GET /api/markets", call -> console.read(AdminViews::markets));
        routes.put("GET /api/accounts", call -> console.read(view -> AdminViews.accounts(view, call.query())));
        routes.put("GET /api/customers", this::customers);
        routes.put("GET /api/withdrawals", call -> withdrawals());
        routes.put(
                "GET /api/audit",
                call -> seesCustomers(call.person())
                        ? audit.newest()
                        : audit.newest().stream()
                                .map(AuditLog.Entry::withoutCustomers)
                                .toList());
        routes.put("GET /api/actions", call -> approvals.offered(call.person()));
        routes.put("POST /api/actions/show", call -> approvals.show(call.person(), call.wish()));
        routes.put("POST /api/actions/perform", call -> approvals.perform(call.person(), call.wish()));
        routes.put("POST /api/actions/approve", call -> approvals.approve(call.person(), call.number("id")));
        routes.put("POST /api/actions/refuse", call -> {
            approvals.refuse(call.person(), call.number("id"));
            return Map.of();
        });
        return routes;
    }

    private static boolean seesCustomers(final Person person) {
        return person.may(Role.SUPPORT) || person.may(Role.TREASURY);
    }

    private Map<String, Object> customers(final Call call) {
        final Person person = call.person();
        if (!seesCustomers(person)) {
            throw new Refusal(403, "ROLE_NEEDED", "this needs the role support or treasury");
        }
        final String who = call.query();
        // The page asks again and again.
        if (!who.isEmpty() && !who.equals(sought.get(person.name()))) {
            audit.note(person.name(), AuditLog.SEARCH + who);
            sought.put(person.name(), who);
        }
        return Map.of(
                "customers", AdminViews.customers(who.isEmpty() ? List.of() : console.customers(who)),
                "requests", AdminViews.requests(console.requests()),
                "checks", console.checks());
    }

    private Map<String, Object> withdrawals() {
        final Function<ExchangeView, List<Map<String, Object>>> open = AdminViews::withdrawals;
        final List<WaitingRequests.Request> waiting = approvals.waiting();
        return Map.of("withdrawals", console.read(open), "waiting", waiting);
    }

    /** What to answer when a call has failed; null if the fault is ours. */
    static Refusal explain(final Throwable failure) {
        if (failure instanceof Refusal refusal) {
            return refusal;
        }
        return failure instanceof UserError ? new Refusal(400, "REFUSED", failure.getMessage()) : null;
    }
}
