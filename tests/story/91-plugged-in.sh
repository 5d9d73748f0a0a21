#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: whoever names nothing is asked at the terminal, and nobody else is. Cards and
# disks are found where they are plugged in: folders, mounted for this test alone.
if [ -z "${SL_OWN_MOUNTS:-}" ]; then
    export SL_OWN_MOUNTS=1
    unshare -m true 2>/dev/null && exec unshare -m sh "$0"
    unshare -Urm true 2>/dev/null && exec unshare -Urm sh "$0"
    echo "1..0 # SKIP this machine lets nobody mount a folder for a test"
    exit 0
fi
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"
cheap_scrypt

# What is plugged into this machine is hidden, also the loop devices of other tests.
for top in /media /run/media /mnt /sys/class/block; do
    [ ! -d $top ] || mount -t tmpfs none $top || exit 1
done
plug() { mkdir -p "/media/ana/$1" "$work/$1" && mount --bind "$work/$1" "/media/ana/$1"; }
unplug() { umount "/media/ana/$1"; }
# asked CODE COLUMNS ANSWER... -- WORD...: the command, at a terminal; what it said is in .heard
asked() {
    want=$1
    shift
    python3 "$SL_SOURCE/tests/story/terminal.py" answers "$@" >.heard
    got=$?
    [ "$got" = "$want" ] || { echo "exit $got, not $want:"; cat .heard; return 1; }
}
# hears TEXT: as `heard`, wherever the lines are broken
hears() { tr -d '\r' <.heard | tr -s '\n ' ' ' | grep -qF -- "$1" || { cat .heard; return 1; }; }
silent() { ! grep -F -- "$1" .heard; }

that "cards__none" leaves 3 "$SAFELIGHT" cards
that "offload__without_words_or_a_card" asked 3 80 -- "$SAFELIGHT" offload
that "offload__says_that_there_is_none" hears "safelight cards"

clip card/XDROOT/Clip/A004C001_260308AB.MXF 3
clip card/XDROOT/Clip/A004C002_260308AB.MXF 4
plug card
that "cards__has_maker_clips_and_size" says "Sony XDCAM (XDROOT); clips 2, files 2, 7.3 MB" \
    "$SAFELIGHT" cards
"$SAFELIGHT" --json cards >cards.json
that "cards__are_told_to_machines" python3 -c 'import json
one, = json.load(open("cards.json"))["plugged"]
assert one["folder"] == "/media/ana/card" and one["card"] and one["roll"] == "A004", one
assert (one["clips"], one["bytes"]) == (2, 7 << 20), one'

