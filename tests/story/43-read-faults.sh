#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: whichever read fails during `status`, `send --parcels`, `receive` or the start
# of `keep`, the result is unchanged, or the command says that it could not read something.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/sets.sh"
use_seed 1

# The next command corrects the files under --cache by itself.
survives() { # NAME OPTION... FOLDER COMMAND...
    subject=$1 && shift
    that "${subject}__is_unchanged_or_says_so" "$SL_SOURCE/tests/story/read_faults.py" --short 9 \
        --cache '/seen/(read-|doubted)|/ledger/list-' "$@"
    tail -n 1 .said | sed 's/^/# /'
}

survives_in_json() { survives "$@" --json --progress=json; }

set_up() { # two rolls, a third from a revoked kit, and a disk that is away
    mkdir -p homes keepers/a keepers/b keepers/c first second &&
        as maker init film --need 1 --locker camera --locker sound --no-passphrase \
            --keeper "$(disk a)" --keeper "$(disk b)" --keeper "$(disk c)" &&
        copy_key as maker &&
        cp -a homes/maker homes/far &&
        as maker kit camera --out cam.kit --new-no-passphrase &&
        as maker kit camera --out lost.kit --new-no-passphrase &&
        shoot cam.kit A001 && as laptop send --kit cam.kit --parcels first &&
        as maker send --parcels first && as maker kit revoke lost &&
        leaves 7 shoot lost.kit B001 &&
        rm -r keepers/c && shoot cam.kit A002 && as maker status
}
that "the_story__has_a_production" set_up

not_good='"level":"(unknown|weak|damaged|disputed)","next"'
survives_in_json status --require "[ \$CODE != 0 ] || grep -qE '$not_good'" \
    . "$SAFELIGHT" --home homes/maker status
survives_in_json status_with_an_unreadable_key --only vault.txt --short 3 \
    . "$SAFELIGHT" --home homes/maker status
survives_in_json status_with_an_unreadable_shard --only /f/../ --short 3 \
    . "$SAFELIGHT" --home homes/maker status
survives_in_json status_of_a_kit . "$SAFELIGHT" --home homes/laptop status --kit cam.kit
survives_in_json status_of_a_kit_with_unreadable_records --only '/entries$' --short 4 \
    . "$SAFELIGHT" --home homes/laptop status --kit cam.kit
survives_in_json parcels_with_an_unreadable_lock --only parcels/lock --short 4 \
    . "$SAFELIGHT" --home homes/laptop send --kit cam.kit --parcels second
survives_in_json parcels_of_a_kit --says keeper-damaged \
    . "$SAFELIGHT" --home homes/laptop send --kit cam.kit --parcels second
survives_in_json parcels_of_a_member --says 'keeper-damaged|keepers-not-packed' \
    . "$SAFELIGHT" --home homes/maker send --parcels second

first_batch() {
    mkdir second/kit second/member && as laptop send --kit cam.kit --parcels second/kit &&
        as maker send --parcels second/member && rm -r keepers && as far receive first received
}
that "the_first_parcels__arrive" first_batch
survives receive --mask 'AB:[a-p]+' . "$SAFELIGHT" --home homes/far receive second received

# --- a server for two films, and a third that is revoked
export folder=0123456789abcdef0123456789abcdef
invite() { # NAME: with one stored entry
    "$SAFELIGHT" keep invite --root server --address 127.0.0.1:1 --name "$1" >"$1.invitation" &&
        film=$(dirname "$(grep -lw "$1" server/invited/*/invitation)") &&
        mkdir -p "$film/$folder/s/01" && printf %s "$folder" >"$film/folder" &&
        truncate -s 64K "$film/$folder/s/01/$folder"
}
three_films() {
    invite one && invite two && invite seized && "$SAFELIGHT" keep revoke --root server seized
}
that "the_server__has_three_films" three_films
cat >ask <<'END'
# Prints the HTTP status that the server gives each named film.
address=$(cut -d/ -f3 server/page)
for film in "$@"; do
    curl --noproxy '*' -sk -o /dev/null -w '%{http_code} ' "https://$address/1/$folder" \
        -H "Authorization: Bearer $(grep -o 'write=[0-9a-f]*' "$film.invitation" | cut -d= -f2)"
done
END
serves() { # NAME ANSWERS OPTION...: of one, two and seized, unless the server refuses to start
    subject=$1 answers=$2 && shift 2
    survives "$subject" --mask '127.0.0.1:[0-9]+' --until 'keep page' "$@" \
        --require "[ \$CODE != 0 ] || sh ask one two seized | grep -qE '$answers'" \
        server "$SAFELIGHT" keep --root server --listen 127.0.0.1:0
}
serves keep '(200|500) (200|500) (401|500)'
serves keep_with_an_unreadable_revocation '200 200 (401|500)' --only "$film/revoked"
serves keep_with_an_unreadable_subfolder '200 200 401' --only /s/01 --short 3
survives revocation_beside_an_unreadable_film --only "$film" --require "[ \$CODE = 0 ]" \
    server "$SAFELIGHT" keep revoke --root server one
the_end
