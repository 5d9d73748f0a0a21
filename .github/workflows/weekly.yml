# SPDX-License-Identifier: GPL-3.0-or-later
# ./check --all every Sunday, in a bare Debian 12. It has never run on GitHub.
name: weekly
on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  all:
    runs-on: ubuntu-latest
    timeout-minutes: 360 # GitHub's limit
    container:
      image: debian:bookworm
      volumes: [/usr/share/miniconda:/usr/share/miniconda] # the runner's, for tools/toolchain.sh
      env:
        SL_CONDA: /usr/share/miniconda/bin/conda
      # Tests mount disks on new loop devices, and wait for orphaned processes to disappear.
      options: --privileged --init --volume /dev:/dev
    steps:
      - name: Install git, without which the checkout has no history
        run: |
          apt-get update
          apt-get install -y --no-install-recommends git ca-certificates
          git config --system safe.directory '*'
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Allow user namespaces, without which the tests of FFmpeg's sandbox are skipped
        run: |
          setting=/proc/sys/kernel/apparmor_restrict_unprivileged_userns
          [ ! -e "$setting" ] || echo 0 >"$setting"
      - run: apt-get install -y --no-install-recommends npm && tools/axe.sh
      - run: tools/mediabunny.sh build-page/sources
      - run: ./check --all
        timeout-minutes: 345 # leaves time to save the logs
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: logs
          path: |
            build-check/logs
            build-check/failures
