# A pushed tag v1.2.3 (`npm version` makes it) becomes a release with installers for three systems.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/test.yml
  package:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - run: npm run release
      - uses: actions/upload-artifact@v7
        with: { name: package, path: dist/release, if-no-files-found: error }
  installers:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, macos-15-intel, windows-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      # Each system gets only its own secrets. Without them its installer is not signed.
      - if: runner.os == 'Linux'
        run: npm run package
      - if: runner.os == 'macOS'
        run: npm run package
        env:
          CSC_LINK: ${{ secrets.CSC_LINK }}
          CSC_KEY_PASSWORD: ${{ secrets.CSC_KEY_PASSWORD }}
          APPLE_ID: ${{ secrets.APPLE_ID }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ secrets.APPLE_APP_SPECIFIC_PASSWORD }}
          APPLE_TEAM_ID: ${{ secrets.APPLE_TEAM_ID }}
      - if: runner.os == 'Windows'
        run: npm run package
        env:
          WIN_CSC_LINK: ${{ secrets.WIN_CSC_LINK }}
          WIN_CSC_KEY_PASSWORD: ${{ secrets.WIN_CSC_KEY_PASSWORD }}
      # The installed .deb brings the AppArmor profile that the sandbox needs.
      - name: Self-test (Linux)
        if: runner.os == 'Linux'
        timeout-minutes: 10
        run: |
          sudo apt-get update
          sudo apt-get install -y xvfb ./dist/desktop/*.deb
          xvfb-run --auto-servernum raft-lab-desktop --self-test="$RUNNER_TEMP/self-test.json"
      - name: Self-test (macOS)
        if: runner.os == 'macOS'
        timeout-minutes: 10
        run: |
          app=$(echo dist/desktop/mac*/*.app)
          "$app/Contents/MacOS/Raft Lab" --self-test="$RUNNER_TEMP/self-test.json"
      # Without a console, as from the Start menu.
      - name: Self-test (Windows)
        if: runner.os == 'Windows'
        timeout-minutes: 10
        shell: pwsh
        env:
          ELECTRON_NO_ATTACH_CONSOLE: '1'
        run: |
          $argument = "--self-test=`"$env:RUNNER_TEMP\self-test.json`""
          $app = Start-Process 'dist\desktop\win-unpacked\Raft Lab.exe' -ArgumentList $argument -Wait -PassThru
          exit $app.ExitCode
      - name: Result of the self-test
        if: ${{ !cancelled() }}
        shell: bash
        working-directory: ${{ runner.temp }}
        run: |
          cat self-test.json.log self-test.json
          jq --exit-status .passed self-test.json
      - uses: actions/upload-artifact@v7
        with:
          name: installer-${{ matrix.os }}
          path: |
            dist/desktop/*.deb
            dist/desktop/*.AppImage
            dist/desktop/*.dmg
            dist/desktop/*.exe
          if-no-files-found: error
  publish:
    needs: [test, package, installers]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with: { pattern: '{package,installer-*}', path: files, merge-multiple: true }
      # With the installers among them, the checksums are others than those of `npm run release`.
      - run: |
          mv files/NOTES.md .
          rm files/SHA256SUMS
          (cd files && sha256sum -- *) > SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --notes-file NOTES.md SHA256SUMS files/*
        env:
          GH_TOKEN: ${{ github.token }}
