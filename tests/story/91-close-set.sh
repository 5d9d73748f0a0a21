#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: no withdrawal of consent is missed while a film changes to a new set of disks,
# even by people who have not heard of it. Two sockets are enough (SHOOT-9, DEED-35, DEED-36).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/sets.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"

allow() { # TEXT: submits it, and saves its id
    echo "They came $1." >text.txt
    as maker testimony add text.txt --to camera |
        grep -oE '[0-9a-f]{12}' | head -n 1 >"$1.id" &&
        as maker testimony sort "$(cat "$1.id")" --heard self --may court
}
withdraw() { as "$1" testimony sort "$(cat "$2.id")" --may nobody; }
export_by() { rm -rf out && as "$1" testimony export --for court --out out; }
lacks() { export_by "$1" && grep -rq "came often" out && ! grep -rq "came $2" out; }
close_set() { as maker keeper fill --close-set; }
set_up() {
    first_set && allow often && allow early && allow late &&
        cp -a homes/friend homes/writer && cp -a homes/friend homes/reader
}
that "the_story__has_testimony" set_up

# --- a set in a cupboard blocks nothing
prepare() { second_set --in-advance --out both.kit --new-no-passphrase; }
only ad
that "an_absent_new_disk__is_asked_for" fails 6 "disk 'e' is not connected" prepare
only de
that "the_next_disk__is_added_by_itself" fails 6 "disk 'f' is not" \
    as maker keeper add --new-set --in-advance "$(disk e)" --with d --with f
that "  and_there_is_no_kit_yet" test ! -e both.kit
only df
that "the_last_disk__completes_the_set" prepare
only abgh
that "a_spare_set__is_not_needed_to_export" export_by maker
that "a_spare_set__is_not_skipped" \
    fails 5 "set 2 of disks is prepared" as maker keeper add --new-set "$(disk g)" "$(disk h)"
only bc
that "a_spare_set__is_not_needed_to_withdraw" withdraw friend early

# --- both sets count until the closing
only de
that "a_backup__does_not_wait_for_the_closing" shoot both.kit A001
that "the_new_set_alone__cannot_export" fails 6 "--close-set" export_by maker
failing() ( # DISKS CONNECTED COMMAND...: afterwards, everything is as before
    only "$2" && mkdir saved && cp -a homes keepers saved || exit 1
    trap 'chmod -R u+rwx keepers && rm -r homes keepers && mv saved/* . && rmdir saved' EXIT
    for folder in keepers/["$1"]/*/s; do mkdir -p "$folder/00" && chmod 0 "$folder/00"; done
    shift 2 && "$@"
)
closes_without_a() {
    fails 6 "keeper lost a" close_set && ! grep "Plug in" .heard &&
        as maker keeper lost a && as maker keeper lost b --asked && close_set
}
joins_old_set() {
    says "joins set 1" as maker keeper add "$(disk g),set=1" && heard "keep disk 'a'" &&
        ! grep "'a' is elsewhere" .heard
}
if [ "$(id -u)" != 0 ]; then
    that "a_failing_disk__is_not_asked_for" failing a ade fails 6 "together: 'b', 'd'" close_set
    that "failing_disks__can_be_given_up" failing ab abcde closes_without_a
    that "a_new_keeper__can_join_the_failing_disks_set" failing a ag joins_old_set
fi
only ade
that "one_old_disk__does_not_close" fails 6 "Plug in together: 'b', 'd'" close_set
that "  and_either_other_one_will_do" \
    yields 6 "j.any_of == ['b', 'c']" as maker keeper fill --close-set
only bd
that "one_new_disk__does_not_close" fails 6 "Plug in together: 'd', 'e'" close_set
only de
that "  and_the_export_still_waits" leaves 6 export_by maker
that "two_of_each__close" close_set
only ef
that "the_new_set__has_the_old_withdrawal" lacks maker early

# --- people who know only the old set
only bc
that "a_withdrawal_at_the_old_set__is_no_success" fails 6 "only 0 of 3" withdraw writer late
only de
that "a_withdrawal_at_the_new_set__succeeds" withdraw writer late
only ac
that "the_old_set_alone__cannot_export" fails 6 "only 0 of 3" export_by reader
only ef
that "the_new_set_alone__exports" lacks reader late
only ag
that "a_new_disk__joins_the_current_set_whatever_is_connected" \
    says "joins set 2" as maker keeper add "$(disk g)" --dry-run # AWAY-5
only c
that "a_full_set's_disk__is_enough_for_a_new_locker" as maker locker new sound # LATER-6
the_end
