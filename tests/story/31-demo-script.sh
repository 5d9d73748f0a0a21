#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: docs/film.sh, which newcomers play first, comes to its happy end with the card
# that it makes and with their own, says what was shown, and leaves nothing behind.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
film=$SL_SOURCE/docs/film.sh

mkdir bin tmp-sample tmp-own
ln -s "$SAFELIGHT" bin/safelight
small_card card
tree card >before
PATH="$work/bin:$PATH" TMPDIR="$work/tmp-sample" "$film" >sample 2>&1 </dev/null &
sample=$!
own=0
TMPDIR="$work/tmp-own" "$film" "$SAFELIGHT" card >own 2>&1 </dev/null || own=$?
ended() { # HEARD STATUS
    [ "$2" = 0 ] || {
        cat "$1"
        return 1
    }
}
that "film__plays_with_the_persons_own_card" ended own $own
wait $sample
that "film__plays_with_a_card_that_it_makes" ended sample $?

told_times() { # COUNT TEXT: in both
    for heard in own sample; do
        is "$(grep -c -- "$2" "$heard")" "$1" || return 1
    done
}
that "film__brings_the_card_in" told_times 1 "^    safe to format: A001"
that "film__is_back_after_each_raid" told_times 2 "^    restored: every byte"
that "film__asks_two_trustees_each_time" told_times 2 "^    one approval is not enough"
that "film__names_the_liar" told_times 1 "^    keeper 'k3' lied"
that "film__fits_a_terminal_of_80_columns" sh -c '! grep -E "^.{81}" sample'
# The overview has a picture of it. Each run has other requests.
shown() {
    "$SL_SOURCE/tools/make_terminal.py" now.svg "On set" <sample || return 1
    for picture in "$SL_SOURCE/docs/film.svg" now.svg; do
        sed 's/approve [0-9a-f]*/approve ID/' "$picture" >"$(basename "$picture").plain"
    done
    diff film.svg.plain now.svg.plain || {
        echo "make it anew: docs/film.sh | tools/make_terminal.py docs/film.svg 'On set'"
        return 1
    }
}
that "film__says_what_its_picture_shows" shown
tree card >after
that "film__only_reads_the_card" cmp before after
that "film__leaves_nothing_behind" is "$(find tmp-sample tmp-own -mindepth 1 | wc -l)" 0

exits 2 "film__refuses_a_card_that_is_not_there" "$film" "$SAFELIGHT" nowhere
exits 2 "film__says_that_safelight_is_not_installed" env PATH="$work/nowhere" /bin/sh "$film"
the_end
