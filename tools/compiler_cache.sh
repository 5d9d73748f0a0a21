# SPDX-License-Identifier: GPL-3.0-or-later
# Sourced by ./rehearse, ./check and ./package, so that ccache compiles each file once for all
# three. They also need the same compiler options, and a build folder directly below the source.
# shellcheck shell=sh
if command -v ccache >/dev/null; then
    CCACHE_DIR=$(ccache --get-config cache_dir) # ./check and debhelper change HOME
    export CCACHE_DIR CCACHE_DEPEND=1 CCACHE_SLOPPINESS=locale
    # Only ./check uses -Werror. It also fails on a warning that ccache repeats from another build.
    export CCACHE_IGNOREOPTIONS=-Werror
fi
