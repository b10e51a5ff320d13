# `make help` lists the targets.

CARGO  ?= cargo
PREFIX ?= $(HOME)/.local

# A folder for each plugin. kubectl finds kubectl-cni_purge, but not kubectl-cni-purge.
PLUGINS  := $(notdir $(wildcard plugins/*))
PACKAGES := $(addprefix -p kubectl-,$(PLUGINS))
PROGRAMS := $(addprefix kubectl-,$(subst -,_,$(PLUGINS)))

# With the real commit in `--version`, each commit would compile all plugins again. `make dist` checks the real one.
demo demo-cni demo-finalize demo-etcd demo-nodes test test-random test-ignored drill test-kernels timed unit lint platforms fuzz examples finalizers: export UPKEEP_COMMIT ?= 000000000000
export PROPTEST_RNG_SEED ?= 1
export CARGO

# The demo and the main tests take Kubernetes from a package. Each other release has its own folder of links.
test-all test-ignored drill bench timed examples: export KUBE := newest
export TESTBED_BIN ?= $(CURDIR)/target/testbed/bin$(if $(KUBE),-$(KUBE))

# Gets the servers of one part of the test bed while a second command runs, and waits for both. Unlike a job in the
# background, both sides of a pipe end with Ctrl-C. The progress bar of Cargo would mix with the other lines.
beside = CARGO_TERM_PROGRESS_WHEN=never bash -o pipefail -c 'tests/testbed/build.sh $(1) 2>&1 | cat >&2 | $(2)'
program = $(CARGO) build --locked --workspace --bin

.DEFAULT_GOAL := help
.PHONY: help cargo demo demo-cni demo-finalize demo-etcd demo-nodes timed test test-all test-random test-ignored drill test-kernels unit build lint platforms bench fuzz gate testbed krew-install install uninstall dist reproduce krew bump examples finalizers clean

help: ## List the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-12s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

demo: cargo ## Show the plugins on a temporary control plane
	@echo "Building two plugins and a control plane. On two cores, the first build"
	@echo "takes about 9 minutes with micromamba or conda, and longer without."
	@$(call beside,demo,$(program) kubectl-upkeep --bin kubectl-evacuate --bin demo)
	@"$${CARGO_TARGET_DIR:-target}/debug/demo"

# Only its last part, which changes this machine. Without a question: make demo-cni CONSENT=yes
demo demo-cni: export UPKEEP_DEMO_CONSENT := $(CONSENT)
demo-cni: cargo
	@$(call beside,demo,$(program) demo)
	@"$${CARGO_TARGET_DIR:-target}/debug/demo" cni

# The demo builds these when it gets there.
demo-finalize:
	@$(program) kubectl-finalize

demo-etcd:
	@$(call beside,demo-etcd,$(program) kubectl-etcd_status)

demo-nodes:
	@$(call beside,demo-nodes,$(program) kubectl-cni_purge)

# Those of evacuate and finalize on another release of Kubernetes: make test KUBE=1.20
# Chosen tests, also long ones, with arguments of cargo: make test TEST="--test finalize s01"
test: cargo ## Run the main tests, most of them against real servers
	@tests/run.sh $(TEST)

# Each part also runs after a failure, so that one run shows all.
test-all: ## Run all tests: also the long ones, 100,000 random cases and Velero (as root)
	@code=0; for part in "test TEST=--" test-random test-ignored; do $(MAKE) --no-print-directory $$part || code=$$?; done; exit $$code

test-random: cargo
	@UPKEEP_ORDERS=100000 $(CARGO) test --locked --profile random --lib -p upkeep-drain -p upkeep-etcd -- engine:: plan::

# One at a time, because a cluster needs the whole machine.
test-ignored: cargo
	@tests/testbed/build.sh new velero
	@RUST_TEST_THREADS=1 tests/run.sh --tests -- --ignored $(TEST)

# Chosen ones, without those that have passed: make drill CLUSTER=old DRILL="reboot reset" CONTINUE=1
drill: cargo ## Play the incidents on clusters of kubeadm and k3s (as root)
	@$(program) drill $(addprefix --bin ,$(PROGRAMS))
	@"$${CARGO_TARGET_DIR:-target}/debug/drill" "$(CLUSTER)" "$(DRILL)" "$(CONTINUE)"

# Chosen kernels and tests: make test-kernels KERNEL=qemu TEST="wireguard netem"
test-kernels: testbed ## Run a few tests in two other kernels, with features that this one may lack
	@path() { $(CARGO) test --locked --workspace --config 'target."cfg(unix)".runner = "echo"' "$$@"; } && \
	program=$$(path --lib | grep /upkeep_cni-) && bed=$$(path --test bed) && \
	KERNEL="$(KERNEL)" CNI_PURGE="$$program" BED_TESTS="$$bed" $(CARGO) test --locked --workspace --test shared --config 'target."cfg(unix)".runner = "tests/testbed/kernels/run.sh"' -- $(TEST)

unit: ## Run the tests that need no server
	@$(CARGO) test --locked --workspace --lib --bins --quiet

build: ## Build the plugins in target/release
	@echo "Building the five plugins. On two cores, the first build takes about 13 minutes."
	$(CARGO) build --locked --release $(PACKAGES)

lint: ## Check the format, lints and code documentation
	$(CARGO) fmt --all -- --check
	tests/shellcheck.sh
	$(CARGO) clippy --locked --workspace --all-targets -- -D warnings
	RUSTDOCFLAGS="-D warnings -A rustdoc::private-intra-doc-links" $(CARGO) doc --locked --workspace --no-deps --document-private-items

# Nothing is linked, so the C code of ring needs no compiler.
TARGETS ?= aarch64-apple-darwin x86_64-apple-darwin x86_64-pc-windows-gnu
platforms: cargo ## Type-check the plugins and their unit tests for macOS and Windows
	rustup target add $(TARGETS)
	for profile in dev test; do \
		TARGET_CC=true TARGET_AR=true $(CARGO) check --locked --profile $$profile --lib --bins \
			$(PACKAGES) -p upkeep -p upkeep-cni -p upkeep-drain -p upkeep-etcd -p upkeep-network -p upkeep-node $(addprefix --target ,$(TARGETS)) || exit; \
	done

# Chosen scenarios, and another version beside the current one: make bench BENCH="110 nodes" BEFORE=FOLDER TIMES=20
bench: testbed build ## Compare the speed with kubectl drain, kubectl get and etcdctl
	UPKEEP_BEFORE="$(BEFORE)" UPKEEP_TIMES="$(TIMES)" $(CARGO) run --locked --release -p testsupport --bin bench -- $(BENCH)
	@[ -n "$(BENCH)" ] || $(MAKE) --no-print-directory timed

# The last part of `make bench`: limits of speed in tests, which hold only on an idle machine.
timed: testbed
	@UPKEEP_TIMED=1 $(CARGO) test --locked --quiet --workspace --test '*' -- --test-threads=1 --nocapture --format=pretty $$(cat tests/timed.txt)

# Chosen parsers, for another time: make fuzz FUZZ="ip plans" FUZZ_SECONDS=60
FUZZ_SECONDS ?= 600
fuzz: cargo ## Fuzz the parsers with cargo-fuzz, ten minutes each
	@tests/fuzz/run.sh "$(FUZZ_SECONDS)" $(FUZZ)

# To repeat a run, use its seed: make gate GATE="--seed 7 etcd-3.5.21"
gate: ## Compare etcd-status what-if with the answers of six etcd releases (10 minutes)
	@tests/testbed/build.sh gate
	@$(CARGO) run --locked --quiet -p testsupport --bin gate -- $(GATE)

testbed: cargo ## Build the servers for the tests, once
	@tests/testbed/build.sh

cargo:
	@command -v $(CARGO) >/dev/null || { echo "error: cargo was not found; install Rust: https://rustup.rs" >&2; exit 1; }

krew-install: cargo ## Build the plugins for this machine, and install them with Krew
	@kubectl krew version >/dev/null 2>&1 || { echo "error: 'kubectl krew' does not run" >&2; \
	echo "  hint: install Krew (https://krew.sigs.k8s.io), or run 'make install'" >&2; exit 1; }
	@$(MAKE) --no-print-directory build
	@$(CARGO) run --locked --quiet -p release -- install "$${CARGO_TARGET_DIR:-target}/release"

install: build ## Install programs, completion and manual pages in PREFIX (~/.local)
	@PREFIX="$(DESTDIR)$(PREFIX)" release/install.sh $(PROGRAMS)

uninstall: ## Remove the files of make install
	@PREFIX="$(DESTDIR)$(PREFIX)" release/install.sh --remove $(PROGRAMS)

dist: ## Build the archives of a release, for all platforms with an installed compiler
	@$(CARGO) run --locked --quiet -p release -- dist

reproduce: dist ## Build the archives again in another folder, and compare the checksums
	@folder=$$(mktemp -d) && trap 'rm -rf "$$folder"' EXIT && git clone --quiet . "$$folder/elsewhere" && \
	mkdir "$$folder/elsewhere/target" && ln -s "$$PWD/target/tools" "$$folder/elsewhere/target/tools" && \
	env -u CARGO_TARGET_DIR $(MAKE) --no-print-directory -C "$$folder/elsewhere" dist && \
	diff dist/SHA256SUMS "$$folder/elsewhere/dist/SHA256SUMS" && echo "the checksums are identical"

krew: testbed dist ## Write krew-manifests/ for the archives, and test them with the real krew
	@$(CARGO) run --locked --quiet -p release -- manifests
	@UPKEEP_DIST=dist $(CARGO) test --locked -p release --test krew

bump: ## Set and commit a new version: make bump VERSION=1.2.3
	@changes=$$(git status --porcelain) && test -z "$$changes" || { echo "error: there are uncommitted changes: commit or stash them first" >&2; exit 1; }
	@$(CARGO) run --locked --quiet -p release -- bump "$(VERSION)"
	@git commit --quiet --all --message="Version $(VERSION)" && git log -1 --stat

examples: testbed ## Record the examples in the docs again
	@$(CARGO) build --locked --workspace --bins
	@UPKEEP_RECORD=1 $(CARGO) test --locked --workspace --test docs examples

finalizers: ## Write docs/finalizers.md from the data in plugins/finalize/knowledge
	@UPKEEP_RECORD=1 $(CARGO) test --locked --quiet -p kubectl-finalize --lib docs_finalizers_md

clean: ## Delete all build results, including the servers
	$(CARGO) clean
