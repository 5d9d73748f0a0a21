#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A joint letter has too few names. A trustee who follows the advice keeps their share of a film.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

as() { who=$1 && shift && collected "$SAFELIGHT" --home "$PWD/$who" "$@"; }
create() { # PRODUCTION LOCKER
    mkdir "$1.a" "$1.b" && as "$1.admin" init "$1" --no-passphrase --need 1 --locker "$2" \
        --keeper "a=$PWD/$1.a,device=a" --keeper "b=$PWD/$1.b,device=b" \
        --quorum 2 --trustee ana.card --trustee bo.card --trustee cy.card || return 1
    for name in ana bo cy; do
        as $name trustee accept $name.invite && rm $name.invite || return 1
    done
}
make_letter() { as appeal.admin letter make text.txt --at 50 --out letter "$@"; }
prepare() {
    for name in ana bo cy; do
        as $name trustee new --name $name --out $name.card --no-passphrase
    done
    create film camera && create appeal names && echo "We ask for their release." >text.txt &&
        text=$(make_letter --json | grep -owE '[0-9a-f]{64}' | head -n 1 | cut -c-16) &&
        folder=$(find ana/productions -mindepth 1 -maxdepth 1 ! -name film -printf %f) &&
        as ana approve "$text" --yes --production "$folder" &&
        as bo approve "$text" --yes --production "$folder" && make_letter
    test -f letter/LETTER.1.sig # A build without the pages stops after the signatures.
}
prepare >prepared.txt 2>&1 </dev/null
that a_trustee__has_a_film_and_a_letter is $? 0
that the_letter__is_counted_in_json leaves 6 as ana --json letter names letter
that the_letter__has_too_few_names leaves 6 as ana letter names letter
that "  and_the_advice_is_the_help" heard "safelight help letter"
that "  which_tells_the_productions_apart" says "ls --production NAME" as ana help letter
for production in ana/productions/*; do
    as ana ls --production "${production##*/}" | grep -q names/ && rm -r "$production"
done
that the_share_of_the_letter__is_gone is "$(ls ana/productions)" film
that the_share_of_the_film__remains as ana trustee verify
the_end
