#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the password of a keeper was changed at its server. Every home is given the new
# one by itself, none takes it from a journal, and the maker is told who still has the old one. A
# wrong file changes nothing.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"

apache() { sh "$SL_SOURCE/tests/servers/apache.sh" "$1" "$work/dav"; }
trap 'apache stop >/dev/null 2>&1; tidy' EXIT
apache start >.heard 2>&1
case $? in
0) ;;
77) no_story "Apache is not installed" ;;
*) cat .heard && exit 1 ;;
esac
words=dav/keeper.access
founded() {
    mkdir -p keepers/1 keepers/2 &&
        abroad init film --keeper "k1=$work/keepers/1,device=d1" \
            --keeper "k2=$work/keepers/2,device=d2" \
            --keeper "cloud=$(cat dav/url),$(cat dav/labels)" \
            --access "cloud=$words" --need 1 --locker camera --no-passphrase &&
        copy_key abroad &&
        abroad home on-set --out on-set --new-no-passphrase &&
        abroad home abroad --out copy --new-no-passphrase &&
        abroad kit camera --out cam.kit --new-no-passphrase
}
that "the_story__has_a_production" founded
ed() { "$SAFELIGHT" --home "$work/ed" "$@"; }
joined() {
    ed person new --name Ed --out ed.card --no-passphrase && abroad invite ed.card &&
        ed person accept ed.invite
}
that "the_story__has_an_editor" joined
small_card card
that "offload__goes_to_all_three" leaves 0 offload card

# --- the password is changed
printf 'another one' | htpasswd -i -s dav/basic.users keeper 2>/dev/null
sed 's/^password=.*/password=another one/' $words >new
sed 's/^password=.*/password=a third/' $words >wrong
that "keeper_test__finds_it_shut" leaves 6 abroad keeper test cloud
that "  and_names_the_cure" heard "safelight keeper move cloud --access FILE"
that "keeper_move__takes_no_wrong_words" leaves 5 abroad keeper move cloud --access wrong
that "  and_says_why" heard "wrong account or password"
that "  and_that_nothing_was_changed" heard "this key folder still has the old credentials"
that "keeper_move__wants_one_of_the_two" leaves 2 abroad keeper move cloud
that "keeper_move__gives_the_new_ones" leaves 0 abroad keeper move cloud --access new
due() { for who in "$@"; do heard "  $who" || return 1; done; }
that "  and_names_who_lacks_them" due "copies of this key folder" on-set cam "ed (key folder)"
that "the_maker__reaches_it" leaves 0 abroad keeper test cloud

# --- the others
that "an_editor__learns_it_from_no_journal" leaves 6 ed keeper test cloud
that "  and_is_given_it" leaves 0 ed keeper move cloud --access new
that "  and_is_told_of_nobody" sh -c '! grep -q "still have" .heard'
that "  and_reaches_it" leaves 0 ed keeper test cloud
that "a_home_on_set__is_given_it" leaves 0 on_set keeper move cloud --access new
that "  and_offloads_there" leaves 0 offload card A002
that "  where_all_three_have_it" \
    yields 0 "{roll.keepers_full for roll in j.rolls} == {3}" abroad status

# --- once more, when a new kit has taken the place of the old one
anew() {
    sleep 1 && abroad kit camera --name later --out later.kit --new-no-passphrase &&
        abroad kit revoke cam
}
that "the_kit__is_made_anew" anew
that "keeper_move__says_the_same_again" leaves 0 abroad --json keeper move cloud --access new
names() {
    python3 -c 'import json, sys
told = [(d["what"], d["name"]) for d in json.load(open(".heard"))["due"]]
print(told)
assert ("home", "ed") in told and ("copy", "") in told and ("kit", "on-set") in told
assert not any(name in ("cam", "later") for _, name in told)'
}
that "  without_either_kit" names

# --- with its address, as it is said when that is new, too
that "keeper_move__takes_both" \
    leaves 0 abroad keeper move cloud "$(cat dav/url),$(cat dav/labels)" --access new
that "a_folder__that_moves_keeps_its_words" leaves 0 abroad keeper move k2 "$work/keepers/2/"
the_end
