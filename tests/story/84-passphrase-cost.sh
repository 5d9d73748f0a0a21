#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: keys are stored at scrypt 2^18, no rewrite or copy lowers a file's cost, each
# file costs one run of scrypt, and every prompt for a new passphrase first offers six words.
# shellcheck disable=SC2317 # functions are called through `that`
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
echo "gravel onion pencil harbor violin tundra" >phrase
export SAFELIGHT_PASSPHRASE_FILE="$work/phrase"
new=--new-passphrase-file=phrase

at() { "$SAFELIGHT" --home "$@"; } # HOME ARGUMENT...
init() { # HOME PRODUCTION ARGUMENT...
    home=$1
    shift
    at "$home" init "$@" --need=1 --locker=camera --keeper="a=$(mktemp -d -p "$work"),device=a" \
        --keeper="b=$(mktemp -d -p "$work"),device=b"
}
cost() { # FACTOR PATH: all files under a passphrase have it, and there is at least one
    is "$(grep -rah '^-> scrypt ' "$2" | cut -d' ' -f4 | sort -u)" "$1"
}
writes() { # FACTOR PATH COMMAND...: with one warning if the factor is 15, and otherwise none
    factor=$1 path=$2
    shift 2
    leaves 0 "$@" && cost "$factor" "$path" &&
        is "$(grep -c '8 times faster' .heard)" $((factor == 15))
}

# --- with the real scrypt
that "low_memory__creates_a_home_at_15" writes 15 small init small film --low-memory
that "the_key__is_copied" copy_key at small
that "a_kit__costs_18" writes 18 real.kit at small kit camera --out=real.kit $new
peak() { # LEAST MOST ARGUMENT...: in MiB
    least=$1 most=$2
    shift 2
    kib=$(most_memory "$SAFELIGHT" --low-memory "$@") && echo "$kib KiB" &&
        [ "$kib" -ge $((least * 1024)) ] && [ "$kib" -lt $((most * 1024)) ]
}
that "low_memory__opens_18_with_256_MiB" peak 256 300 --home=set status --kit=real.kit
that "low_memory__opens_15_within_its_bound" peak 32 64 --home=small status
starved() { prlimit --as=$((250 << 20)) "$SAFELIGHT" --json "$@"; }
that "too_little_memory__is_named_when_unlocking" fails 1 '"error_kind":"unlock-memory"' \
    starved --home=set status --kit=real.kit
that "too_little_memory__is_named_when_encrypting" fails 1 'needs 256 MiB' \
    starved --home=small passphrase change $new
that "  and_the_home_still_opens" at small status

# --- every writer
cheap_scrypt
that "trustee_new__costs_18" writes 18 ana at ana trustee new --name=ana --out=ana.card
that "trustee_new__with_low_memory" writes 15 bo at bo trustee new --name=bo --out=bo.card \
    --low-memory
that "init__costs_18" writes 18 admin init admin film --quorum=2 --trustee=ana.card \
    --trustee=bo.card --one-arrest-blocks
that "low_memory__adds_no_cheaper_share" writes 18 ana at ana trustee accept ana.invite --low-memory
that "low_memory__keeps_a_small_home_small" writes 15 bo at bo trustee accept bo.invite --low-memory
that "passphrase_change__raises_every_file" writes 18 bo at bo passphrase change $new
that "passphrase_change__lowers_none" writes 18 bo at bo passphrase change $new --low-memory
that "init__without_trustees" writes 18 solo init solo film
that "its_key__is_copied" copy_key at solo
that "a_home_on_set__costs_18" writes 18 on-set at solo home on-set --out=on-set $new
that "low_memory__creates_a_kit_at_15" writes 15 a.kit at solo kit camera --out=a.kit $new \
    --low-memory
that "passphrase_change__raises_a_kit" writes 18 a.kit at set passphrase change --kit=a.kit $new

