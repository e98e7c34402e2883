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
  build:
    name: JDK ${{ matrix.java }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        java: ['17', '21', '25']
    # The peers come from Debian's packages, and Consul and Kubernetes from conda-forge. Tests with a virtual network need the rights of root.
    container:
      image: debian:12
      options: --privileged
    steps:
      - run: apt-get update -qq && apt-get install -qq -y --no-install-recommends bzip2 ca-certificates curl git
      - uses: actions/checkout@v6
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # Includes the applications on each supported version of Spring Boot (src/testing/compatibility).
      - run: .ci/run --full
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-${{ matrix.java }}
          path: '**/target/surefire-reports/*.txt'
