#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a script answers for single items of a key's work, before the revocation and
# after it, and closes the key (ARREST-1, ARREST-2, ARREST-3 and ARREST-5).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/votes.sh"
. "$SL_SOURCE/tests/story/health.sh"
. "$SL_SOURCE/tests/story/calendar.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"
calendar || exit 1

column() { # ARRAY KEY WHO ARGUMENT...: that key of each object in the command's JSON
    array=$1 key=$2
    shift 2
    as "$@" --json 2>.err </dev/null | python3 -c 'import json, sys
print(*[item[sys.argv[2]] for item in json.load(sys.stdin)[sys.argv[1]]])' "$array" "$key"
}
undecided() { column undecided_work "$1" "${2:-maker}" confirm; }
waiting() { kinds=$(undecided kind "${2:-maker}") && is "$kinds" "$1"; }
dialogue() { # WHO "ARGUMENTS" LINE...
    typist=$1 arguments=$2
    shift 2
    # shellcheck disable=SC2086 # a list of arguments
    python3 "$SL_SOURCE/tests/story/terminal.py" answers 80 "$@" -- \
        "$SAFELIGHT" --home "$work/homes/$typist" $arguments | tr -d '\r' | tee .heard
}
shown() { for text; do tr -s ' \n' '  ' <.heard | grep -qF -- "$text" || return 1; done; }
on_day() ( # DAYS COMMAND...: with a false clock
    export LD_PRELOAD="$work/later.so" DAY="$1"
    shift
    "$@"
)
testify() { echo "$2" >text.txt && as "$1" testimony add text.txt --to sound; }
member() {
    newcomer person "$1" && as maker invite "cards/$1.card" ${2:+--grant "$2"} &&
        as "$1" person accept "cards/$1.invite"
}

# --- a reviewer's laptop is taken; the production has no roll
prepare() {
    mkdir -p homes cards keepers/1 keepers/2 &&
        as maker init film --need 1 --locker camera --locker sound --no-passphrase \
            --keeper "k1=$work/keepers/1,device=d1" --keeper "k2=$work/keepers/2,device=d2" &&
        copy_key as maker &&
        member friend sound && member ed &&
        account=$(on_day 900 testify friend "three days" | grep -owE '[0-9a-f]{12}' | head -n 1) &&
        as maker testimony sort "$account" --heard self --may nobody &&
        on_day -100 testify friend genuine && on_day -200 testify friend forged &&
        on_day -300 as friend testimony sort "$account" --may court
}
that a_thief__writes_with_false_dates prepare
that all_entries__are_trusted yields 0 "j.untrusted_entries == 0" as maker person list
that unseen_work__comes_first_whatever_its_date \
    is "$(column work unseen maker seized friend --dry-run)" "True True True False"
that "  and_the_newest_is_the_first" \
    is "$(column work kind maker seized friend --dry-run)" "consent testimony testimony testimony"
that a_script__answers_yes \
    is "$(column work answer maker person revoke friend --dry-run)" "yes yes yes yes"
ids=$(column work id maker seized friend --dry-run)
first=${ids%% *} forged=$(echo "$ids" | cut -d' ' -f2)
that an_item_without_an_answer__gets_not_sure is "$(column work answer maker seized friend \
    --dry-run --answer "$first=no")" "no unsure unsure unsure"
that the_more_exact_answer__wins is "$(column work answer maker seized friend --dry-run \
    --answer "$first=yes,unseen=no")" "yes no no unsure"
for bad in --answer= --answer=1=no --answer=unseen=maybe --answer=unseen=no,unseen=yes; do
    exits 2 "seized__refuses $bad" as maker seized friend "$bad"
done
exits 3 seized__refuses_an_unknown_id as maker seized friend --answer "$(printf %032d 0)=no"
exits 2 answers__go_only_with_revoke as maker person list --answer unseen=no
exits 2 dry_run__makes_no_kit as maker kit camera --out no.kit --new-no-passphrase --dry-run
that the_answers__are_recorded fails 0 "is left out until you answer" as maker seized friend \
    --answer "$first=no,$forged=no,${ids##* }=yes"
exits 5 the_thiefs_consent__exports_nothing \
    as maker testimony export --for court --out out "$account"
that seized__is_repeated_with_a_warning fails 0 "were not used" \
    as maker seized friend --answer unseen=no
exits 5 revoke__is_not_repeated as maker person revoke friend --answer unseen=no
exits 2 again__takes_no_answers as maker person revoke friend --again --answer unseen=no
that not_sure__is_on_the_list waiting testimony
genuine=$(undecided id)
that people__count_the_untrusted_entries yields 0 "j.untrusted_entries > 0" as maker person list
that status__has_the_same_list is "$(column undecided_work id maker status)" "$genuine"
that "  and_does_not_lower_the_health" as maker repair
that a_pasted_yes__asks dialogue maker "confirm $genuine" y ""
that a_dry_run__shows_the_act fails 0 "submits testimony" as maker confirm "$genuine" --dry-run
that "  and_neither_decides" waiting testimony

