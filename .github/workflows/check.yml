# SPDX-License-Identifier: GPL-3.0-or-later
# ./check for every push, in a bare Debian 12. It installs what it needs.
name: check
on: [push, pull_request]
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      image: debian:bookworm
      volumes: [/usr/share/miniconda:/usr/share/miniconda] # the runner's, for tools/toolchain.sh
      env:
        SL_CONDA: /usr/share/miniconda/bin/conda
      options: --privileged # sanitizers fix their addresses, and tests mount small disks
    steps:
      - uses: actions/checkout@v4
      - run: ./check
