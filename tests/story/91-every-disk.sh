#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: every connected disk is read (AWAY-1), and no command that promises all rolls
# succeeds while absent keepers may hide one (AWAY-6).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/sets.sh"
. "$SL_SOURCE/tests/story/result.sh"

clone() { rm -rf "homes/$2" && cp -a "homes/$1" "homes/$2"; }
# saves CODE ROLLS KEEPERS WHO ARGUMENT...: KEEPERS are named as those that may hold more.
saves() {
    code=$1 rolls=$2 named=$3 reader=$4 && shift 4 && rm -rf out
    test="said('later-rolls-unlisted', keepers=str(list('$named'))[1:-1])"
    [ -n "$named" ] || test="not said('later-rolls-unlisted')"
    yields "$code" "$test" as "$reader" restore "$@" out &&
        is "$(find out -name '*.wav' | sed 's|.*/||; s|\.wav||' | sort | xargs)" "$rolls"
}
reports() { rm -rf out && mkdir out && leaves "$1" as "$2" report camera --kind json --out out; }

# Reading commands copy entries between disks, so most cases start again from stored ones.
store() { only abcdefghi && rm -rf "$1" && cp -a keepers "$1"; }
afresh() { # STORE DISKS: the reader's key folder has seen only the first roll
    rm -rf keepers ./?.away && cp -a "$1" keepers && only "$2" && clone early reader
}
loses() { for name; do as reader keeper lost "$name" || return 1; done; }

set_up() {
    first_set && as maker kit camera --out one.kit --new-no-passphrase && shoot one.kit A1 &&
        clone maker early && only ab && shoot one.kit A2 && store one-set
}
that the_story__has_a_roll_that_c_lacks set_up

