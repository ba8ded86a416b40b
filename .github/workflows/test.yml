# `npm run check` and `npm run compatibility` once, and `npm test` on each system.
# A test that needs what a runner lacks is listed as "not run".
name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: 20 }
      - run: npm run check
      - run: npm run compatibility
  test:
    name: ${{ matrix.os }}, Node ${{ matrix.node }}
    strategy:
      fail-fast: false
      matrix:
        include:
          # Pinned, because the image decides the versions of etcd, NATS and OVSDB.
          - { os: ubuntu-24.04, node: 20 }
          - { os: ubuntu-24.04, node: 24 }
          - { os: macos-latest, node: 24 }
          - { os: windows-latest, node: 24 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    defaults:
      run: { shell: bash }
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: '${{ matrix.node }}' }
      - name: Install servers and shells (Linux)
        if: runner.os == 'Linux'
        run: |
          # The tests start their own servers, so the packages must not start services.
          printf '#!/bin/sh\nexit 101\n' | sudo tee /usr/sbin/policy-rc.d
          sudo chmod +x /usr/sbin/policy-rc.d
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends \
            etcd-server nats-server openvswitch-switch redis-server fish zsh xvfb xauth
          # Ubuntu denies user namespaces, which Electron's sandbox needs, to programs without an AppArmor profile.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Install servers and shells (macOS)
        if: runner.os == 'macOS'
        # The system's bash 3.2 cannot source a process substitution, which the completion test does.
        # No etcd: the tests are written against 3.4, which Homebrew does not have.
        run: brew install nats-server openvswitch redis bash fish
      - run: npm ci --ignore-scripts
      - run: npx install-electron
      - run: ${{ runner.os == 'Linux' && 'xvfb-run --auto-servernum' || '' }} npm test
