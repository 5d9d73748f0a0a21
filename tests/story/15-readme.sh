#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the README's example works as written, with trial folders in place of disks,
# and prints the output that the README shows. Every link in the README, the manual's index and the
# overview leads to a file.
# shellcheck disable=SC1091,SC2154,SC2317 # tap.sh sets $work, and calls these functions
. "$SL_SOURCE/tests/story/tap.sh"
cheap_scrypt
readme=$SL_SOURCE/README.md

mkdir -p bin media/a media/b media/c media/card/DCIM/100CANON
ln -s "$SAFELIGHT" bin/safelight
head -c 100000 /dev/urandom >media/card/DCIM/100CANON/MVI_0001.MP4
echo "stone river lamp cloud" >passphrase
export SAFELIGHT_PASSPHRASE_FILE="$work/passphrase"

# block N: the Nth code block of the example's section
block() {
    awk -v want="$1" '/^## Back up/ { on = 1 }
        on && /^```/ { fences++; next }
        fences == 2 * want - 1' "$readme"
}
run_example() {
    block 1 | sed -E "s#=/media/([abc])#=/media/\1,device=\1#g; s#/media#$work/media#g" >example
    is "$(wc -l <example)" 3 && PATH=$work/bin:$PATH sh -e example >output
}
shows_real_output() {
    block 2 >shown
    sed 's/, if 3 disks are what you said$//' output | grep -Fx -f shown | diff shown - &&
        grep '^safe to format' shown
}
links_exist() { # PAGE
    grep -o '](\([^)#:]*\)[)#]' "$1" | sed 's/^](//; s/.$//' >links
    [ -s links ] && (cd "$(dirname "$1")" && xargs ls -d) <links
}

that "example__runs" run_example
that "example__restores_the_card" diff -r media/card/DCIM restored/DCIM
that "example__prints_what_the_readme_shows" shows_real_output
that "links__lead_to_files" links_exist "$readme"
that "index__links_lead_to_files" links_exist "$SL_SOURCE/docs/README.md"
that "overview__links_lead_to_files" links_exist "$SL_SOURCE/docs/overview.md"
the_end
