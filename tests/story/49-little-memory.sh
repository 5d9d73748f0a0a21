#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: whatever moves footage stays below 128 MiB, and below 64 with --low-memory:
# with few keepers and with many, and also when the same card comes again and is compared.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

if grep -q __asan_init "$SAFELIGHT" || grep -q __tsan_init "$SAFELIGHT"; then
    no_story "a sanitizer needs the room"
fi
# More than all buffers hold. No clip: FFmpeg has processes of its own.
mkdir card && head -c 160M /dev/urandom >card/footage.bin || exit 1

below() { # below MIB WORDS...
    most=$1
    shift
    kib=$(most_memory "$SAFELIGHT" --home "$work/abroad" "$@") || return 1
    echo "it took $((kib / 1024)) MiB"
    [ "$kib" -lt $((most * 1024)) ]
}

journeys() { # journeys KEEPERS NEED MIB [OPTION]
    rm -rf abroad on-set keepers back
    film=any_$2_of_$1_below_$3
    that "${film}__has_a_production" found "$1" "$2"
    shift 2
    that "${film}__offloads" below "$@" offload card --to camera --roll A001
    that "${film}__offloads_again" below "$@" offload card --to camera --roll A002
    that "${film}__checks" below "$@" check camera/A001
    that "${film}__restores" below "$@" restore camera/A002 back
    that "${film}__gives_back_what_it_got" cmp card/footage.bin back/footage.bin
}
journeys 5 3 128
journeys 5 3 64 --low-memory
journeys 16 8 128

the_end
