# What people and CI type. Each target does its own set-up; `make` alone prints this list.
SHELL := /bin/bash
# A Mac runs every target in a Linux VM. The `else` reaches to the last line of this file.
host_system := $(shell uname -s)
ifeq ($(host_system),Darwin)
include Sources/Mac/mac.mk
else

.DEFAULT_GOAL := help
.PHONY: help setup build up down test first-drill drill soak gameday report-check lint fmt bench doctor clean
.PHONY: install dist programs tutorial debian13 stock-debian test-all recordings

# From 6.4 on, Swift defaults to another build system, which puts programs and tests elsewhere. Scripts name this one too.
native := --build-system native
drillctl = "$$(swift build $(native) --show-bin-path)/drillctl"

# A git hook sets these to its own repository, but the tests create and change others.
unexport GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE
# With this one, `cd` prints where it went, which a script would take for a part of the path.
unexport CDPATH

# PROFILE and PROVIDER count only on make's command line, since other tools set variables of these names.
ifeq ($(origin PROFILE),command line)
export DRILL_PROFILE := $(PROFILE)
endif
ifeq ($(origin PROVIDER),command line)
export DRILL_PROVIDER := $(PROVIDER)
endif

# Set-up installs what the chosen profile needs, unless a target asks for something else.
test report-check: for := --quick-tests
# The tests are written for profile cluster, whatever `drillctl use` has chosen.
test test-all report-check: export DRILL_PROFILE := $(or $(DRILL_PROFILE),cluster)
# Some cases of a game day need VMs.
gameday: for := --provider=qemu
recordings: for := --tests
test-all: for := --tests --dist --browser

# The tests that need no lab are a third of the build. These targets leave them out, until another one has built them.
ifeq ($(filter-out drill up bench soak gameday,$(MAKECMDGOALS))$(wildcard .build/debug/Modules/GateTests.swiftmodule),)
export DRILLS_ONLY := 1
else
export DRILLS_ONLY ?= 0
endif

# A switch is 1 or 0 (or not set); Scripts/drill.sh checks its own.
$(foreach switch,NEW BAD_NIGHT,$(if $(filter-out 0 1,$($(switch))),$(error $(switch)='$($(switch))' is neither 1 nor 0)))

help: ## print this list
	@awk -F ':.*## ' '/^[a-z0-9-]+:.*## / { printf "  make %-12s %s\n", $$1, $$2 }' $(firstword $(MAKEFILE_LIST))
	@printf '\n  make drill PROFILE=NAME        use this profile instead of cluster or the one set by `drillctl use`\n'
	@printf '  make drill PROVIDER=qemu       on VMs instead of containers\n'
	@printf '  make drill FILTER=VaultSeal    only the drills that match this regular expression\n'
	@printf '  make drill STALE=1             only those whose section has not passed since its last edit\n'
	@printf '  make drill BAD_NIGHT=1         also found late, started over and struck twice\n'
	@printf '  make drill TRACE=../trace.txt  record all sockets, and check that none outside a sandbox uses IP\n'
	@printf '  make bench AGAINST=2.0.0       compare with that release; FILTER chooses first, card, case, gameday, charts, commits, play or cell\n'
	@printf '  make drill KEEP=1              keep the lab at the step that failed\n'
	@printf '  make drill CLUSTER_RECOVERY=path/to/your/CLUSTER_RECOVERY.md\n'

setup: ## list what this host lacks, then install it
	@Scripts/setup.sh $(for)

# A first build for these targets also builds the lab.
up: last_stage := start it
drill bench soak: last_stage := run the drills
build: setup ## build everything, tests and drills included
	@Scripts/build.sh $(if $(last_stage),--chosen-profile '$(last_stage)' $(only_drills))

up: build ## start the lab and leave it running, for experiments
	@$(drillctl) up

# This does not build first: a build would wait for running drills, and these may be waiting for this lab to end.
down: ## stop and delete that lab
	@drillctl=$(drillctl); [ -x "$$drillctl" ] || \
	  { echo 'down: error: drillctl is not built: make build' >&2; exit 2; }; "$$drillctl" down

test: build ## set up, build, and run the quick tests, which need no machine and no server
	@Scripts/pytest
	@PATH=$$(Scripts/dev/quick-path.py) Scripts/test.sh

# Each part runs, also after one that has failed.
test-all: build ## run all tests that need no VM; `Scripts/pytest --last-failed` then repeats what has failed
	@status=0; \
	  { SLOW=1 Scripts/test.sh && Scripts/dev/wall-proof.py .build/events.jsonl; } || status=1; \
	  Scripts/pytest --numprocesses=auto -m 'not alone' --verbose --durations=20 || status=1; \
	  Scripts/pytest -m alone || status=1; \
	  exit $$status

recordings: build ## run the rows of Tests/Cases, and save their records again; FILTER chooses by name
	@Scripts/pytest Tests/Labs/record.py --record $(if $(FILTER),-k '$(FILTER)')

