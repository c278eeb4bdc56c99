# Tests the modules that Makefile.exchange has built. .ci/tier calls it, with the target's name in TIER.

# Variables of make's command line are settings of the exchange: none replaces one of these.
override comma := ,
override space := $() $()

override TAG := $(if $(filter test-slow,$(TIER)),slow,!slow)
override OPTIONS := $(if $(TEST_ORDER),-Dtest.order=random -Dsurefire.runOrder.random.seed=$(TEST_ORDER))
override OPTIONS += $(if $(filter quick,$(TIER)),\
        -Dsurefire.failIfNoSpecifiedTests=false "-Dtest=$$(grep -v '^\#' .ci/quick-tests | paste -sd,)")

# A lane tests its modules one after the other. Its number selects its range of ports: see the class FreePorts. The longest
# lanes come first, so that all end at about the same time.
override LANE_0 := tests/api
override LANE_1 := apps/% libraries/command-support
override LANE_2 := cluster-service
override LANE_3 := ledger-adapter edge-gateway md-publisher trader-client web/%
override LANE_4 := libraries/% tests/%
override LANE_5 := %
override LANES := 0 1 2 3 4 5

# The tests of these modules only compute. They have no servers that could time out, so they can use the CPU time that
# the target 'alone' leaves.
override LANE_computing := libraries/aeron-patch order-book sbe-schemas tools/simulator

# The engine's slow tests only compute too, so they are separated from the tests of the nodes. They keep the first
# compiler, because the second one would hide allocations from them.
override ENGINE := **/engine/**
ifeq ($(TIER),test-slow)
override OPTIONS_2 := '-Dsurefire.excludes=**/*$$*,$(ENGINE)' '-Dtest.compiler=$${test.both.compilers}'
endif

# Each module with tests in this tier belongs to the first lane that matches it.
override MARKER := $(if $(filter test-slow,$(TIER)),@Slow|@ArchTag,@Test)
override LEFT := $(sort $(shell grep -rlE '$(MARKER)' */src/test/java */*/src/test/java | sed 's|/src/test/.*||'))
$(foreach lane,computing $(LANES),\
    $(eval override MODULES_$(lane) := $(filter $(LANE_$(lane)),$(LEFT)))\
    $(eval override LEFT := $(filter-out $(LANE_$(lane)),$(LEFT))))

.PHONY: test test-slow quick prepare alone computing engine style lint model $(LANES)
test: prepare $(LANES) alone computing
test-slow: prepare $(LANES) alone $(if $(LINT_MEANWHILE),lint) computing engine model
quick: style computing $(LANES)

override lane = .ci/lane lane-$@ $(OPTIONS) -pl $(subst $(space),$(comma),$(MODULES_$@))

$(LANES):
	@$(if $(MODULES_$@),$(lane) $(OPTIONS_$@) -Dtest.lane=$@ '-Dgroups=$(TAG) & !alone')

computing:
	@$(if $(MODULES_$@),$(lane) '-Dgroups=$(TAG)')

engine: | 2
	@.ci/lane lane-$@ $(OPTIONS) -pl $(MODULES_2) '-Dsurefire.includes=$(ENGINE)/*Test' '-Dgroups=$(TAG)'

# Prepares the distribution for the tests' JDK. This keeps only one core busy, so it runs beside the first lanes. If it
# fails, the tests of 'alone' repeat it and report the cause.
prepare:
	@java=$$(readlink -f "$$(command -v java)"); \
	JAVA_HOME=$${JAVA_HOME:-$${java%/bin/java}} tools/cli/target/exchange/bin/exchange prepare >/dev/null 2>&1 || true

# Some tests of these lanes read the distribution, which must not change meanwhile.
4 5: | $(if $(filter quick,$(TIER)),,prepare)

# These tests would starve the lanes, so they run afterwards: see the annotation RunsAlone.
alone: | $(LANES)
	@.ci/lane alone $(OPTIONS) -pl tests/system '-Dgroups=$(TAG) & alone'

style:
	@.ci/lint java

# Uses the CPU time that the target 'alone' leaves.
lint: | $(LANES)
	@.ci/lint >target/lint.txt 2>&1 || { cat target/lint.txt; exit 1; }

model:
	@if .ci/tools has spin cc; then \
	    nice -n 19 libraries/aeron-patch/src/test/spin/check >target/model.txt 2>&1 || { cat target/model.txt; exit 1; }; \
	fi
