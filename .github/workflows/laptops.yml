# SPDX-License-Identifier: GPL-3.0-or-later
# Runs safelight.exe on Windows, and app.html in Chrome on Windows and macOS, on exFAT.
# It has never run on GitHub.
name: laptops
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions: {}
jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      image: debian:bookworm
      volumes: [/usr/share/miniconda:/usr/share/miniconda] # the runner's, for tools/toolchain.sh
      env:
        SL_CONDA: /usr/share/miniconda/bin/conda
    permissions:
      contents: read
    steps:
      - name: Install git, without which the checkout has no history
        run: |
          apt-get update
          apt-get install -y --no-install-recommends git ca-certificates
          git config --system safe.directory '*'
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: tools/need.sh package build
      - run: tools/mediabunny.sh --install-npm build-page/sources
      - run: page/build
      - run: windows/build
      - uses: actions/upload-artifact@v6
        with:
          name: laptop-tests # all that the next jobs need, or a person with a laptop
          if-no-files-found: error
          path: |
            build-page/app.html
            build-windows/safelight.exe
            page/app/practice/clips/dawn.mp4
            tests/page/*.py
            tests/windows/*.py
  windows:
    needs: build
    runs-on: windows-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        option: ["", --exfat]
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: laptop-tests
      - run: python tests/windows/test_laptop.py ${{ matrix.option }}
  windows-app:
    needs: build
    runs-on: windows-latest
    timeout-minutes: 60
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: laptop-tests
      - name: Make a virtual exFAT disk
        run: |
          Set-Content disk.txt @"
          create vdisk file="$env:RUNNER_TEMP\exfat.vhdx" maximum=4096 type=expandable
          attach vdisk
          create partition primary
          format fs=exfat quick
          assign letter=X
          "@
          diskpart /s disk.txt
      - run: python tests/page/test_app_laptop.py
        env:
          SL_DISK: X:\
          PYTHONUTF8: "1"
  macos:
    needs: build
    runs-on: macos-latest
    timeout-minutes: 30
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: laptop-tests
      - name: Make a virtual exFAT disk
        run: hdiutil create -size 4g -type SPARSE -fs ExFAT -volname EXFAT -attach exfat
      - run: python3 tests/page/test_app_laptop.py
        env:
          SL_DISK: /Volumes/EXFAT