keeps() { # FACTOR OPTION: through every kind of rewrite
    rm -rf copy && cp solo/productions/film/vault.age before && mkdir "k$1$2" &&
        writes "$1" solo at solo keeper add "k$1$2=$work/k$1$2,device=$1$2" "$2" &&
        ! cmp before solo/productions/film/vault.age &&
        writes "$1" solo at solo passphrase change "$new" "$2" &&
        writes "$1" a.kit at set passphrase change --kit=a.kit "$new" "$2" &&
        writes "$1" copy at solo home abroad --out=copy "$new" "$2" &&
        writes "$1" copy init copy second "$2"
}
that "low_memory__lowers_nothing" keeps 18 --low-memory
set_cost() {
    python3 -B "$SL_SOURCE/tests/story/set_work_factor.py" "$1" phrase a.kit solo/identity.age \
        solo/productions/film/vault.age
}
set_cost 16
that "an_older_home__keeps_16_with_low_memory" keeps 16 --low-memory
that "  and_gets_18_with_the_same_passphrase" writes 18 solo at solo passphrase change $new
set_cost 20
that "a_higher_cost__stays" keeps 20 --verbose

runs() { # COUNT COMMAND...: of scrypt
    count=$1
    shift
    : >calls
    (export SCRYPT_LOG="$work/calls" && "$@") && is "$(wc -l <calls)" "$count"
}
that "init__runs_scrypt_for_identity_and_vault" runs 2 init counted film
that "ls__runs_it_once" runs 1 at counted ls
that "trustee_verify__runs_it_for_vault_and_share" runs 2 at ana trustee verify
that "passphrase_change__reads_and_writes_three_files_once" runs 6 at ana passphrase change $new

# --- every prompt
unset SAFELIGHT_PASSPHRASE_FILE
offers() { # ARGUMENT...: six words that were never offered before, ahead of the first prompt
    python3 "$SL_SOURCE/tests/story/terminal.py" answers 100 "#6" "#6" -- \
        "$SAFELIGHT" "$@" >screen || { cat screen && return 1; }
    tr -d '\r' <screen | sed '/: $/q' | grep -xE ' +([a-z]+ ){5}[a-z]+' >>offered &&
        is "$(sort offered | uniq -d)" ""
}
old=--passphrase-file=phrase
mkdir disk-a disk-b
takes() { offers "$@" && tail -n 1 offered | xargs >phrase; } # the key has it from now on
that "init__offers_six_words" takes --home=p1 init film --need=1 --locker=camera \
    --keeper="a=$work/disk-a,device=a" --keeper="b=$work/disk-b,device=b"
that "person_new__offers_them" offers --home=p2 person new --name=p2 --out=p2.card
that "trustee_new__offers_them" offers --home=p3 trustee new --name=p3 --out=p3.card
mkdir -p homes && mv p2 homes
sed -n 2p offered | xargs >phrase-2
(export SAFELIGHT_PASSPHRASE_FILE=phrase-2 && on_paper p2 >paper 2>.said)
that "person_restore__offers_them" offers --home=p6 person restore --name=p2 --out=p6.card \
    --words-fd=8 8<paper
that "  and_costs_18" cost 18 p6
that "setup_start__offers_them" offers --home=p7 setup start film --situation=alone
that "  and_costs_18_too" cost 18 p7
that "home_abroad__offers_them" offers --home=p1 $old home abroad --out=p4
that "kit__offers_them" offers --home=p1 $old kit camera --out=p.kit
tail -n 1 offered | xargs >phrase-kit
that "home_on_set__offers_them" offers --home=p1 $old home on-set --out=p5
that "passphrase_change__offers_them" offers --home=p1 $old passphrase change
that "  for_a_kit_too" offers --home=set --passphrase-file=phrase-kit passphrase change --kit=p.kit
that "encrypt__offers_them" offers encrypt -p -o phrase.age phrase
the_end
