#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Any keeper leads to the film: added and moved folders are followed at once (DEED-26), any folder
# can be named (DEED-27), a second invitation adds keepers (BACK-7), and misplaced files are read.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

as() {
    who=$1
    shift
    "$SAFELIGHT" --home "$work/$who" "$@"
}
add() { mkdir -p "keepers/$1" && abroad keeper add "k$1=$work/keepers/$1,device=d$1"; }
member() {
    as "$1" person new --name "$1" --out "$1.card" --no-passphrase &&
        abroad invite "$1.card" --grant camera && as "$1" person accept "$1.invite"
}
reads() { rm -rf out && as "$1" restore camera/A001 out && cmp card/CLIP/A.MXF out/CLIP/A.MXF; }
old_editor() { rm -rf ed && cp -a ed.old ed; }
unchanged() { cmp ed/productions/film/vault.txt ed.old/productions/film/vault.txt; }
recovers() {
    rm -rf back && as back person restore --keeper "$1" --words-fd 3 --no-passphrase 3<phrase &&
        reads back
}
setup() {
    found 2 1 && member ed && member thief && mkdir -p card/CLIP away &&
        head -c 3000 /dev/urandom >card/CLIP/A.MXF && offload card &&
        abroad person words --way-back &&
        abroad person words 2>&1 | grep -E '^ +[0-9]+\. ' >phrase &&
        cp -a ed ed.old && cp -a abroad second && cp -a abroad third
}
that the_story__has_a_production setup

# --- k1 knows of k3, and only k3 knows of k4 and its move
chain() {
    add 3 && mv keepers/1 away && rm -r keepers/2 && abroad keeper lost k1 &&
        abroad keeper lost k2 && add 4 &&
        mv keepers/4 keepers/moved && abroad keeper move k4 "$work/keepers/moved" &&
        mv away/1 keepers
}
that keepers__are_added_while_others_are_away chain
that kit__is_made_by_a_stale_key_folder as second kit camera --out cam.kit --new-no-passphrase
that kit__has_the_last_keeper_at_its_last_address grep -q keepers/moved cam.kit
mv keepers/moved away
that kit__is_made_while_the_moved_disk_is_away as third kit camera --out b.kit --new-no-passphrase
that kit__has_its_last_address_too grep -q keepers/moved b.kit
mv away/moved keepers
rm -r keepers/1
mv keepers/3 away
that remembered_move__is_followed_when_nothing_else_answers reads third
mv away/3 keepers

# --- a blank disk at the path of a lost one
mkdir keepers/1
that add__refuses_the_name_of_a_lost_keeper leaves 5 abroad keeper add "k1=$work/keepers/1"
that add__proposes_another heard "keeper add k1-2=$work/keepers/1"
asks_for_no_disk() { ! abroad "$@" 2>&1 | grep "plugged in"; }
that fill__asks_for_no_lost_disk asks_for_no_disk keeper fill k1
that list__asks_for_no_lost_disk asks_for_no_disk keeper list

# --- every keeper that the editor and the recovery record know is gone
that phrase__works_with_an_added_keeper recovers keepers/3
that restore__says_how_to_name_a_folder says "keeper choose NAME FOLDER" reads ed
that invitation__is_written_again abroad invite ed.card --out again.invite
mv keepers unplugged
that invitation__is_accepted_again as ed person accept again.invite --yes
mv unplugged keepers
that invitation__has_added_its_keepers reads ed

id=$(ls keepers/3)
mkdir -p "empty/$id" forged other/1 other/2
cp -a keepers/moved/* "forged/$id"
as stranger init film --no-passphrase --need 1 --locker camera --keeper "a=$work/other/1" \
    --keeper "b=$work/other/2" >/dev/null 2>&1
old_editor
for folder in empty forged other/1; do
    that "choose__refuses $folder" leaves 3 as ed keeper choose k3 $folder
    that "  and_says_why" heard "empty, damaged or of another production"
done
that choose__has_changed_nothing unchanged

mv keepers/3 mirror && mv keepers/moved away
that phrase__works_with_a_copy_in_another_folder recovers "mirror/$id"
that choose__names_the_keeper_that_it_found says "keeper choose k3" as ed keeper choose k1 mirror
old_editor
that choose__takes_an_unknown_keeper as ed keeper choose k3 mirror
that choose__leads_to_the_film reads ed
exits 1 choose__drops_the_labels grep device=d3 ed/productions/film/vault.txt
cp -a mirror keepers/3
that invitation__is_accepted_once_more as ed person accept again.invite --yes
that invitation__replaces_no_working_address grep -q mirror ed/productions/film/vault.txt
that choose__can_be_undone as ed keeper choose k3 keepers/3
that choose__brings_the_labels_back grep -q device=d3 ed/productions/film/vault.txt
that choose__has_renamed_nothing test -d "mirror/$id"
old_editor
mv "keepers/3/$id" keepers/1
that unknown_disk__is_found_at_the_path_of_an_old_one reads ed
mv "keepers/1/$id" keepers/3

# --- only k3 is connected, and its one shard is not in its place
shard=$(find keepers/3 -type f -size +1000k)
file=${shard##*/} prefix=${shard%/*}
reads_from() { # FROM TO
    mv "$1" "$2" && reads abroad && says "${2##*/}" abroad repair --dry-run
    result=$?
    mv "$2" "$1" && return "$result"
}
that duplicate_folder__is_read_and_named reads_from "$prefix" "$prefix (1)"
that conflict_copy__is_read_and_named reads_from "$shard" "$shard (conflicted copy)"
that duplicate_journal__is_read_and_named reads_from "keepers/3/$id/s" "keepers/3/$id/s 2"
mkdir "keepers/3/$id (1)"
that duplicate_keeper__is_read reads_from "keepers/3/$id/f" "keepers/3/$id (1)/f"
rmdir "keepers/3/$id (1)"
cp -a keepers/3/. keepers/1
flip "$shard" 5000
that second_copy__replaces_a_rotten_file reads abroad
: >"$shard"
that second_copy__replaces_a_truncated_file reads abroad
mv "$shard" "$prefix/.$file.icloud"
that second_copy__replaces_a_missing_file reads abroad
for entry in keepers/3/*/s/*/*; do head -c 65536 /dev/zero >"$entry"; done
that second_copy__replaces_rotten_entries reads second
cp -a "keepers/1/$id/s" "keepers/3/$id"
rm -r keepers/1
that placeholder__is_named says ".$file.icloud" reads abroad

# --- a revoked member invites to a keeper that has not heard of the revocation
revoked_invites() {
    abroad person revoke thief && mv keepers/3 current && old_editor &&
        as ed keeper choose k3 current && as ed ls && mv current away &&
        mv mirror keepers/3 && as thief keeper choose k3 keepers/3 &&
        as thief invite ed.card --out false.invite
}
that revoked_member__writes_an_invitation revoked_invites
that invitation__of_a_revoked_key_is_refused leaves 5 as ed person accept false.invite --yes
that "  and_says_why" heard "the key that wrote this invitation is revoked"
that invitation__of_a_revoked_key_changes_no_address grep /current ed/productions/film/vault.txt
the_end