# --- one set
afresh one-set bc
that one_disk_away__is_no_fault saves 0 "A1 A2" "" reader --all
that "  nor_in_a_report" reports 0 reader
afresh one-set ac
rm -r keepers/a/*/*
that an_emptied_disk__is_not_read saves 6 A1 b reader --all
afresh one-set c
that two_disks_away__let_new_rolls_only_warn saves 0 A1 ab reader --all --new
that "  and_a_dry_run" \
    yields 0 "said('later-rolls-unlisted') and j.unread_keepers == ['a', 'b']" \
    as reader restore --all --dry-run
that "  and_do_not_concern_a_named_roll" saves 0 A1 "" reader camera/A1
that "  but_fail_the_whole_film" saves 6 A1 ab reader --all
that "  and_a_locker" saves 6 A1 ab reader camera
that "  and_a_pattern" saves 6 A1 ab reader "camera/A?"
that "  and_a_report" reports 3 reader
confirms() { loses a && as reader keeper lost --asked && saves 6 A1 b reader --all; }
that a_lost_disk__may_leave_the_last_copy_elsewhere confirms
replaced() {
    only ci && as reader keeper add "$(disk i)" --replaces a && saves 6 A1 b reader --all
}
that "  also_after_a_replacement" replaced
met() { only bci && as reader keeper fill c && only ci && saves 0 "A1 A2" "" reader --all; }
that "  until_that_disk_is_read" met
afresh one-set bci
clone early spare
gone() { # DISKS WHO [OPTION...]
    test="[k.name for k in j.copies.keepers if k.place == 'gone'] == list('$1')" who=$2 && shift 2
    yields 0 "$test" as "$who" status "$@"
}
kit_has_gone() { # DISKS
    as spare kit camera --out "new-$1.kit" --new-no-passphrase &&
        gone "$1" "crew-$1" --kit "new-$1.kit"
}
that a_replacement__raises_no_false_alarm \
    yields 0 "not said('news-lost')" as reader keeper add "$(disk i)" --replaces a
that a_replaced_disk__stops_counting \
    yields 0 "[k.name for k in j.keepers if k.lost] == ['a']" as reader status
that "  also_in_another_key_folder" gone a spare
that "  where_it_still_counts_for_news" \
    yields 0 "not any(k.lost for k in j.keepers)" as spare status
that "  and_in_a_kit_from_there" kit_has_gone a
found_elsewhere() {
    mv keepers/i i.moved && as spare keeper choose i "$work/i.moved" && gone a spare
}
that "  and_with_the_new_disk_at_another_path" found_elsewhere
mv i.moved keepers/i && as spare keeper choose i "$work/keepers/i" >/dev/null 2>&1
refilled() { only abci && as "$1" keeper fill a && only bci && gone "" "$1"; }
that "  until_it_is_filled" refilled reader
that "  in_each_key_folder" refilled spare
that "  and_for_later_kits" kit_has_gone ""
that "  but_none_replaces_itself" leaves 2 as reader keeper add "$(disk i)" --replaces i
afresh one-set ci
that two_silent_disks__may_hide_news \
    yields 0 "said('news-lost', keepers=str(['a', 'b'])[1:-1])" \
    as reader keeper add "$(disk i)" --replaces a
afresh one-set c
all_lost() { loses a b && saves 0 A1 "" reader --all; }
that lost_disks__hide_nothing all_lost

# --- a set that the reader and disk c have never heard of
later_set() {
    afresh one-set abdef && second_set --out two.kit --new-no-passphrase && only de &&
        shoot two.kit B1 && store two-sets
}
beside_c() { afresh two-sets c && cp -a "$1" keepers/a; } # FOLDER: it is mounted where a was
that the_story__has_a_second_set later_set
beside_c two-sets/d
that an_unknown_disk__is_read_beside_a_known_one saves 0 "A1 B1" "" reader camera/A1 camera/B1
that "  and_is_remembered" yields 0 "not said('keeper-added')" as reader ls camera
beside_c two-sets/d
that "  and_can_be_named" leaves 0 loses d
beside_c two-sets/d && cp -a two-sets/d/. keepers/c
that "  also_beside_its_clone" saves 0 B1 "" reader camera/B1
beside_c two-sets/d && chmod -R a-w homes/reader
that "  also_with_a_read_only_key_folder" saves 0 B1 "" reader camera/B1
chmod -R u+w homes/reader && afresh two-sets c
mounted() {
    # shellcheck disable=SC2016 # The inner shell expands it.
    unshare -rm sh -c 'mount -t tmpfs none /media && mkdir /media/d &&
        mount --bind d.away /media/d && "$0" --home homes/reader restore camera/B1 top' "$SAFELIGHT"
}
if unshare -rm mount -t tmpfs none /media 2>/dev/null; then
    that "  also_at_the_top_of_a_volume" mounted
else
    skip "  also_at_the_top_of_a_volume" "there is no mount namespace"
fi

# --- other disks on the table
mentions() { # KINDS: of the messages about keepers that a list of the rolls brings
    yields 0 "' '.join(kind for kind in ('keeper-added', 'keepers-unused', 'disk-not-searched')
                       if said(kind)) == '$1'" as reader ls camera
}
another_film() {
    mkdir x y && as stranger init other --need 1 --locker camera --no-passphrase \
        --keeper "x=$work/x,device=x" --keeper "y=$work/y,device=y" &&
        beside_c x && touch "keepers/a/$(printf %032d 1)" && mentions ""
}
that another_films_disk__is_passed_over another_film
unannounced() { # The folder keeps one entry of the film, but not the one that added it.
    afresh one-set bcg && clone early thief && as thief keeper add "$(disk g)" &&
        mv keepers/g loot || return 1
    find loot -path '*/s/*' -type f >entries
    while read -r entry; do
        afresh one-set c && cp -a loot keepers/a &&
            find keepers/a -path '*/s/*' -type f ! -name "${entry##*/}" -delete &&
            mentions keepers-unused && return 0
    done <entries
    return 1
}
that a_keeper_that_no_entry_adds__is_not_used unannounced
if [ "$(id -u)" != 0 ]; then
    beside_c two-sets/d && chmod 0 keepers/a/*
    that an_unreadable_disk__is_named mentions disk-not-searched
    chmod u+rwx keepers/a/*
else
    skip an_unreadable_disk__is_named "root reads everything"
fi

# --- a renamed folder
afresh two-sets ade
id=$(ls keepers/a) && mv "keepers/a/$id" "keepers/a/Film backup"
names_it="said('keeper-renamed', keeper='a', wanted='$id')"
names_it="$names_it and not said('keeper-renamed', keeper='b')"
that a_renamed_folder__gets_its_name_back \
    yields 0 "$names_it and j.keepers[0].away" as maker keeper list
that "  also_in_the_status" yields 0 "$names_it" as maker status
that "  also_if_it_is_chosen_as_another_keeper" \
    yields 3 "$names_it" as maker keeper choose b "$work/keepers/a/Film backup"
cp -a "keepers/a/Film backup" "keepers/a/$id"
that "  but_not_beside_its_original" yields 0 "not said('keeper-renamed')" as maker keeper list

# --- closed and prepared sets
afresh two-sets ade
that a_closed_set__hides_nothing saves 0 "A1 A2 B1" "" maker --all
only a
that an_old_set__is_not_the_whole_locker saves 6 "A1 A2" def maker camera
that "  nor_all_of_a_pattern" saves 6 A1 def maker 'camera/[AB]1'
prepares() {
    only adegh && as maker keeper add --new-set --in-advance "$(disk g)" "$(disk h)" \
        --out three.kit --new-no-passphrase && only ade
}
that the_story__has_a_prepared_set prepares
that a_prepared_set__may_hide_rolls saves 6 "A1 A2 B1" gh maker --all
that "  but_is_no_fault_in_a_report" reports 0 maker
that "  nor_in_a_list" quietly as maker ls camera
store three-sets && beside_c three-sets/g
that a_key_folder__learns_of_two_sets_at_once \
    yields 0 "said('keeper-added', keeper='d') and said('keeper-added', keeper='g')" as reader ls
the_end
