# SPDX-License-Identifier: GPL-3.0-or-later
# Builds a tag's files, and attaches them to a draft release, which a maintainer checks, signs and
# publishes (tools/release/README.md). It has never run on GitHub.
name: release
on:
  push:
    tags: ["v[0-9]*"]
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    container:
      image: debian:bookworm
      volumes: [/usr/share/miniconda:/usr/share/miniconda] # the runner's, for tools/toolchain.sh
      env:
        SL_CONDA: /usr/share/miniconda/bin/conda
    steps:
      - name: Install git, without which the checkout has no history
        run: |
          apt-get update
          apt-get install -y --no-install-recommends git ca-certificates
          git config --system safe.directory '*'
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Update the image's packages, so that an up-to-date Debian rebuilds the same bytes
        run: DEBIAN_FRONTEND=noninteractive apt-get dist-upgrade -y
      - run: ./release make build-release
      - uses: actions/upload-artifact@v6
        with:
          name: release
          if-no-files-found: error
          path: build-release
  upload: # a separate job, so that no compiler or library's script runs with the right to write
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          name: release
          path: build-release
      - run: tools/release/upload.py "$GITHUB_REF_NAME" build-release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
