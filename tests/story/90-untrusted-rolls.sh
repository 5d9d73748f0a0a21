#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Every way to select footage names the untrusted rolls that it leaves out (ARREST-1), and a trusted
# roll that a thief may have written under another's name (ARREST-6).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/health.sh"

prepare() {
    found 2 1 && for card in A001 FAKE B001 A002 A003; do shoot "$card"; done &&
        offload A001 A001 && offload FAKE A001 && offload B001 B001 && abroad kit revoke on-set &&
        offload A002 A002 && offload A003 A003
}
restores_with() { # CODE CLIPS ARGUMENT...
    code=$1 clips=$2 && shift 2 && rm -rf out && leaves "$code" abroad restore "$@" out &&
        is "$(find out -name '*.MXF' | wc -l)" "$clips"
}
restores() { restores_with 0 "$@"; }
left_out() { is "$(sed -n 's|.*camera/\(A00.\).* is left out.*|\1|p' .heard | sort | xargs)" "$1"; }
that the_story__has_two_undecided_rolls prepare

for what in camera 'camera/*' '*.MXF'; do
    that "restore_${what}__brings_the_trusted_rolls" restores_with 6 3 "$what" # AWAY-6
    that "  and_names_the_others_for_$what" left_out "A002 A003"
    that "  which_the_advice_brings_for_$what" restores 5 --revoked "$what"
done
that a_clip__is_not_restored leaves 3 abroad restore A003.MXF clip
that "  but_its_roll_is_named" left_out A003
that "  and_the_advice_brings_it" restores 1 --revoked A003.MXF
that ls__searches leaves 0 abroad ls '*.MXF'
that "  and_names_the_rolls_too" left_out "A002 A003"
that ls__shows_them_for_a_pattern says A003 abroad ls 'camera/A*'

that another_pattern__restores restores 1 'camera/B*'
exits 1 "  without_a_warning_about_a_roll" grep -E "left out|is by|written with" .heard
that a_namesake__is_restored restores 1 camera/A001
that "  with_the_revoked_key" heard "is by 'on-set'"
that "  and_the_other_roll" heard "camera/A001~2"
rejects() {
    for id in $(abroad --json kit believe | grep -o '"id":"[^"]*"' | cut -d'"' -f4); do
        abroad kit believe "$id" --reject || return 1
    done
}
that rejected_rolls__are_no_failure eval 'rejects && restores 3 camera'
the_end
