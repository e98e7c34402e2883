name: Build

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: build-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  verify:
    name: Default build on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: ./mvnw -B verify
        if: runner.os != 'Windows'
      - run: .\mvnw.cmd -B verify
        if: runner.os == 'Windows'
        shell: pwsh
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-${{ matrix.os }}
          path: |
            **/target/surefire-reports/
            **/target/**/*.log

  interop:
    name: Static analysis and real peers
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The peers come from Debian's packages, and Consul and Kubernetes from conda-forge. Tests with a virtual network need the rights of root.
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - run: apt-get update -qq && apt-get install -qq -y --no-install-recommends bzip2 ca-certificates curl git
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # Includes the applications on each supported version of Spring Boot (src/testing/compatibility).
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-interop
          path: |
            **/target/surefire-reports/
            **/target/**/*.log
