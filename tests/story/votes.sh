# SPDX-License-Identifier: GPL-3.0-or-later
# Sourced after people.sh by the stories in which trustees appoint an administrator or are replaced.
# `as` overwrites $who, and `that` overwrites $name: neither is used here.
# shellcheck shell=sh disable=SC2154 # $work is set by vault.sh

id_of() { sha256sum "$1" | cut -c-12; }

newcomer() { # person|trustee NAME: a home and its contact file
    as "$2" "$1" new --name "$2" --out "cards/$2.card" --no-passphrase
}

# all_approve ID TRUSTEE...
all_approve() {
    approved=$1
    shift
    for approver in "$@"; do as "$approver" approve "$approved" --yes || return 1; done
}

# motion WHO ARGUMENT...: proposes `motion ARGUMENT...`; its ID
motion() {
    proposer=$1
    shift
    as "$proposer" --json motion "$@" >.motion 2>.proposing
    field order .motion
}

# appoint NAME TRUSTEE...: these trustees appoint that person administrator
appoint() {
    appointed=$1
    shift
    all_approve "$(motion "$1" maker "cards/$appointed.card")" "$@"
}

# replace_trustees INVITER OLD OLD NEW NEW NEW: any two of the new ones open a locker
replace_trustees() {
    for new in "$4" "$5" "$6"; do newcomer trustee "$new" || return 1; done
    vote=$(motion "$1" trustees "cards/$4.card" "cards/$5.card" "cards/$6.card" --quorum 2 \
        --dealers "$2,$3") && all_approve "$vote" "$2" "$3" "$2" "$3" || return 1
    for new in "$4" "$5" "$6"; do
        as "$1" invite "cards/$new.card" &&
            as "$new" trustee accept "cards/$new.invite" --yes || return 1
    done
    all_approve "$vote" "$2" "$3"
}

# opens WHO LOCKER TRUSTEE...
opens() {
    asker=$1 locker=$2
    shift 2
    all_approve "$(asks "$asker" "$locker" "the cut")" "$@" && as "$asker" unlock "$locker"
}

tiny_card() { mkdir -p "$1/XDROOT/Clip" && head -c 5000 /dev/urandom >"$1/XDROOT/Clip/C1.MXF"; }

# restores WHO ROLL: camera/ROLL comes back as the card in the folder ROLL
restores() {
    rm -rf back && as "$1" restore "camera/$2" back && same "$2" back
}

# signed_letter WHO VOICE-FOLDER TRUSTEE...: a new letter is asked for, signed, and verifies
signed_letter() {
    writer=$1 signers=$2/VOICE.txt letter=$(mktemp letter-XXXXXX.txt)
    shift 2
    echo "We go on: $letter" >"$letter"
    as "$writer" sign "$letter" && all_approve "$(id_of "$letter")" "$@" &&
        as "$writer" sign "$letter" && "$SAFELIGHT" release check "$letter" --voice "$signers"
}

# small_production: ana, bo and cy, of whom two open a locker and cy has not accepted yet; an
# editor; two keepers, because every command reads the journal at each
small_production() {
    cast ana bo cy && mkdir keepers/1 keepers/2 &&
        as maker init film --quorum 2 --trustee cards/ana.card --trustee cards/bo.card \
            --trustee cards/cy.card --keeper "k1=$work/keepers/1,device=d1" \
            --keeper "k2=$work/keepers/2,device=d2" --need 1 --locker camera --locker sound \
            --no-passphrase &&
        accept ana bo && as maker invite cards/ed.card && as ed person accept cards/ed.invite
}
