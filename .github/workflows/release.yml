name: release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

env:
  CARGO_TERM_COLOR: always
  RUST: 1.100.1

jobs:
  test:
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
      - name: The tag is the version, has notes, and is on main
        run: |
          grep -qx "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
          grep -q "^## ${GITHUB_REF_NAME#v} " CHANGELOG.md
          git merge-base --is-ancestor HEAD origin/main
      - run: rustup toolchain install "$RUST" --profile minimal --component rustfmt,clippy && rustup default "$RUST"
      - uses: actions/setup-go@4dc6199c7b1a012772edbd06daecab0f50c9053c # v6.1.0
        with:
          go-version: "1.27"
          cache: false
      - run: make lint
      - run: make test-all
      - run: make drill CLUSTER=new-single DRILL="reboot reset moved-manifests"

  # In an image, so that everybody can have the same compilers. A tag can be moved; a digest cannot.
  linux-windows:
    runs-on: ubuntu-24.04
    container: rust:1.95.0-bookworm@sha256:6258907abe69656e41cd992e0b705cdcfabcbbe3db374f92ed2d47121282d4a1
    timeout-minutes: 60
    outputs:
      sums: ${{ steps.sums.outputs.sums }}
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
        with:
          # The commit that a program names is the last one to its sources.
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: rustup toolchain install "$RUST" --profile minimal && rustup default "$RUST"
      - run: apt-get update && apt-get install -y musl-tools gcc-aarch64-linux-gnu gcc-mingw-w64-x86-64 qemu-user
      - run: cargo run --locked -p release -- dist --platform linux/amd64 --platform linux/arm64 --platform windows/amd64
      - name: Are these the archives that the committed manifests speak of?
        run: |
          cargo run --locked -p release -- manifests --out committed
          diff -r krew-manifests committed || echo "::warning::the committed manifests are of other archives; those of the release are made from its own"
      - id: sums
        run: echo "sums=$(cd dist && sha256sum kubectl-* | base64 | tr -d '\n')" >> "$GITHUB_OUTPUT"
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: archives-linux-windows
          path: dist/kubectl-*
          if-no-files-found: error

  darwin:
    runs-on: macos-15
    timeout-minutes: 60
    outputs:
      sums: ${{ steps.sums.outputs.sums }}
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: rustup toolchain install "$RUST" --profile minimal && rustup default "$RUST"
      - run: cargo run --locked -p release -- dist --platform darwin/amd64 --platform darwin/arm64
      - id: sums
        run: echo "sums=$(cd dist && shasum -a 256 kubectl-* | base64 | tr -d '\n')" >> "$GITHUB_OUTPUT"
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: archives-darwin
          path: dist/kubectl-*
          if-no-files-found: error

  # What is published is put together, and installed once by the real krew, where nothing may be published.
  manifests:
    needs: [linux-windows, darwin]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: rustup toolchain install "$RUST" --profile minimal && rustup default "$RUST"
      - uses: actions/setup-go@4dc6199c7b1a012772edbd06daecab0f50c9053c # v6.1.0
        with:
          go-version: "1.27"
          cache: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: archives-*
          path: dist
          merge-multiple: true
      - run: |
          cargo run --locked -p release -- sums
          cargo run --locked -p release -- manifests --complete
          cargo run --locked -p release -- manifests --complete --out dist
          cargo run --locked -p release -- sums
          cargo run --locked -p release -- manifests --bot --out .krew
      - run: make testbed
      - run: cargo test --locked -p release --test krew -- installed manifests
        env:
          UPKEEP_DIST: dist
      - run: awk -v version="${GITHUB_REF_NAME#v}" '/^## / { mine = $2 == version; next } mine' CHANGELOG.md > .krew/notes.md
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: manifests
          path: dist/*.yaml
          if-no-files-found: error
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: krew
          path: .krew/
          include-hidden-files: true
          if-no-files-found: error

  # Nothing of ours and nothing of others is run here but what signs and publishes. The archives come from the jobs that have
  # built them: the job that makes the manifests runs the programs of others, and could have exchanged them.
  publish:
    needs: [test, linux-windows, darwin, manifests]
    runs-on: ubuntu-24.04
    # Its required reviewers approve each release: docs/contributing/release.md.
    environment: release
    timeout-minutes: 15
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: archives-*
          path: dist
          merge-multiple: true
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: manifests
          path: made
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: krew
          path: .krew
      - name: Only what the build jobs have made is signed
        env:
          BUILT: ${{ needs.linux-windows.outputs.sums }} ${{ needs.darwin.outputs.sums }}
        run: |
          set -euo pipefail
          for sums in $BUILT; do base64 --decode <<< "$sums"; done > built
          (cd dist && sha256sum --check --strict --quiet ../built)
          diff <(awk '{ print $2 }' built | LC_ALL=C sort) <(find dist -mindepth 1 -printf '%P\n' | LC_ALL=C sort)
          diff /dev/null <(find made -mindepth 1 -printf '%P\n' | grep -v '^[a-z-]*\.yaml$' || true)
          for sum in $(grep -h 'sha256:' made/*.yaml | tr -d '"' | awk '{ print $NF }'); do
            grep -q "^$sum  kubectl-" built || { echo "a manifest names $sum, which no build job has made"; exit 1; }
          done
          mv made/*.yaml dist/
          (cd dist && sha256sum -- * > ../SHA256SUMS && mv ../SHA256SUMS .)
      - uses: actions/attest-build-provenance@a2bbfa25375fe432b6a289bc6b6cd05ecd0c4c32 # v4.1.0
        with:
          subject-checksums: dist/SHA256SUMS
      - name: The release; a second run fills in what the first did not come to
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release view "$GITHUB_REF_NAME" > /dev/null 2>&1 ||
            gh release create "$GITHUB_REF_NAME" --title "$GITHUB_REF_NAME" --notes-file .krew/notes.md --verify-tag
          gh release upload "$GITHUB_REF_NAME" dist/* --clobber

  # A pull request to the index each. The first version of a plugin is one by hand: until then the bot refuses, which harms nothing.
  index:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    strategy:
      fail-fast: false
      matrix:
        plugin: [cni-purge, etcd-status, evacuate, finalize, upkeep]
    steps:
      - uses: actions/checkout@8e8c483db84b4bee98b60c0593521ed34d9990e8 # v6.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: krew
          path: .krew
      - uses: rajatjindal/krew-release-bot@c970b8a8f6dbc2f2285a26e3ae160903b87002c3 # v0.0.51
        with:
          krew_template_file: .krew/${{ matrix.plugin }}.yaml
