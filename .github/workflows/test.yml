# Runs the gate on each change, and all tests weekly and on demand. See docs/testing.md.
name: Test

on:
  push:
  pull_request:
  schedule:
    - cron: "23 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    # The test runner installs its browsers and servers with apt, as root on Debian 12.
    container:
      image: node:26-bookworm
      # The TURN tests create and configure network namespaces, which needs --privileged.
      # --init reaps the children of servers that tests kill. Chromium needs the shared memory.
      options: --privileged --init --shm-size=4g
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # The upgrade tests build earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false

      # Git and Firefox refuse to run as root in folders that belong to the runner's user.
      - name: Give root the checkout and its home folder
        run: chown -R root:root "$GITHUB_WORKSPACE" "$HOME"

      # For the programs that Debian 12 lacks.
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          init-shell: none
          post-cleanup: none

      - name: Run the gate
        if: github.event_name == 'push' || github.event_name == 'pull_request'
        run: .ci/run

      - name: Run all tests
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: npm run test:full

      - name: Upload the reports and screenshots of a failed run
        if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: test-reports
          path: build/[0-9]*-[0-9]*
          retention-days: 14
