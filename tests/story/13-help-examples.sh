#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: each everyday command's help has an example, and every example works as
# written, with trial folders in place of disks.
# shellcheck disable=SC1091,SC2154,SC2317 # tap.sh sets $work, and calls these functions
. "$SL_SOURCE/tests/story/tap.sh"
cheap_scrypt

mkdir -p bin media/a media/b media/c media/stick media/card/DCIM/100CANON
ln -s "$SAFELIGHT" bin/safelight
head -c 100000 /dev/urandom >media/card/DCIM/100CANON/MVI_0001.MP4
echo "stone river lamp cloud" >passphrase
export SAFELIGHT_PASSPHRASE_FILE="$work/passphrase"

# Without a terminal, nobody can type the passphrase of a new kit or key.
run_examples() { # COMMAND
    "$SAFELIGHT" help "$1" | sed -n '/^example: /,/^$/p' |
        sed -E "s/^example: //; s#=/media/([abc])#&,device=\1#g; s#/media#$work/media#g
            s/^ *safelight (kit|home) .*/& --new-no-passphrase/" >examples
    grep "^safelight $1" examples && PATH=$work/bin:$PATH sh -e examples
}

everyday=$("$SAFELIGHT" help | sed -n '/^everyday:/,/^[a-z]/s/^  \([a-z-]*\) .*/\1/p')
for command in $everyday cards check repair report kit send receive; do
    that "example__of_${command}_runs" run_examples "$command"
done
that "examples__restore_the_card" diff -r media/card/DCIM restored/DCIM
the_end