# A kept lab and a trace need drillctl.
first-drill: ## set up, build, and run one case of the drill VaultSeal
	@$(MAKE) --no-print-directory drill FILTER=VaultSeal CASES='sealed by an operator' \
	  $(if $(KEEP)$(TRACE),,only_drills=--only-drills)
	@echo '`make drill FILTER=VaultSeal` runs all cases of this drill, and `make drill` runs all drills.'

drill: build ## set up, build, run the drills, and print their verdicts
	@Scripts/drill.sh

soak: build ## run the drills RUNS times (20), and require every case to pass; or KILLS=20 to kill them at random moments
ifeq ($(LEASES),1)
	@Scripts/setup.sh --tests && Scripts/pytest Tests/Labs/soak_leases.py
else
	@FILTER='$(FILTER)' Scripts/dev/soak.sh $(if $(KILLS),kills $(KILLS),runs $(or $(RUNS),20))
endif

gameday: build ## run every drill of every profile (or of PROFILE), print a summary, and write one report; resumes if it was stopped
	@$(drillctl) gameday $(if $(filter 1,$(NEW)),--new) $(if $(filter 1,$(BAD_NIGHT)),--bad-night) \
	  $(if $(filter command line,$(origin PROFILE)),--profile $(PROFILE)) \
	  $(if $(filter command line,$(origin PROVIDER)),$(addprefix --provider ,$(PROVIDER)))

report-check: build ## install Chromium if it is missing, and look at a report in it
	@Scripts/setup.sh --browser
	@SLOW=1 swift test $(native) --skip-build --disable-xctest --filter '^ReportTests\.BrowserTests'

lint: ## run the linters
	@Scripts/dev/lint.sh

fmt: ## format the Swift code
	@swift format --in-place --parallel --recursive Sources Tests Drills Package.swift

bench: build ## measure restores, cases and changes; DRILLS='A B' chooses the drills, AGAINST=PROFILE compares, CHANGES=1 only changes
ifneq ($(filter $(AGAINST),$(file <Scripts/releases.txt)),)
	@"$$(bash Scripts/dev/python-venv.sh tests Tests/Support/requirements.txt)/bin/python" Scripts/dev/bench-release.py $(AGAINST) $(or $(RUNS),2) '$(FILTER)'
else
	@$(drillctl) bench $(addprefix --drill ,$(DRILLS)) $(addprefix --against ,$(AGAINST)) \
	  $(if $(filter 1,$(CHANGES)),--changes)
endif

doctor: ## check this host, and print the command that fixes what is missing
	@Scripts/setup.sh --check $(for)
	@swift run $(native) drillctl doctor

# DEBUG=1 installs the debug build, which is there already after `make build`. Installed programs are stripped, so a release
# build saves the time for debug information.
PREFIX ?= /usr/local
configuration = --configuration $(if $(filter 1,$(DEBUG)),debug,release -debug-info-format none)
programs = "$$(swift build $(native) $(configuration) --show-bin-path)"
install: for := --no-lab
dist: for := --no-lab --dist
version = $$($(programs)/drillctl --version)
package = "dist/recovery-drills_$(version)_$$(dpkg --print-architecture).deb"
tarball = "dist/recovery-drills-$(version)-linux-$$(dpkg --print-architecture).tar.gz"

programs: setup
	@DRILLS_ONLY=1 swift build $(native) $(configuration)

install: programs ## install drillctl below PREFIX (/usr/local); it then needs neither Swift nor this folder
	@prefix='$(patsubst ~/%,$(HOME)/%,$(PREFIX))'; as=(); \
	  { mkdir -p "$$DESTDIR$$prefix" && [ -w "$$DESTDIR$$prefix" ]; } 2>/dev/null || as=(sudo --preserve-env=DESTDIR); \
	  "$${as[@]}" Scripts/install.sh $(programs) "$$prefix"

dist: programs ## make a tarball and a Debian package in dist/
	@Scripts/dist.sh $(programs)

tutorial: dist ## unpack that package into an empty folder, and follow Examples/TUTORIAL.md with it
	@root=$$(mktemp -d) && trap 'rm -rf "$$root"' EXIT && \
	  dpkg-deb --extract $(package) "$$root" && Scripts/dev/test-tutorial.py "$$root/usr"

debian13: dist ## install that package in a new Debian 13 root, and follow the tutorial with Debian 13 machines
	@Scripts/dev/test-debian13.sh $(package) $(tarball)

stock-debian: dist ## install that package in an emulated Debian 12, and drill cluster there; resumes if it was stopped
	@Scripts/setup.sh --provider=qemu
	@Scripts/dev/test-stock-debian.sh $(package)

clean: ## remove what was built; evidence and the lab's cache stay (docs/reference/install.md)
	@swift package clean

endif # not Darwin
