# Checks and tests the modules that Makefile.exchange has built. .ci/tier calls it, with the target's name in TIER.

# Variables of make's command line are settings of the exchange: none replaces one of these.
override BUILT := $(CURDIR)/target/repository
override comma := ,
override space := $() $()

# The modules find each other in BUILT, which also takes what only the checks and tests download. Everything else is where
# Maven keeps it.
override LOCAL := $(shell ./mvnw -B -ntp -q -N help:evaluate -Dexpression=settings.localRepository -DforceStdout)
ifneq ($(.SHELLSTATUS),0)
    $(error Maven does not say where its repository is: $(LOCAL))
endif
override MVN := ./mvnw -B -ntp -Dmaven.repo.local=$(BUILT) '-Dmaven.repo.local.tail=$(LOCAL)'
# Maven says nothing but what Surefire sums up, and what goes wrong. What runs at the same time has lanes of its own, and
# so ports: see the classes FreePorts.
override TEST := $(MVN) surefire:test --fail-at-end \
        -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \
        -Dorg.slf4j.simpleLogger.log.org.apache.maven.plugins.surefire.SurefireMojo=info \
        -Dorg.slf4j.simpleLogger.log.org.apache.maven.plugin.surefire.SurefireMojo=info \
        -Dorg.slf4j.simpleLogger.log.org.apache.maven.plugin.surefire.SurefirePlugin=info
override TEST += $(if $(filter test-slow,$(TIER)),-Dgroups=slow,-Dgroups='!slow')
override TEST += $(if $(TEST_ORDER),-Dtest.order=random -Dsurefire.runOrder.random.seed=$(TEST_ORDER))

# These modules have a lane each, except that the simulator joins tests/cluster. The rest share the lane 'others'.
override LONG := tests/api tests/system ledger-adapter tests/cluster tools/simulator
override MARKER := $(if $(filter test-slow,$(TIER)),@Slow,@Test)
override MODULES := $(sort $(shell grep -rl $(MARKER) */src/test/java */*/src/test/java | sed 's|/src/test/.*||'))
override OTHERS := $(subst $(space),$(comma),$(filter-out $(LONG),$(MODULES)))

override QUICK := -Dsurefire.failIfNoSpecifiedTests=false "-Dtest=$$(grep -v '^\#' .ci/quick-tests | paste -sd,)"

.PHONY: test test-slow quick quick-engine quick-others style lint shell model tests modules others $(LONG)
test: style lint shell tests
test-slow: model tests
quick: style quick-engine quick-others

# Two halves that take about the same time.
quick-engine:
	@$(TEST) $(QUICK) -pl tests/cluster,tools/simulator,tests/system -Dtest.lane=0

quick-others:
	@$(TEST) $(QUICK) -pl $(OTHERS) -Dtest.lane=1

# The tests have the right of way: style takes what they leave idle.
style:
	@nice -n 19 $(MVN) -q --fail-at-end spotless:check@format-check checkstyle:check@style-check >target/style.txt 2>&1 \
	    || { cat target/style.txt; exit 1; }

# Not at a low priority: SdksTest may have to wait for its build of the SDKs.
lint:
	@.ci/lint >target/lint.txt 2>&1 || { cat target/lint.txt; exit 1; }

shell:
	@$(MVN) -q -N shellcheck:check@shell-check

model:
	@if .ci/tools has spin cc; then \
	    nice -n 19 libraries/aeron-patch/src/test/spin/check >target/model.txt 2>&1 || { cat target/model.txt; exit 1; }; \
	fi

# Two lanes at a time fill two cores, together with the checks above.
tests:
	@MAKEFLAGS= $(MAKE) --no-print-directory -f .ci/tests.mk -j2 -k TIER=$(TIER) TEST_ORDER=$(TEST_ORDER) modules

# The longest lanes start first, so that all end at about the same time.
modules: others tests/api tests/system ledger-adapter tests/cluster

tests/api:
	@$(TEST) -pl $@ -Dtest.lane=0

others:
	@$(TEST) -pl $(OTHERS) -Dtest.lane=1

tests/system:
	@$(TEST) -pl $@ -Dtest.lane=2

ledger-adapter:
	@$(TEST) -pl $@ -Dtest.lane=3

tests/cluster:
	@$(TEST) -pl $@,tools/simulator -Dtest.lane=4