# --- offload, with a kit on a stick
found 3 2 >/dev/null
mkdir stick && abroad kit camera --out stick/cam.kit --new-no-passphrase >/dev/null
is_card() { # true|false FILE
    rm -rf other/* && mkdir -p "other/$(dirname "$2")" && echo x >"other/$2" || return 1
    if $1; then expected=2; else expected=0; fi
    with_json "$expected" abroad send --parcels /media/ana/other/out --dry-run &&
        { ! $1 || heard_kind parcels-folder; } &&
        "$SAFELIGHT" --json cards | grep -E "/other\", ?\"card\": ?$1"
}
plug other
that "cards_and_parcels__agree_on_an_empty_dcim" is_card false DCIM/Camera/.nomedia
that "cards_and_parcels__agree_on_an_unknown_camera" is_card true DCIM/100OTHER/1.JPG
that "cards_and_parcels__agree_on_one_loose_clip" is_card true take.braw
that "cards_and_parcels__agree_on_an_unknown_recorder" is_card true NINJAV_S001_S001_T001.MOV
that "cards_and_parcels__agree_on_a_folder_of_videos" is_card false Videos/holiday.mp4
that "parcels__warn_of_those_videos" heard_kind parcels-beside-clips
that "courier__carries_none_of_them" \
    with_json 2 abroad send --parcels /media/ana/other/out --courier --dry-run
mkdir other/empty
that "a_keeper__does_not_travel_with_them" \
    with_json 5 abroad keeper add --dry-run new=/media/ana/other/empty
holds_no_key() { # FOLDER: it is somewhere else on the same disk
    cp -R "$1" other/empty && with_json 5 abroad home abroad --out /media/ana/other/key \
        --new-no-passphrase && rm -r other/empty/* && "$SAFELIGHT" cards --private /media/ana/other
}
that "a_disk_with_a_keeper_in_a_folder__gets_no_key" holds_no_key keepers/1
private() { # CODE FILE...: of a plugged-in disk with these files
    expected=$1
    shift
    mkdir -p edit && rm -rf edit/* && (cd edit && mkdir -p "$(dirname "$1")" && touch "$@") &&
        leaves "$expected" "$SAFELIGHT" cards --private /media/ana/edit
}
plug edit
that "a_recorder_s_disk__gets_no_footage" private 5 DJI_0001.MP4
that "an_editing_disk__may_have_one_cut" private 0 roughcut.mp4
that "an_editing_disk__may_have_a_loose_clip" private 0 project/notes.txt DJI_0001.MP4
own() { "$SAFELIGHT" --home own "$@"; }
clip_by_clip() {
    rm -rf edit/* && mkdir own-a own-b && clip pair/DCIM/100CANON/MVI_0001.MP4 1 &&
        clip pair/DCIM/100CANON/MVI_0002.MP4 1 &&
        own init clips --need 1 --locker camera --no-passphrase \
            --keeper "a=$work/own-a,device=a" --keeper "b=$work/own-b,device=b" &&
        leaves 7 own offload pair --to camera --roll TWO || return 1
    for n in 1 2; do
        own restore "camera/TWO/DCIM/100CANON/MVI_000$n.MP4" /media/ana/edit || return 1
    done
}
that "an_editing_disk__is_no_card_after_one_restored_clip" clip_by_clip
unplug edit
abroad send --parcels parcels --courier >/dev/null 2>&1
that "a_disk_with_a_courier_s_folder__gets_no_key" holds_no_key parcels
touch other/letter.odt other/memo.m4a
that "cards__counts_the_clips_of_an_ordinary_disk" \
    yields 0 "j.plugged[0].other_clips == 2 and not j.plugged[0].card" \
    "$SAFELIGHT" cards --only /media/ana/other
umount /media/ana/card
that "offload__takes_no_ordinary_disk_on_enter" asked 3 80 "" -- "$SAFELIGHT" offload
that "offload__takes_it_after_a_yes" \
    asked 130 80 yes ^C -- "$SAFELIGHT" --home "$work/here" offload --kit stick/cam.kit
that "offload__asks_for_its_roll_then" hears "name of the roll"
plug card
unplug other
export SAFELIGHT_HOME="$work/here" # of this machine
that "offload__without_a_kit" asked 3 80 -- "$SAFELIGHT" offload
that "offload__says_what_it_lacks" hears "safelight init"
plug stick
that "script__is_not_asked" leaves 2 "$SAFELIGHT" offload
that "script__hears_what_it_heard_before" heard CARD
that "offload__left_at_the_question" asked 130 80 ^C -- "$SAFELIGHT" offload
that "offload__has_written_nothing_then" [ ! -e here ]
that "offload__asks_once" asked 0 60 "" -- "$SAFELIGHT" offload
that "offload__takes_the_reel_and_the_kit" heard "safe to format: A004"
that "offload__shows_the_kit" heard "/media/ana/stick/cam.kit"
that "offload__comes_back" comes_back card back A004

clip two/DCIM/100CANON/MVI_0001.MP4 2
touch -d 2026-03-09T12:00 two/DCIM/100CANON/MVI_0001.MP4
plug two
that "offload__takes_all_cards_that_are_in" asked 0 80 one one B-cam -- "$SAFELIGHT" offload
that "offload__gives_no_two_of_them_one_name" heard "'one'"
that "offload__proposes_day_and_minute" heard "[2026-03-09-1200]"
that "offload__ends_with_one_order_for_all" \
    heard "safe to format: one, B-cam, if 3 disks are what you said"
that "offload__comes_back_by_that_name" comes_back two back-2 B-cam
that "offload__leaves_out_every_card" asked 130 80 - - -- "$SAFELIGHT" offload
mv keepers/2 keepers/3 .
that "offload__leaves_one_out" asked 7 80 - monday -- "$SAFELIGHT" offload
that "offload__says_where_the_other_one_is" \
    heard "do not format: monday (card '/media/ana/two')"
mv 2 3 keepers
shards() { find keepers/1 -path '*/f/*' -type f | sort; }
stored=$(shards)
that "offload__takes_enter_for_the_name_that_is_not_done" asked 0 80 - "" -- "$SAFELIGHT" offload
that "offload__goes_on_with_it" is "$(shards)" "$stored"
that "offload__says_where_the_safe_one_is" heard "safe to format: monday (card '/media/ana/two')"
that "offload__of_a_card_that_is_pulled_out_while_names_are_asked" \
    asked 3 80 "" "!umount /media/ana/two" -- "$SAFELIGHT" offload
that "offload__has_saved_the_other_one" heard "safe to format: A004 (card '/media/ana/card')"
that "offload__calls_only_that_one_safe" \
    heard "do not format: 2026-03-09-1200 is not safe (cards: A004, 2026-03-09-1200)"
that "offload__says_which_to_offload_again" grep -iw unsafe .heard # only in the text
that "offload__while_another_card_comes" \
    asked 0 80 "!mount --bind $work/two /media/ana/two" -- "$SAFELIGHT" offload
that "offload__says_then_where_the_safe_one_is" \
    heard "safe to format: A004 (card '/media/ana/card'), if"
unplug card
unplug two
mkdir -p bare/XDROOT/Clip && plug bare
that "offload__of_a_card_without_clips" asked 3 80 -- "$SAFELIGHT" offload
that "offload__says_that_it_has_none" heard "'/media/ana/bare'"
unplug bare
unplug stick

# --- init
export SAFELIGHT_HOME="$work/new"
that "init__without_a_disk" asked 3 80 -- "$SAFELIGHT" init
that "init__says_so" heard "no connected disk can store the film"
plug LOCKED
mount -o remount,bind,ro /media/ana/LOCKED
that "init__of_a_disk_that_takes_nothing" asked 3 80 -- "$SAFELIGHT" init
that "init__leaves_it_alone" heard "'/media/ana/LOCKED' will not be used"
unplug LOCKED
plug RED
that "init__of_one_disk" asked 3 80 -- "$SAFELIGHT" init
that "init__says_what_one_disk_is_worth" heard "losing it would lose the film"
plug BLUE
that "init__of_two_disks_without_trustees" asked 3 80 0 -- "$SAFELIGHT" init
that "init__says_what_the_third_is_for" heard "need a third for the key folder"
plug GREEN
plug STICK
plug SPARE
that "script__hears_what_init_wants" leaves 2 "$SAFELIGHT" init
untouched() { [ ! -e new ] && [ -z "$(find RED BLUE GREEN STICK SPARE -mindepth 1)" ]; }
left() { # ANSWER...: Ctrl-C at the question behind each of them, the first one too
    before=""
    for next in "$@" ""; do
        # shellcheck disable=SC2086 # answers of one word each
        asked 130 60 $before ^C -- "$SAFELIGHT" init && untouched || return 1
        before="$before $next"
    done
}
that "init__is_left_at_every_question" left 0 ۴ 5 1,2,3 red blue green r,b,g
that "init__wants_a_yes" asked 130 60 "" 4 5 "" red blue green "" "" "" no -- "$SAFELIGHT" init
that "init__has_written_nothing_before_it" untouched
narrow() { # what is there to be copied is whole, however long
    sed '/^The equivalent commands/,/^$/d; s/\x1b\[[0-9;]*m//g' .heard |
        awk 'length($0) > 60 { print; bad = 1 } END { exit bad }'
}
that "init__fits_60_columns" narrow
offered() { grep -xE ' +([a-z]+ ){5}[a-z]+' .heard | sed -n "$1s/^ *//p"; } # LINE, as in sed
that "init__founds" asked 0 60 "" ۴ ۵ "۱ ۲ ۳" yes red red blue green "" "" "" yes "#6" "#6" no \
    yes spare "#6" "#6" -- "$SAFELIGHT" init
far=$(offered 1) near=$(offered 2)
that "init__does_not_take_yes_for_the_name_of_a_disk" heard "not yes"
that "init__does_not_take_one_disk_twice" heard "'red' is already the label of another disk"
that "init__offers_six_words" heard "write down these six random words"
that "init__says_what_the_first_passphrase_is_for" \
    hears "Write it down with the label: film, to see the film."
that "init__says_what_the_second_is_for" hears "Give it the label: film, to offload."
that "init__shows_the_words_for_it" heard "init film --keeper 'RED=/media/ana/RED,device=red'"
that "init__proposes_any_one_of_three" heard "any 1 of 3 keepers"
that "init__leaves_a_kit_and_no_key" [ "$(ls new)" = film.kit ]
that "init__copies_the_home_to_a_second_stick" [ -s SPARE/safelight/productions/film/vault.age ]
that "init__tells_them_apart" hears "cannot tell whether that disk is separate from its own"
plug card
that "offload__goes_on_from_there" asked 0 80 "" "$near" -- "$SAFELIGHT" offload
that "offload__needs_no_more_for_it" heard "safe to format: A004"
that "offload__says_how_to_see_it_again" hears "safelight restore A004 DIR"
unplug card
for who in ali bea cid; do
    "$SAFELIGHT" --home "$work/$who" trustee new --name $who --out $who.card --no-passphrase
done >/dev/null
that "init__with_trustees" asked 0 80 3 nobody.card ali.card "'$work/bea.card'" cid.card "" "1 2" \
    red blue "north south" "" play yes "#6" "#6" no -- "$SAFELIGHT" init
that "init__says_who_opens_it" heard "--trustee ali.card"
that "init__invites_them" [ -s ali.invite ]

# --- the way back: the home that reads lies on a stick
export SAFELIGHT_HOME="$work/new2"
mkdir -m 700 new2 && cp new/film.kit new2/
that "ls__without_a_terminal" leaves 3 "$SAFELIGHT" --quiet ls camera
that "ls__says_the_whole_command" \
    heard "safelight --home /media/ana/STICK/safelight --quiet ls camera"
that "ls__of_another_home_does_so_too" \
    says "safelight --home /media/ana/STICK/safelight ls" "$SAFELIGHT" ls --home "$work/new2"
that "ls__asks_only_for_the_passphrase_though_there_is_a_copy" \
    asked 0 80 "$far" -- "$SAFELIGHT" ls camera
that "ls__names_the_home" hears "/media/ana/STICK/safelight"
that "ls__finds_the_roll" heard "A004"
unplug STICK
back() { asked 0 80 "$far" -- "$SAFELIGHT" restore camera/A004 back-4 && same card back-4; }
that "restore__needs_one_of_the_two_sticks" back
no_copy_advised() { ! hears "home abroad --out"; }
that "status__knows_that_there_is_another" asked 0 80 "$far" -- "$SAFELIGHT" status
that "status__does_not_call_it_the_only_key" no_copy_advised
unplug SPARE
that "ls__without_a_stick" leaves 3 "$SAFELIGHT" ls
that "ls__says_what_to_plug_in" heard "plug in the disk that holds the decryption key"
that "ls__sends_nobody_to_found_another_film" silent "safelight init"
plug STICK
plug SPARE

# --- stopped between the home, its copy and the kit
export SAFELIGHT_HOME="$work/third"
that "init__left_before_the_copy_is_made" asked 130 80 0 0 4 0 "1 2" red blue "" "" third yes \
    "$far" no ^C -- "$SAFELIGHT" init
that "init__of_a_second_film_names_the_passphrase_that_there_is" \
    hears "Its passphrase will also unlock 'third'"
that "init__says_that_the_home_is_the_only_key" heard "This key folder is the only key"
that "init__says_how_to_go_on" heard "run again: safelight init"
that "init__leaves_no_kit_without_a_copy" [ ! -e third/third.kit ]
that "status__says_so_until_there_is_one" \
    asked 0 80 "$far" -- "$SAFELIGHT" --home /media/ana/STICK/safelight --production third status
that "status__names_the_only_key" hears "home abroad --out"
that "init__left_before_the_kit_is_made" asked 130 80 2 "$far" 9 1 spare ^C -- "$SAFELIGHT" init
that "init__has_read_the_copy_back" \
    heard "the key folder was copied to '/media/ana/SPARE/safelight-2'"
that "init__says_how_to_make_the_kit" hears "To make the kit, run safelight init again, or run:"
that "init__goes_on_from_there" asked 0 80 2 "$far" "#6" "#6" -- "$SAFELIGHT" init
offered 1 >third.paper
that "init__has_made_the_kit_then" [ -s third/third.kit ]
that "init__makes_a_kit_of_the_first_film_too" \
    asked 0 80 "" "$far" "#6" "#6" -- "$SAFELIGHT" init
near=$(offered 1) # Both kits get it, because either may be listed first.
echo "$near" | "$SAFELIGHT" passphrase change --kit third/third.kit --passphrase-file third.paper \
    --new-passphrase-fd 0 >/dev/null

# --- words on paper instead of a second stick
export SAFELIGHT_HOME="$work/fourth"
that "init__takes_words_instead_of_a_second_stick" asked 0 80 0 0 4 0 "1 2" red blue "" "" fourth \
    yes "$far" yes yes "#23" "#24" "#6" "#6" -- "$SAFELIGHT" init
that "init__names_the_word_that_is_wrong" heard "word 24 is wrong"
that "init__has_made_the_kit_with_them" [ -s fourth/fourth.kit ]
that "init__says_what_the_paper_does" hears "your recovery record, it can restore the key folder"
that "status__knows_of_the_paper" \
    asked 0 80 "$far" -- "$SAFELIGHT" --home /media/ana/STICK/safelight --production fourth status
that "status__does_not_call_that_home_the_only_key" no_copy_advised

export SAFELIGHT_HOME="$work/third"
plug card
that "offload__of_two_kits_asks_which" \
    asked 0 80 3 2 "third one" T001 "$near" -- "$SAFELIGHT" offload
unplug card

# --- A second kit's name has 59 bytes before its number, and each of these letters takes two.
letters() { python3 -c "print('é' * $1)"; }
on_stick() { "$SAFELIGHT" --home /media/ana/LONG/safelight "$@"; }
numbers_a_long_name() {
    unplug STICK && unplug SPARE && plug LONG &&
        on_stick init "$(letters 30)" --need 1 --locker camera --no-passphrase \
            --keeper a=/media/ana/RED,device=red --keeper b=/media/ana/BLUE,device=blue &&
        on_stick home abroad --out long-copy --new-no-passphrase &&
        on_stick kit camera --out "$(letters 30).kit" --new-no-passphrase &&
        asked 0 80 1 "#6" "#6" -- "$SAFELIGHT" init &&
        says "$(letters 29)-2" on_stick kit list
}
that "init__shortens_a_numbered_kit_name_between_characters" numbers_a_long_name
export SAFELIGHT_HOME="$work/new2"
that "ls__asks_before_it_uses_a_home_without_a_passphrase" asked 130 80 ^C -- "$SAFELIGHT" ls
the_end