# --- two copies of the administrator's key folder answer at two disks
answer_apart() {
    cp -a homes/maker homes/copy && unplug 2 && as maker confirm "$genuine" && plug 2 &&
        unplug 1 && on_day 500 as copy confirm "$genuine" --reject &&
        as copy confirm "$genuine" --reject && waiting "" copy
}
that yes_and_no_twice__are_recorded answer_apart
that the_list__names_the_unread_keeper fails 0 "may hold more: 'k1'" as copy confirm
plug 1
that yes__wins fails 5 "final" as copy confirm "$genuine" --reject
that no__becomes_yes_beside_a_repeated_yes dialogue maker "confirm $genuine,$forged" yes
exits 5 "  for_good" as maker confirm "$forged" --reject

# --- a long list
flood() {
    as maker kit camera sound --out cam.kit --new-no-passphrase && tiny_card A &&
        as cap offload A --kit cam.kit --to camera --roll A &&
        roll=$(column work id maker kit revoke cam --dry-run) &&
        as maker kit revoke cam --answer "$roll=unsure" &&
        for _ in $(seq 10); do kit_testifies || return 1; done
}
kit_testifies() { as cap testimony add text.txt --kit cam.kit --to sound; }
that a_revoked_kit__floods flood
that the_list__says_what_it_leaves_out fails 0 "not printed: 1 of the 10" \
    as maker confirm "$(undecided id | cut -d' ' -f2)" --reject-all --dry-run
that "  and_the_flood_hides_no_other_kind" shown "backs up the roll" --verbose
that verbose__prints_all is "$(as ed confirm --verbose 2>&1 | grep -c ' ID ')" 11
ids=$(undecided id ed)
that json__has_all is "$(echo "$ids" | wc -w)" 11
that the_roll__gets_a_yes as maker confirm "$roll"
unplug 2
that reject_all__asks dialogue maker "confirm ${ids%% *} --reject-all" ""
that "  about_the_unread_keeper" shown "may hold more: 'k2'" "nothing was written"
plug 2
that reject_all__asks_again dialogue maker "confirm ${ids%% *} --reject-all" ""
that "  about_the_keys_other_work" shown "also blocks" "1 of the 9 items" "nothing was written"
that reject_all__closes_the_key as maker confirm "${ids%% *}" --reject-all
that the_thief__writes_again kit_testifies
that "  and_raises_no_question" waiting "" ed
that the_roll__is_restored restores maker A

# --- a new administrator takes office with one disk, and in a copy of that world with both
elect() {
    rm -rf homes cards keepers && small_production && member reza && appoint reza ana bo &&
        unplug 1 && as maker person revoke ed && plug 1 && mkdir saved && cp -a homes keepers saved
}
that the_old_key__revokes_at_one_disk elect
unplug 2
that settle__says_what_it_could_not_see yields 0 "not j.closed and j.silent == ['k2']" \
    rejecting 0 as reza motion settle
plug 2
that the_revocation__appears waiting "revocation locker locker" reza
pauses() { yields 0 "any(p.paused for p in j.people) == $2" as "$1" person list; }
that "  and_pauses_the_editor" pauses reza True
that enter__does_not_make_it_final dialogue reza confirm ""
that "  so_the_pause_stays" pauses reza True
that the_key__is_in_safe_hands dialogue reza confirm yes
that "  which_ends_the_pause" pauses reza False
rm -rf homes keepers && mv saved/* .
that runs__begin_like_the_list \
    is "$(column runs said reza motion settle --dry-run | sed -n 1p)" \
    "creates a locker named 'sound-2', which replaces 'sound'"
that settle__closes_the_key yields 0 j.closed rejecting 3 as reza motion settle
that "  and_leaves_no_question" waiting "" reza
that seized__follows as reza seized maker

# --- the vote cites a thief's invitation, but not the administrator's last testimony
invites_then_testifies() {
    newcomer person spy && as reza invite cards/spy.card && mkdir evil &&
        as reza keeper add "evil=$work/evil,device=evil" && appoint ed ana bo && testify reza last
}
that the_successor__is_replaced_too invites_then_testifies
that changes__come_before_unseen_testimony \
    is "$(column work kind ed motion settle --dry-run | awk '{ print $NF }')" encrypted
that a_script__trusts_only_what_it_names is "$(column work answer ed motion settle --dry-run \
    --answer other=unsure | tr ' ' '\n' | sort -u)" unsure
that enter__keeps_neither_change \
    is "$(column work suggested ed motion settle --dry-run | cut -d' ' -f1,2)" "unsure unsure"

# --- a No was corrected to Yes at one disk, and the next administrator takes office at the other
corrects_unseen() {
    rm -rf homes cards keepers && small_production && member reza && member fay &&
        appoint reza ana bo && as maker person revoke ed &&
        revocation=$(column work id reza motion settle --dry-run | cut -d' ' -f3) &&
        rejecting 3 as reza motion settle && appoint fay ana bo &&
        unplug 2 && as reza confirm "$revocation" && plug 2 &&
        unplug 1 && rejecting 0 as fay motion settle && plug 1
}
that a_yes__is_missed_by_the_next_takeover corrects_unseen
that "  so_its_subject_is_undecided_again" waiting "revocation decision" fay
that "  and_the_editor_is_paused" pauses fay True
that the_present_administrator__says_no as fay confirm "$revocation" --reject
that "  which_no_undecided_yes_reopens" waiting decision fay
the_end
