# Checks and tests the modules that 'make -f Makefile.exchange test' or 'quick' has built, two at a time: most tests wait
# for other processes now and then, so those of one module leave two cores idle for a quarter of the time.

# Variables of make's command line are settings of the exchange: none replaces one of these.
override comma := ,
# What is not named here is tested as 'others'.
override LONG := edge-gateway system-tests ledger-adapter cluster-service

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

override QUICK := -Dtest.forks=1 -Dsurefire.failIfNoSpecifiedTests=false "-Dtest=$$(grep -v '^\#' .ci/quick-tests | paste -sd,)"

.PHONY: test quick quick-engine quick-others style lint shell model tests modules others $(LONG)
test: style lint shell model tests
quick: style quick-engine quick-others

# Two halves that take about the same time.
quick-engine:
	@$(TEST) $(QUICK) -pl cluster-service,system-tests -Dtest.lane=0

quick-others:
	@$(TEST) $(QUICK) -pl '!.,!cluster-service,!system-tests' -Dtest.lane=1

# The tests have the right of way: style takes what they leave idle.
style:
	@nice -n 19 $(MVN) -q --fail-at-end spotless:check@format-check checkstyle:check@style-check >target/style.txt 2>&1 \
	    || { cat target/style.txt; exit 1; }

lint:
	@nice -n 19 .ci/lint >target/lint.txt 2>&1 || { cat target/lint.txt; exit 1; }

shell:
	@$(MVN) -q -N shellcheck:check@shell-check

model:
	@if command -v spin >/dev/null && command -v cc >/dev/null; then \
	    nice -n 19 aeron-patch/src/test/spin/check >target/model.txt 2>&1 || { cat target/model.txt; exit 1; }; \
	else \
	    echo 'The model of consensus was not checked: that needs spin and a C compiler'; \
	fi

# Two at a time, however many jobs 'test' runs.
tests:
	@MAKEFLAGS= $(MAKE) --no-print-directory -f .ci/tests.mk -j2 -k BUILT=$(BUILT) modules

# In this order, so that the last two end at about the same time.
modules: edge-gateway others system-tests ledger-adapter cluster-service

edge-gateway:
	@$(TEST) -pl $@ -Dtest.lane=0

others:
	@$(TEST) -pl '!.$(LONG:%=$(comma)!%)' -Dtest.lane=1 -Dtest.forks=1

system-tests:
	@$(TEST) -pl $@ -Dtest.lane=2

ledger-adapter:
	@$(TEST) -pl $@ -Dtest.lane=3 -Dtest.forks=1

cluster-service:
	@$(TEST) -pl $@ -Dtest.lane=4
