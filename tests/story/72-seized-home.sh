#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a home that is seized with its passphrase, and a keeper with it, holds the keys
# that it must have and no other: a closed locker's is in no file, in no form, and nothing there
# opens what trustees answered. What an earlier version left behind goes at the next command.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
cheap_scrypt
command -v python3 >/dev/null || no_story "no python3 here"
export PYTHONDONTWRITEBYTECODE=1
echo "the words of a home" >words
export SAFELIGHT_PASSPHRASE_FILE="$work/words"

# holds "WORDS" WHERE...: what a seizure of these finds
holds() {
    want=$1
    shift
    is "$(python3 "$SL_SOURCE/tests/seizure/keys.py" "$SAFELIGHT" words $known "$@" 2>&1)" "$want"
}
known=""
consents() { # LOCKER: ed asks, ana and bo say yes, it opens
    id=$(asks ed "$1" "the cut") && as ana approve "$id" --yes && as bo approve "$id" --yes &&
        says "is unlocked here" as ed unlock "$1"
}

that "the_story__has_a_production" production
that "the_editors_home__gets_a_passphrase" as ed --low-memory passphrase change \
    --new-passphrase-file words
that "a_trustees_home__holds_one_share" holds "care person share" homes/ana keepers/1
that "the_makers_home__opens_no_locker" holds "care person" homes/maker keepers/1
that "a_kit__holds_no_identity" sh -c '! grep -q AGE-SECRET-KEY cam.kit'

# --- open, and closed
that "trustees__open_it" consents camera
that "an_open_locker__is_found" holds "answer care locker:camera person request" homes/ed keepers/1
as ed decrypt -i homes/ed/identity.age homes/ed/productions/film/open/*.age >camera.key 2>.said
known="--key camera.key"
that "its_key__is_found" holds "care key locker:camera person request" homes/ed
mkdir -p keepers/6
that "a_keeper__is_added" as maker keeper add "k6=$work/keepers/6,device=d6"
that "the_editor__takes_it_up" says "k6" as ed --low-memory ls
that "a_copy__is_made_for_abroad" as ed --low-memory home abroad --out "$work/homes/abroad" \
    --new-passphrase-file words
that "the_copy__reads_what_is_open" says "the trustees approved" as abroad locker list
for who in ed abroad; do
    that "locker_close__at_$who" as $who locker close camera
    that "nothing_of_it__is_left_at_$who" holds "care person" homes/$who keepers/1
    that "it__stays_shut_at_$who" fails 5 "is locked on" as $who restore camera/A001 "$work/no"
done

# --- what it cannot close is said
as maker --json unlock sound --reason "to grant it" >.asked 2>.said
id=$(field request .asked)
maker_opens() {
    as ana approve "$id" --yes && as bo approve "$id" --yes && as maker unlock sound
}
that "the_maker__opens_another" maker_opens
that "the_maker__grants_it" as maker locker grant sound cards/ed.card
that "the_editor__reads_it" says "granted to you" as ed locker list
that "locker_close__says_that_a_grant_stays" says "one keeper can still unlock it" \
    as ed locker close sound
that "the_home_alone__does_not_hold_it" holds "care person" homes/ed
that "with_a_keeper__it_is_found" holds "care locker:sound person" homes/ed keepers/1

# --- a home of an earlier version: the key stands in its file, too
that "trustees__open_it_again" consents camera
as ed passphrase change --new-no-passphrase >.said 2>&1
sed -i "s/^\(locker .* camera .*\)$/\1 $(cat camera.key)/" homes/ed/productions/film/vault.txt
that "the_file__holds_it" grep -q '^locker .*AGE-SECRET-KEY' homes/ed/productions/film/vault.txt
that "the_editor__reads_it_as_before" says "the trustees approved" as ed locker list
that "the_file__holds_it_no_more" sh -c \
    '! grep -q "^locker .*AGE-SECRET-KEY" homes/ed/productions/film/vault.txt'
that "locker_close__then" as ed locker close camera
that "nothing_of_it__is_left" holds "care person" homes/ed

the_end
