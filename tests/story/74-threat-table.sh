#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the tables of docs/security/threat-model.md say what a seizure gives, no less
# and no more. Each thing that a row names is taken as the row says, locked or with its passphrase,
# and searched. A row without a check fails, as does a check without its row
# (tests/seizure/rows.py).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/canaries.sh"
cheap_scrypt
keep() { sh "$SL_SOURCE/tests/servers/keep.sh" "$@"; }
trap 'keep stop srv 2>/dev/null; exec 9>&-; tidy' EXIT
mkfifo alive && exec 9<>alive # servers end with this script
other=$(called R 10)

founds() {
    founded_in one 4 3 && joins one ed && joins one lea
}
# Two cards in two lockers, and a third that one keeper still lacks.
offloads() {
    seizure few one/card && seizure few --other other && seizure few late &&
        sent one one/cap one/card &&
        at one maker offload other --to sound --roll "$other" || return 1
    mv one/keepers/3 gone
    fails 7 "do not format" "$SAFELIGHT" --home one/cap --passphrase-file passphrase offload late \
        --kit one/cap.kit --to "$locker" --roll "$(called R)"
    so=$?
    mv gone one/keepers/3
    return "$so"
}
# The editor has one locker, and asks for the other; somebody else asks by hand.
opens() {
    id=$(asks_in_one ed "$locker") && for n in 1 2 3; do
        at one "t$n" approve "$id" --yes || return 1
    done
    at one ed unlock "$locker" && at one ed ls -r && asked=$(asks_in_one ed sound 10) &&
        at one ed unlock sound --out one/request.txt &&
        mkdir one/answers &&
        at one t4 approve --in one/request.txt --out one/answers/yes.txt --vouch --yes &&
        at one t3 refuse --in one/request.txt --out one/answers/no.txt
}
asks_in_one() { # WHO LOCKER [10]: the request's ID
    at one "$1" --json unlock "$2" --reason "$(called Q "${3:-00}")" >.asked && field request .asked
}
# A film whose list is public, and lies at every festival.
releases() {
    mkdir night public && echo picture >night/night.mp4
    at one maker signers --out paper || return 1
    at one maker release make night --film "$(called T)" --cut final
    cp night/RELEASE.txt paper/VOICE.txt public &&
        at one t1 approve "$(sha256sum night/RELEASE.txt | cut -c-12)" --yes
}
serves() { # SCRIPT OPTION...: the port where it listens
    script=$1
    shift
    python3 "$SL_SOURCE/tests/$script" "$@" <alive >"$(basename "$script").out" 2>&1 9>&- &
    until grep -qs ^ready "$(basename "$script").out"; do sleep 0.05; done
    sed -n 's/^port //p' "$(basename "$script").out"
}
# One alone, who also keeps with a daemon and with a server without TLS, both through a proxy.
founds_alone() {
    mkdir -p one/alone/1 one/alone/2 passed && keep start srv &&
        keep invite srv "$(called P)" >srv/keeper.access &&
        plain=$(serves keeper/dav_fake.py) && proxy=$(serves net/socks_server.py --tap passed) &&
        echo "$plain" >plain.port &&
        at one alone init film --keeper "$(called K)=$work/one/alone/1,device=a" \
            --keeper "$(called K)=$work/one/alone/2,device=b" \
            --keeper "$(called K)=@srv/keeper.access,device=c" \
            --keeper "$(called K)=dav://127.0.0.1:$plain/good,tls=no,device=d" --need 2 \
            --proxy "socks5h://127.0.0.1:$proxy" --locker sound --no-passphrase &&
        copy_key at one alone &&
        at one alone offload other --to sound --roll "$other"
}
locks() { # three homes, each with words of its own
    cp passphrase words-kit && for who in maker ed t1; do
        called W >"words-$who" && at one "$who" --low-memory passphrase change \
            --new-passphrase-file "words-$who" || return 1
    done
}

that "the_story__has_a_production_of_canaries" founds
cp -a one/homes/maker one/founded
that "the_story__has_cards_in_two_lockers" offloads
that "one_locker__is_opened" opens
that "a_film__is_to_be_released" releases
that "somebody__founds_alone" founds_alone
that "homes__get_passphrases" locks
printf '{"locker": "%s", "roll": "%s", "asked": "%s"}' "$locker" "$roll" "$asked" >names
that "every_row__is_read" python3 "$SL_SOURCE/tests/seizure/threat_table.py" \
    "$SL_SOURCE/docs/security/threat-model.md" "$work" "$work/rows"
for row in rows/*; do
    name=row_$(basename "$row" | sed 's/-/__/')
    case $(cat "$row") in
    "skip: "*) skip "$name" "$(sed 's/^skip: //' "$row")" ;;
    "judged by "*) that "${name}__is_$(sed 's/[^a-z0-9]/_/g' "$row")" true ;;
    *) that "$name" is "$(cat "$row")" "" ;;
    esac
done

the_end
