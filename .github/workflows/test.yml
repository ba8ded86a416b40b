# On each system, the desktop app on real Electron, and all tests.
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
  desktop:
    name: Desktop app, ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    defaults:
      run: { shell: bash }
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - name: Start a display, and allow Electron's sandbox (Linux)
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends xvfb openbox x11-utils
          Xvfb :99 -screen 0 1440x900x24 -noreset >/dev/null 2>&1 &
          until xprop -display :99 -root >/dev/null 2>&1; do sleep 0.2; done
          DISPLAY=:99 openbox >/dev/null 2>&1 &
          echo DISPLAY=:99 >> "$GITHUB_ENV"
          # Ubuntu denies user namespaces, which the sandbox needs, to programs without an AppArmor profile.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # As in a user's new clone, this step also installs the packages, builds, and downloads Electron.
      - name: Self-test
        run: |
          mkdir test-artifacts
          npm start -- --self-test 2>&1 | tee test-artifacts/self-test.log
      # Fails if Electron is missing, because only the desktop tests are chosen.
      - name: Desktop tests
        if: ${{ !cancelled() }}
        run: npm test -- test/desktop
      - name: Keep the screenshots and logs
        if: ${{ always() }}
        uses: actions/upload-artifact@v7
        with: { name: 'desktop-${{ matrix.os }}', path: test-artifacts }
  test:
    name: ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        # Ubuntu is pinned, because the image decides the versions of etcd, NATS and OVSDB.
        os: [ubuntu-24.04, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    defaults:
      run: { shell: bash }
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - name: Install servers and shells (Linux)
        if: runner.os == 'Linux'
        run: |
          # The tests start their own servers, so the packages must not start services.
          printf '#!/bin/sh\nexit 101\n' | sudo tee /usr/sbin/policy-rc.d
          sudo chmod +x /usr/sbin/policy-rc.d
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends \
            etcd-server nats-server openvswitch-switch redis-server fish zsh acl
      - name: Install servers and shells (macOS)
        if: runner.os == 'macOS'
        # The system's bash 3.2 cannot source a process substitution, which the completion test does.
        # No etcd: the tests are written against 3.4, which Homebrew does not have.
        run: brew install nats-server openvswitch redis bash fish
      - run: npm run test:all
