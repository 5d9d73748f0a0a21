#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the guide's three commands for the set, word for word, lead from the
# package to "safe to format" on a bare Debian, and the film comes back from the disks. They are
# folders here, mounted where disks would be, so whoever answers says which disk each stands for.
# The machine has three ports: the first stick is pulled out for the second.
# As root, in a system that nobody needs afterwards.
# usage: SL_SOURCE=FOLDER three-commands.sh, with docs/guide and the package there.    Prints TAP.
export SAFELIGHT=/bin/true # the one that is tried comes with the package
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
export DEBIAN_FRONTEND=noninteractive # but for apt's own question
"$SL_SOURCE/tools/need.sh" installed || exit 1

grep -x -e 'apt install .*' -e 'safelight init' -e 'safelight offload' \
    -h "$SL_SOURCE"/docs/guide/*.md >commands
line() { sed -n "$1p" "$work/commands"; }
person() { expect "$SL_SOURCE/tests/package/person.exp" "$@"; }
ana() { # COMMAND: typed by an ordinary user
    runuser -u ana -- env -i HOME=/home/ana PATH=/usr/bin:/bin LC_ALL=C.UTF-8 TERM=xterm \
        expect "$SL_SOURCE/tests/package/person.exp" "cd && $1"
}
plug() {
    install -d -o ana "$work/$1" "/media/ana/$1" && mount --bind "$work/$1" "/media/ana/$1"
}

that "guide__has_the_three_commands" is "$(wc -l <commands)" 3
installed() { (cd "$SL_SOURCE" && person "$(line 1)") && [ -x /usr/bin/safelight ]; }
that "first__installs_the_package" installed
useradd --create-home ana
for disk in RED BLUE STICK; do plug $disk; done
hands() { # one port is enough
    until [ -e /home/ana/wants-a-stick ]; do sleep 0.1; done
    umount /media/ana/STICK && plug SPARE && rm /home/ana/wants-a-stick
}
founded() {
    hands &
    leaves 0 ana "$(line 2)" && heard "type the label written on that disk, not yes" &&
        heard "production 'night' was created" &&
        heard "Take the two USB sticks to two different places"
}
that "second__founds_a_production" founded
clip card/XDROOT/Clip/A004C001_260308AB.MXF 3
clip card/XDROOT/Clip/A004C002_260308AB.MXF 40
plug card
safe() {
    leaves 0 ana "$(line 3)" &&
        tail -n 1 .heard | grep -F "safe to format: A004, if 2 disks are what you said"
}
that "third__says_safe_to_format" safe
umount /media/ana/BLUE # any one disk is enough, and any one stick
back() {
    ana "safelight restore camera/A004 $1" && same card "/home/ana/$1"
}
that "film__comes_back_with_the_second_stick" back second
umount /media/ana/SPARE && plug STICK
that "film__comes_back_with_the_first_stick" back first
the_end
