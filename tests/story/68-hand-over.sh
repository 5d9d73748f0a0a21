#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: an editor hands one clip, then a roll, to a director who has no vault. Stock
# age opens it with the director's keys, byte for byte, and every tar unpacks the roll; nobody else
# opens it; nothing else is written. What cannot be handed over is said, and leaves no file.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v age >/dev/null || no_story "no age here"
command -v python3 >/dev/null || no_story "no python3 here"

long=$(printf 'long%.0s' $(seq 40))
begins() {
    found && small_card card && clip "card/$long/$long/$long.MXF" 1 && offload card &&
        as reza person new --name Reza --out reza.card --no-passphrase &&
        as eve person new --name Eve --out eve.card --no-passphrase
}
that "a_production__has_a_card_and_a_director" begins
clip=XDROOT/Clip/A001C002.MXF
hand_over() { # WHAT FILE [OPTION...]
    what=$1 out=$2
    shift 2
    abroad hand-over "$what" --to reza.card --out "$out" "$@"
}

# --- to him alone
that "hand_over__can_be_tried" says "would encrypt" hand_over "camera/A001/$clip" clip.age --dry-run
that "  and_wrote_nothing_then" test ! -e clip.age
: >before # or it would be in its own list only now and then
find . ! -path './abroad*' ! -path './.*' | sort >before
that "hand_over__seals_a_clip" says "is encrypted for 'Reza'" hand_over "camera/A001/$clip" clip.age
only_that() { find . ! -path './abroad*' ! -path './.*' | sort | comm -13 before - >.new &&
    is "$(cat .new)" ./clip.age; }
that "  and_writes_nothing_else" only_that
opens() { age -d -i "homes/$1/identity.txt" "$2" | cmp - "card/$3"; }
that "age__opens_it_with_his_keys" opens reza clip.age "$clip"
exits 1 "age__opens_it_with_no_others" age -d -i homes/eve/identity.txt -o /dev/null clip.age
unsealed() { as reza decrypt -i homes/reza/identity.txt clip.age | cmp - "card/$clip"; }
that "unseal__opens_it_too" unsealed
to_a_pipe() { hand_over "A001/$clip" - 2>.said-2 >piped && opens reza piped "$clip"; }
that "hand_over__to_a_pipe_with_a_roll_alone" to_a_pipe
for_machines() {
    hand_over "camera/A001/XDROOT/A001C001M01.XML" small.age --json >.json &&
        is "$(field bytes .json) $(field sealed_bytes .json) $(field page_opens .json)" \
            "5 $(stat -c %s small.age) true" &&
        as reza --json person show reza.card >.card &&
        is "$(field words .json)" "$(field words .card)"
}
that "json__has_sizes_and_the_words_of_the_card" for_machines
steps() { hand_over "camera/A001/$clip" again.age --progress json 2>&1 >/dev/null |
    grep -q '"task":"hand-over","done_bytes":14680064,"all_bytes":14680064'; }
that "progress__reaches_the_end" steps

# --- a roll, and a folder of it
that "hand_over__seals_a_roll" says "(files 10, " hand_over camera/A001 roll.age
unpacks() { # PROGRAM...
    rm -rf back && mkdir back && age -d -i homes/reza/identity.txt roll.age >roll.tar && "$@"
}
as_it_was() { unpacks tar -C back -xpf roll.tar && same card back/A001; }
that "tar__unpacks_it_as_it_was_on_the_card" as_it_was
# It takes a date before 1970 for another one.
by_bsdtar() {
    unpacks env LC_ALL=C.UTF-8 bsdtar -C back -xpf roll.tar && diff -r -x ascmhl card back/A001
}
if command -v bsdtar >/dev/null; then
    that "bsdtar__unpacks_the_same_files" by_bsdtar
fi
of_a_folder() {
    hand_over camera/A001/XDROOT/Clip - 2>.said-2 | age -d -i homes/reza/identity.txt |
        tar -tf - >.listed && is "$(grep -c 'A001/XDROOT/Clip/.*MXF' .listed)" 3 &&
        is "$(wc -l <.listed)" 4
}
that "hand_over__seals_a_folder_to_a_pipe" of_a_folder

# --- what cannot be
rm -f again.age
cannot() { # CODE TEXT NAME WHAT [OPTION...]
    code=$1 text=$2 name=$3 what=$4
    shift 4
    that "$name" fails "$code" "$text" abroad hand-over "$what" --out not.age "$@"
}
cannot 2 "more than one roll" "a_locker__is_too_much" camera --to reza.card
cannot 3 "ls -r camera/A001" "a_clip__that_is_not_there" camera/A001/C0009 --to reza.card
cannot 2 "--to CONTACT" "nobody__gets_nothing" "camera/A001/$clip"
cannot 3 "nobody.card" "a_card__that_is_not_there" "camera/A001/$clip" --to nobody.card
cannot 2 "the recipient's contact file" "a_card__that_is_none" "camera/A001/$clip" --to before
cannot 3 "no such file" "two_clips__of_which_one_is_not_there" "camera/A001/$clip" A001/x --to \
    reza.card
mkdir away && mv keepers/1 keepers/2 keepers/3 away
cannot 6 "try again later" "keepers_that_are_away" "camera/A001/$clip" --to reza.card
mv away/* keepers
that "none_of_it__left_a_file" sh -c '! ls not.age*'
that "a_file_that_exists__is_not_written_over" fails 2 "not be overwritten" \
    hand_over "camera/A001/$clip" clip.age
that "  and_still_opens" opens reza clip.age "$clip"

the_end
