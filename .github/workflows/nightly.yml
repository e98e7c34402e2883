name: Nightly

on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    name: All tests
    runs-on: ubuntu-latest
    timeout-minutes: 240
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
      - run: .ci/run --full
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-full
          path: |
            **/target/surefire-reports/
            **/target/**/*.log

  # The default tests on the oldest supported Spring Boot, with which releases are built.
  baseline:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: ./mvnw -B verify -Pbaseline

  # No test may pass only because of its seed. The other jobs run the seeds as they are written.
  shifted-seeds:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [0, 1, 2]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: ./mvnw -B verify --fail-at-end -Dio.membership.testing.shift=${{ github.run_number }}${{ matrix.shard }}

  # A seed takes about a second and a job may run for six hours, so five jobs share the 50,000 seeds.
  campaign:
    runs-on: ubuntu-latest
    timeout-minutes: 330
    strategy:
      fail-fast: false
      matrix:
        shard: [0, 1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: >-
          ./mvnw -B test -pl src/testing/campaign -am -Dtest=CampaignTests -Dsurefire.failIfNoSpecifiedTests=false
          -Dcampaign.start="$(date +%s)"${{ matrix.shard }}0000 -Dcampaign.seeds=10000 -Dcampaign.mixed=1000 -Dtest.timeout=5h -Dtest.jit=4
      # The seeds that failed, and what happened in the last one.
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: campaign-${{ matrix.shard }}
          path: |
            src/testing/campaign/target/campaign.md
            src/testing/campaign/target/timeline.txt
            src/testing/campaign/src/test/resources/io/membership/campaign/seeds.txt

  # False positives: none without a fault, and few with overloaded members.
  detector:
    runs-on: ubuntu-latest
    timeout-minutes: 330
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: >-
          ./mvnw -B test -pl membership-core -am -Dtest=FalseSuspicionTests -Dsurefire.failIfNoSpecifiedTests=false
          -Dmembership.detector.hours=250000 -Dmembership.detector.pauses=10000 -Dtest.timeout=5h -Dtest.jit=4
      - run: >-
          ./mvnw -B test -pl membership-core -am -Dtest=DetectorExperimentTests -Dsurefire.failIfNoSpecifiedTests=false
          -Dmembership.detector.report=true -Dtest.jit=4

  # Each group is a file in src/testing/mutants.
  mutant-groups:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      groups: ${{ steps.list.outputs.groups }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        working-directory: src/testing/mutants
        run: echo "groups=$(jq -cn '$ARGS.positional | map(rtrimstr(".sh"))' --args -- *.sh)" >> "$GITHUB_OUTPUT"

  # Do the tests notice a broken promise?
  mutants:
    needs: mutant-groups
    runs-on: ubuntu-latest
    timeout-minutes: 330
    strategy:
      fail-fast: false
      matrix:
        group: ${{ fromJSON(needs.mutant-groups.outputs.groups) }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      # The mDNS tests create a network namespace.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: src/testing/scripts/mutants.sh '${{ matrix.group }}:'

  fuzz:
    runs-on: ubuntu-latest
    timeout-minutes: 330
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: FUZZ_SEED=0 ./mvnw -B test-compile exec:exec@fuzz -Dfuzz=4m
      # The inputs that failed, in the folders from which the build runs them.
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: fuzz
          path: '**/src/test/resources'
