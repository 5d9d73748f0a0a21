#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: new disks and marks for lost ones do not hide that a seizure or a withdrawal of
# consent may be unknown, and reading the old disks or one confirmation ends that doubt (ARREST-7).
# shellcheck disable=SC2317 # the functions are called through `that`
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/sets.sh"
command -v python3 >/dev/null || no_story "no python3 here"

exports() {
    home=$1 && shift && rm -rf out && as "$home" testimony export --for court --out out "$@"
}
doubts() {
    exports "$1" --json >.json
    is "$? $(field error_kind .json)" "6 news-lost" && test ! -e out
}
loses() { # WHO KEEPER 'UNREAD MUST-ASK'
    as "$1" --json keeper lost "$2" >.json &&
        is "$(field unread .json | tr -d '", ') $(field must_ask .json)" "$3"
}
warns() { fails 0 "keeper lost --asked" as "$@"; }
is_calm() { leaves 0 as "$@" && ! grep -e --asked .heard; }
copy() { as maker home abroad --out "homes/$1" --new-no-passphrase; }

begin() {
    echo "They held me for five days." >text.txt && first_set &&
        id=$(as maker testimony add text.txt --to camera 2>&1 |
            grep -owE '[0-9a-f]{12}' | head -n 1) &&
        as maker testimony sort "$id" --heard self --may court &&
        cp -a homes/maker homes/together && cp -a homes/maker homes/apart
}
that "the_story__has_a_testimony" begin
cp -a homes/maker homes/earlier
only bc
that "one_lost_disk_of_three__raises_no_doubt" loses together a "[] false"
only b
that "  unless_another_is_unread" loses apart a "[ac] false"
only c
that "  which_can_be_read_on_another_day" exports apart

read_before_the_loss() { only b && as earlier status; only c && loses earlier a "[ab] false"; }
that "  but_not_before_the_loss" read_before_the_loss

replace_two() {
    loses maker a "[ab] false" && loses maker b "[ab] true" && only cde &&
        as maker keeper add "$(disk d)" && as maker keeper add "$(disk e)"
}
that "two_disks_of_three__are_replaced" replace_two
that "export__is_refused" doubts maker
that "  also_without_the_marks" doubts friend
that "  unless_it_says_that_it_is_incomplete" exports maker --incomplete
that "kit__warns" warns maker kit camera --out one.kit --new-no-passphrase
mkdir card && head -c 3000 /dev/urandom >card/A001.wav
that "offload__warns_and_goes_on" warns maker offload card --to camera --roll A001
that "status__warns" warns maker status
copy_doubts() { copy before && doubts before; }
that "a_copy__keeps_the_doubt" copy_doubts
answers() { at_terminal "$1" -- maker keeper lost b && "$2" maker; }
that "no__confirms_nothing" answers no doubts
that "yes__ends_the_doubt" answers yes exports
that "  for_kits_too" is_calm maker kit camera --out two.kit --new-no-passphrase
copy_exports() { copy after && exports after; }
that "  and_in_a_later_copy" copy_exports
newcomer_doubts() {
    as new person new --name New --out new.card --no-passphrase &&
        as maker invite new.card --grant camera && as new person accept new.invite --yes &&
        doubts new
}
that "  but_not_for_somebody_who_joins_later" newcomer_doubts
confirms() { as "$1" keeper lost --asked && exports "$1"; }
that "the_option__confirms" confirms new
without_note() { rm homes/before/productions/*/asked/heard* && exports before; }
that "marks_without_the_note__raise_no_doubt" without_note
only acde
that "a_disk_that_is_found__ends_the_doubt" exports friend

second_loss() { only e && loses maker c "[cd] false" && loses maker d "[cd] true" && doubts maker; }
that "a_later_loss__raises_new_doubt" second_loss
close_set() { as maker keeper fill --close-set; }
next_set() { # AWAY-5
    only eghi && warns maker keeper add --new-set "$(disk g)" "$(disk h)" "$(disk i)" &&
        leaves 6 close_set && doubts maker && leaves 6 exports friend
}
that "  which_keeps_the_old_set_open" next_set
closes() { as maker keeper lost --asked && close_set && only ghi && exports maker; }
that "  until_it_is_confirmed" closes
that "a_disk_that_is_lost_after_its_set_was_closed__raises_none" loses maker e "[] false"
the_end
