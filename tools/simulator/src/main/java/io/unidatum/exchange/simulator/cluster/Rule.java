package io.unidatum.exchange.simulator.cluster;

import io.unidatum.exchange.simulator.world.World;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The safety rules that a run can remove, to prove that the tests detect the resulting violation. The product itself
 * has no such switch.
 */
enum Rule {
    MAY_FOLLOW("io.aeron.cluster.RaftRules", "mayFollow", true),
    IS_LOG_OF_TERM("io.aeron.cluster.RaftRules", "isLogOfTerm", true),
    MUST_RECORD_TERM("io.aeron.cluster.RaftRules", "mustRecordTerm", false),
    IS_REPORT_OF_TERM("io.aeron.cluster.RaftRules", "isReportOfTerm", true),
    MAY_TRUNCATE("io.aeron.cluster.RaftRules", "mayTruncate", true),
    IS_COMMIT_OF_TERM("io.aeron.cluster.RaftRules", "isCommitOfTerm", true),
    CHECK_RECORDING_LOG("io.unidatum.exchange.node.membership.RecordingLogCheck", "isIntact", true),
    CHECK_NODE_STATE("io.unidatum.exchange.node.membership.NodeStateCheck", "isIntact", true),
    CHECK_CATALOG("io.unidatum.exchange.node.archive.CatalogFile", "isIntact", true),
    CHECK_LOG_END("io.unidatum.exchange.node.archive.PositionFile", "minLogEnd", 0L),
    KEEP_EXECUTED("io.unidatum.exchange.node.archive.PositionFile", "mayTruncate", true),
    MAY_LEAD("io.unidatum.exchange.node.clock.ClockWatch", "mayLead", true),
    CONTINUE_TIME("io.unidatum.exchange.node.clock.ClusterTime", "followerTimeNs", 0L);

    private final String owner;
    private final String method;
    private final Object constant;

    Rule(final String owner, final String method, final Object constant) {
        this.owner = owner;
        this.method = method;
        this.constant = constant;
    }

    /** Maps each rule's method to the result that switches the rule off. */
    static Map<String, Object> constantsByMethod() {
        return Stream.of(values()).collect(Collectors.toMap(Rule::qualifiedMethod, rule -> rule.constant));
    }

    /** Parses names that are separated by commas. */
    static List<Rule> parse(final String names) {
        return Stream.of(names.split(","))
                .filter(name -> !name.isEmpty())
                .map(name -> Names.parse("WITHOUT", values(), name))
                .toList();
    }

    void removeFrom(final World world) throws ReflectiveOperationException {
        final Class<?> type = Rule.class.getClassLoader().loadClass(owner);
        if (Stream.of(type.getDeclaredMethods())
                .noneMatch(each -> each.getName().equals(method))) {
            throw new NoSuchMethodException(qualifiedMethod());
        }
        world.removedMethods.add(qualifiedMethod());
    }

    private String qualifiedMethod() {
        return owner + '.' + method;
    }
}
