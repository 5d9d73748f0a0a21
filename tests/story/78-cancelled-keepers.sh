#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a keeper whose addition or move is undecided or rejected gets no data and is
# not counted or passed on, but a wrong cancellation loses nothing (ARREST-4).
# shellcheck disable=SC2154 # $work is set by vault.sh
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/votes.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"

place() { mkdir -p "keepers/$1" && echo "$work/keepers/$1,device=$1"; }
snapshot() { find "$@" -type f | sort | cksum; }
knows() { grep -q "^keeper .*$2\$" "homes/$1/productions/film/vault.txt"; }
cancelled() { # WHO: the last parts of the cancelled keepers' addresses
    as "$1" --json keeper list 2>/dev/null | python3 -c 'import json, sys
keepers = json.load(sys.stdin)["keepers"]
print(*sorted(k["place"].split("/")[-1] for k in keepers if k["cancelled"]))'
}
item() { # TEXT: the ID of the old administrator's item that mentions it
    python3 -c 'import json, sys
print(*(i["id"] for i in json.load(open("items"))["work"]
        if i["kind"] == "keeper" and sys.argv[1] in str(i["acts"])), sep=",")' "'$1'"
}
offloads() { # WHO ROLL OPTION...
    crew=$1 roll=$2
    shift 2
    tiny_card "$roll" && as "$crew" offload "$roll" --to camera --roll "$roll" "$@"
}
joins() {
    newcomer person "$1" && as ed invite "cards/$1.card" --grant camera &&
        as "$1" person accept "cards/$1.invite" --yes
}
prepare() {
    small_production && opens ed camera ana bo &&
        as maker keeper add "attic=$(place attic)" && as maker keeper add "barn=$(place barn)" &&
        as maker keeper add "shed=$(place shed)" --replaces k1 && offloads ed A1 &&
        mv keepers/2 keepers/lair && as maker keeper move k2 "$work/keepers/lair" &&
        as maker keeper add --new-set "s1=$(place s1)" "s2=$(place s2)" --in-advance &&
        appoint ed ana bo && mv keepers/barn away && as ed check-in && mv away keepers/barn &&
        cp -a homes/ed homes/preview && as preview --json motion settle --dry-run >items &&
        knows ana lair && cp -a keepers/lair keepers/2
}
that production__is_prepared prepare
k1_is() { yields 0 "[k.place for k in j.copies.keepers if k.name == 'k1'] == ['$1']" as ed status; }
that replacement__is_followed k1_is gone
that question__shows_the_address grep -q "keeper 'k2' to [^\"]*/lair" items

# --- Cancelling
suspects="keepers/attic keepers/shed keepers/lair keepers/s1 keepers/s2"
untouched() {
    # shellcheck disable=SC2086 # a list of folders
    is "$(snapshot $suspects)" "$before"
}
mv keepers/barn away
that settle__tells_to_replace_kits fails 0 "still write to it" as ed motion settle --answer \
    "$(item attic)=no,$(item barn)=unsure,$(item shed)=no,$(item k2)=no,$(item s1)=no"
# They got the revocation (ASK-4), and get nothing after it.
# shellcheck disable=SC2086 # a list of folders
before=$(snapshot $suspects)
rm -r away/*/s/* && mv away keepers/barn && barn=$(snapshot keepers/barn)
that trustee__learns_of_it is "$(cancelled ana)" "attic barn s1 s2 shed"
that cancelled_replacement__has_no_effect k1_is here
that cancelled_move__is_undone knows ana keepers/2
that kit__is_made as ed kit camera --out new.kit --name new --new-no-passphrase
that kit__offloads offloads cap B1 --kit new.kit
that send__waits_for_nothing as ed send
that fill__is_refused yields 5 "said('keeper-cancelled', keeper='attic')" as ed keeper fill attic
that status__explains yields 0 "any(k.name == 'attic' and k.cancelled for k in j.keepers)" \
    as ed status
mv keepers/2 away
exits 7 cancelled_keepers__make_no_card_safe offloads ed B2
exits 7 cancelled_keepers__make_no_old_roll_safe as ed check camera/A1
mv away keepers/2
that spool__reaches_the_others as ed send
that copy__is_made as ed home abroad --out homes/copy --new-no-passphrase
exits 1 copy__lacks_them knows copy attic
that nothing__was_written_there untouched
that spool__did_not_go_there is "$(snapshot keepers/barn)" "$barn"
mv keepers away
exits 6 questions__need_a_keeper as ed confirm # Only a cancelled server is an exception (ASK-4).
mv away keepers

# --- Only a wrongly cancelled disk has the footage
mkdir shelf && mv keepers/attic keepers/barn keepers/shed keepers/s1 keepers/s2 shelf
that newcomer__joins joins nima
that invitation__lacks_them is "$(cancelled nima)" ""
exits 1 invitation__has_no_such_address knows nima attic
mkdir shards && mv keepers/1/*/f shards/1 && mv keepers/2/*/f shards/2
that folder__can_be_named as copy keeper choose attic shelf/attic
that named_folder__is_read restores copy A1
that named_folder__stays_cancelled is "$(cancelled copy)" attic
mv shelf/* keepers
that unknown_folder__is_read restores nima A1
exits 4 fill__reports_the_rolls_whose_shards_were_moved_away as ed keeper fill k1
mv keepers/attic keepers/barn keepers/shed shelf
that fill__has_copied_from_it restores nima A1
mv shelf/* keepers
for n in 1 2; do cp -an "shards/$n/." "$(echo "keepers/$n"/*/)f"; done

# --- Notes in the key folder
that choice__overrides_a_cancelled_move as nima keeper choose k2 keepers/lair
that choice__stays is "$(as nima ls >/dev/null 2>&1 && knows nima lair && echo yes)" yes
echo damaged >homes/ana/productions/film/asked/cancelled.age
that damaged_marks__are_rebuilt is "$(cancelled ana)" "attic barn s1 s2 shed"

# --- The ways back
that yes__is_given as ed confirm "$(item barn)"
that folder__is_added_again as ed keeper add "attic=$(place attic)"
that folder__keeps_its_data is "$(find keepers/attic -mindepth 1 -maxdepth 1 -type d | wc -l)" 1
that name__is_used_again as ed keeper add "shed=$(place new-shed)"
that repair__ends_well as ed repair
that set__gets_the_number_and_names as ed keeper add --new-set "s1=$(place t1)" "s2=$(place t2)" \
    --in-advance
exits 1 set__is_not_the_third grep set=3 homes/ed/productions/film/vault.txt
that trustee__follows as ana requests
that trustee__has_the_new_keeper knows ana "shed $work/keepers/new-shed"
for person in ed ana; do
    that "others__stay_cancelled $person" is "$(cancelled $person)" "s1 s2 shed"
done
the_end
