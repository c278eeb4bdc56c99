package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.cli.bank.ImportPlan;
import io.unidatum.exchange.cli.bank.ImportPreview;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.AdminRunner;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Maps the methods and paths of the operators' API to their handlers. Thread safe. */
final class PageRoutes {
    private final AdminRunner runner;
    private final PeopleService people;
    private final ApprovalService approvals;
    private final AuditLog audit;
    private final AuditService auditPages;
    private final Overview overview;
    private final NamedQueries queries;
    private final CustomerService customers;
    private final RevenueService revenue;

    /** The preview of an import. {@code owners} has the names and e-mail addresses of the accounts in its rows. */
    record ShownImport(String command, String effect, String second, ImportPreview.Review review, Object owners) {}

    PageRoutes(
            final AdminRunner runner,
            final PeopleService people,
            final ApprovalService approvals,
            final AuditLog audit,
            final Overview overview) {
        this.runner = runner;
        this.people = people;
        this.approvals = approvals;
        this.audit = audit;
        this.overview = overview;
        auditPages = new AuditService(audit);
        queries = new NamedQueries(runner.database());
        revenue = new RevenueService(runner.database());
        customers = new CustomerService(runner, queries, audit);
    }

    /** This process's health, in the form that all processes use. */
    PageHealth health() {
        final boolean isConnected = runner.status().connected();
        return new PageHealth(
                "desk",
                HealthStatus.upOrDegraded(isConnected),
                isConnected ? "connected" : runner.status().problem());
    }

    /** Returns the routes that need no authentication. */
    Map<String, Function<Call, Object>> publicRoutes() {
        return Map.of(
                "POST /api/invitation", people::previewInvitation,
                "POST /api/invitation/accept", people::accept,
                "POST /api/session", people::logIn);
    }

    /** Returns the routes that require a logged-in operator. */
    Map<String, Function<Call, Object>> authenticatedRoutes() {
        final Map<String, Function<Call, Object>> routes = new LinkedHashMap<>();
        routes.put("GET /api/session", people::currentUser);
        routes.put("POST /api/session/end", people::end);
        routes.put("GET /api/people", people::list);
        routes.put("GET /api/overview", call -> overview.report());
        routes.put("GET /api/markets", call -> AdminViews.markets(runner.state()));
        routes.put("GET /api/last-day", call -> queries.query(call.person(), List.of("last-day"), Map.of()));
        routes.put("GET /api/revenue", revenue::report);
        routes.put("GET /api/revenue/file", call -> {
            audit.noteAccess(call.person().name(), "downloaded a revenue report");
            return revenue.file(call);
        });
        routes.put("GET /api/revenue/overview", call -> revenue.overview());
        routes.put("GET /api/revenue/uncollected", call -> RevenueService.uncollected(runner.state()));
        routes.put("GET /api/status", call -> queries.status());
        routes.put("GET /api/search", customers::search);
        routes.put("GET /api/account", customers::account);
        routes.put("GET /api/account/lists", customers::lists);
        routes.put("POST /api/account/note", customers::addNote);
        routes.put("POST /api/account/name", customers::setName);
        routes.put("GET /api/checks", customers::checks);
        routes.put("GET /api/withdrawals", call -> {
            approvals.announceWaiting();
            return AdminViews.withdrawals(runner, call.person().seesCustomers());
        });
        routes.put(
                "GET /api/deposit-instructions",
                call -> queries.query(call.person(), List.of("deposit-instructions"), Map.of()));
        routes.put("GET /api/approvals", this::approvals);
        routes.put("GET /api/audit", auditPages::page);
        routes.put("GET /api/audit/file", auditPages::file);
        routes.put("GET /api/actions", call -> approvals.offered(call.person()));
        routes.put("POST /api/actions/show", call -> shown(call, approvals.show(call.person(), call.actionRequest())));
        routes.put(
                "POST /api/actions/show-waiting",
                call -> shown(call, approvals.showWaiting(call.person(), call.number("id"))));
        routes.put("GET /api/actions/progress", call -> runner.importProgress());
        routes.put("POST /api/actions/perform", call -> approvals.perform(call.person(), call.actionRequest()));
        routes.put("POST /api/actions/approve", call -> approvals.approve(call.person(), call.number("id")));
        routes.put("POST /api/actions/refuse", call -> {
            approvals.refuse(call.person(), call.number("id"));
            return Map.of();
        });
        return routes;
    }

    private Object shown(final Call call, final ApprovalService.Review review) {
        if (review.table() == null) {
            return review.preview();
        }
        final Stream<String> accounts = review.table().rows().stream().map(ImportPlan.Row::account);
        return new ShownImport(
                review.preview().command(),
                review.preview().effect(),
                review.preview().second(),
                review.table(),
                customers.payees(call.person(), accounts));
    }

    private List<Map<String, Object>> approvals(final Call call) {
        final UnaryOperator<String> shown = call.person().seesCustomers() ? text -> text : AuditLog.Entry::hide;
        return approvals.waiting().stream()
                .map(request -> Map.<String, Object>of(
                        "id", request.id(),
                        "person", request.person(),
                        "time", request.time(),
                        "role", request.role(),
                        "ended", request.ended(),
                        "command", shown.apply(request.shown().command()),
                        "effect", shown.apply(request.shown().effect()),
                        "reason", shown.apply(request.wish().reason()),
                        "second", request.shown().second()))
                .toList();
    }

    /** Maps a failure to an error response. Returns null for an internal error. */
    static RequestRefusal explain(final Throwable failure) {
        if (failure instanceof RequestRefusal refusal) {
            return refusal;
        }
        return failure instanceof UserError ? new RequestRefusal(400, "REFUSED", failure.getMessage()) : null;
    }
}
