# `make help` lists the targets.

CARGO  ?= cargo
PREFIX ?= $(HOME)/.local

# A folder for each plugin. kubectl finds kubectl-cni_purge, but not kubectl-cni-purge.
PLUGINS  := $(notdir $(wildcard plugins/*))
PACKAGES := $(addprefix -p kubectl-,$(PLUGINS))
PROGRAMS := $(addprefix kubectl-,$(subst -,_,$(PLUGINS)))

# Tests mostly wait for controllers, so at least four run at the same time, even on two cores.
export RUST_TEST_THREADS ?= $(shell n=$$(nproc 2>/dev/null || echo 4); [ "$$n" -gt 4 ] && echo "$$n" || echo 4)

.DEFAULT_GOAL := help
.PHONY: help demo test test-kubeadm test-kernels unit build lint bench gate testbed install uninstall dist reproduce krew bump examples finalizers clean

help: ## List the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-12s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

demo: testbed ## Show the plugins on a temporary control plane
	@$(CARGO) build --locked --workspace --bins
	@"$${CARGO_TARGET_DIR:-target}/debug/demo"

# Chosen tests, with arguments of cargo: make test TEST="--test finalize s01"
test: testbed ## Run the tests, most of them against real servers
	@tests/run.sh $(CARGO) test --locked --workspace --no-fail-fast --config 'target."cfg(unix)".runner = "tests/threads.sh"' $(TEST)

# One at a time, because a cluster needs the whole machine.
test-kubeadm: ## Run the three tests on clusters created by kubeadm (8 minutes, as root)
	@$(MAKE) --no-print-directory test TEST="--test etcd-status --test bed -- --ignored --test-threads=1 $(TEST)"

# Chosen kernels and tests: make test-kernels KERNEL=qemu TEST="wireguard netem"
test-kernels: testbed ## Run a few tests in two other kernels, with features that this one may lack
	@program=$$($(CARGO) test --locked -p kubectl-cni-purge --bins --config 'target."cfg(unix)".runner = "echo"') && \
	KERNEL="$(KERNEL)" CNI_PURGE="$$program" $(CARGO) test --locked -p upkeep --test shared --config 'target."cfg(unix)".runner = "tests/testbed/kernels/run.sh"' -- $(TEST)

unit: ## Run the tests that need no server
	@UPKEEP_CASES=$${UPKEEP_CASES:-2000} $(CARGO) test --locked --workspace --lib --bins --quiet

build: ## Build the plugins in target/release
	$(CARGO) build --locked --release $(PACKAGES)

lint: ## Check the format, lints and code documentation
	$(CARGO) fmt --all -- --check
	$(CARGO) clippy --locked --workspace --all-targets -- -D warnings
	RUSTDOCFLAGS="-D warnings -A rustdoc::private-intra-doc-links" $(CARGO) doc --locked --workspace --no-deps --document-private-items

# Chosen scenarios, and another version beside the current one: make bench BENCH="110 nodes" BEFORE=FOLDER TIMES=20
bench: testbed build ## Compare the speed with kubectl drain, kubectl get and etcdctl
	UPKEEP_BEFORE="$(BEFORE)" UPKEEP_TIMES="$(TIMES)" $(CARGO) run --locked --release -p testsupport --bin bench -- $(BENCH)

# To repeat a run, use its seed: make gate GATE="--seed 7 etcd-3.5.21"
gate: ## Compare etcd-status what-if with the answers of six etcd releases (10 minutes)
	@tests/testbed/build.sh gate
	@$(CARGO) run --locked --quiet -p testsupport --bin gate -- $(GATE)

testbed: ## Build the servers for the tests and the demo, once
	@command -v $(CARGO) >/dev/null || { echo "error: cargo was not found; install Rust: https://rustup.rs" >&2; exit 1; }
	@tests/testbed/build.sh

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
	@$(CARGO) build --locked $(PACKAGES)
	@UPKEEP_RECORD=1 $(CARGO) test --locked -p release --test docs examples

finalizers: ## Write docs/finalizers.md from the data in plugins/finalize/knowledge
	@UPKEEP_RECORD=1 $(CARGO) test --locked --quiet -p kubectl-finalize --bins docs_finalizers_md

clean: ## Delete all build results, including the servers
	$(CARGO) clean
