#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: where a program may have 512 MiB of addresses, a card still leaves and comes
# back: not so many as thirty threads would take, each with the system's stack and heap.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

if grep -q __asan_init "$SAFELIGHT" || grep -q __tsan_init "$SAFELIGHT"; then
    no_story "a sanitizer needs the room"
fi
# shellcheck disable=SC3045 # every shell of Debian knows -v
ulimit -v 524288
that "the_story__has_a_production" found 5 3
small_card card
that "offload__needs_no_more" offload card A001
that "restore__needs_no_more" comes_back card back

the_end
