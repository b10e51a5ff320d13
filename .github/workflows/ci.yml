name: ci

on:
  push:
    branches: [main]
  pull_request:
  # Advisories come without a change.
  schedule:
    - cron: "17 5 * * 1"

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

env:
  CARGO_TERM_COLOR: always
  # One version, so that a new one with new lints does not turn everything red.
  RUST: 1.100.1

jobs:
  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUST" --profile minimal --component rustfmt,clippy && rustup default "$RUST"
      - run: make lint

  test:
    name: ${{ matrix.target }}
    # Together, these would exceed the time limit of one job.
    strategy:
      fail-fast: false
      matrix:
        target:
          - test-all demo CONSENT=yes
          - drill CLUSTER=new-single
          - drill CLUSTER=new-three
          - drill CLUSTER=new-bare
    runs-on: ubuntu-24.04
    timeout-minutes: 330
    # Tests with hosts need root, Debian, namespaces and cgroups. With CI set, a skipped test fails the run.
    container:
      image: rust:1.95.0-bookworm@sha256:6258907abe69656e41cd992e0b705cdcfabcbbe3db374f92ed2d47121282d4a1
      options: --privileged --cgroupns=host --init --tmpfs /tmp:exec,dev,suid
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: rustup toolchain install "$RUST" --profile minimal && rustup default "$RUST"
      - uses: actions/setup-go@4dc6199c7b1a012772edbd06daecab0f50c9053c # v6.1.0
        with:
          go-version: "1.27"
          cache: false
      # The servers are kept by what goes into them; a changed one builds alone.
      - uses: actions/cache@668228422ae6a00e4ad889ee87cd7109ec5666a7 # v5.0.4
        with:
          path: target/testbed
          key: testbed-${{ runner.os }}-${{ runner.arch }}-${{ hashFiles('tests/testbed/**/go.sum', 'tests/testbed/**/go.mod', 'tests/testbed/build.sh') }}-${{ strategy.job-index }}
          restore-keys: testbed-${{ runner.os }}-${{ runner.arch }}-
      - run: make ${{ matrix.target }}

  laptops:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    defaults:
      run:
        shell: bash
    env:
      PACKAGES: -p upkeep -p upkeep-cni -p upkeep-drain -p upkeep-etcd -p upkeep-network -p upkeep-node -p kubectl-evacuate -p kubectl-finalize -p kubectl-cni-purge -p kubectl-etcd-status -p kubectl-upkeep
      PROPTEST_RNG_SEED: "1"
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUST" --profile minimal && rustup default "$RUST"
      - run: cargo build --locked ${{ env.PACKAGES }}
      - run: cargo test --locked --no-fail-fast --lib --bins ${{ env.PACKAGES }}

  dist:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: rustup toolchain install "$RUST" --profile minimal && rustup default "$RUST"
      - run: sudo apt-get update && sudo apt-get install -y musl-tools gcc-aarch64-linux-gnu gcc-mingw-w64-x86-64 qemu-user
      - run: make dist

  deny:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
        with:
          persist-credentials: false
      - uses: EmbarkStudios/cargo-deny-action@76cd80eb775d7bbbd2d80292136d74d39e1b4918 # v2.0.14
        with:
          rust-version: "1.100.1"
