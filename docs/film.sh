#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A demonstration with real commands: it creates a production with trustees, backs up a card,
# simulates two raids, and restores the footage after each. It takes half a minute.
#
#   docs/film.sh [SAFELIGHT] [CARD]
#
# SAFELIGHT is the path of the program, if it is not installed. CARD is a folder with footage, and
# is never changed; without it, the script makes a small sample card. All other files are in a
# temporary folder that is deleted at the end.
set -eu

fail() {
    echo "film.sh: $1" >&2
    exit 2
}

safelight='' card=''
for word in "$@"; do
    if [ -d "$word" ] && [ -z "$card" ]; then
        card=$(realpath -- "$word")
    elif [ -f "$word" ] && [ -x "$word" ] && [ -z "$safelight" ]; then
        safelight=$(realpath -- "$word")
    else
        fail "'$word' is neither the program nor a folder with footage
  usage: film.sh [SAFELIGHT] [CARD]"
    fi
done
[ -n "$safelight" ] || safelight=$(command -v safelight) || fail "safelight is not installed
  install the package, or give the path of the program: film.sh build/safelight"

disk=${TMPDIR:-/var/tmp} # on a disk: copies in memory never make a card safe to format
stage=$(mktemp -d "$disk/film-XXXXXX")
tidy() {
    chmod -R u+rwX "$stage"
    rm -rf "$stage"
}
trap tidy EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP
cd "$stage"
unset SAFELIGHT_HOME SAFELIGHT_PASSPHRASE_FILE SAFELIGHT_PASSPHRASE_COMMAND
export LC_ALL=C.UTF-8 LANGUAGE=

# ---- running commands and comparing files ----

types() { # WHO COMMAND...: print the command, and run it with that person's key folder
    who=$1
    shift
    line="$who\$ safelight"
    for word in "$@"; do
        case $word in
        *"$stage"*) word=${word%%"$stage"*}\$PWD${word#*"$stage"} ;;
        *' '*) word="\"$word\"" ;;
        esac
        line="$line $word"
    done
    printf '%s\n' "$line" | fold -s -w 74 | sed '1s/^/  /; 2,$s/^/      /'
    "$safelight" --progress none --home "$stage/$who" "$@" </dev/null >said 2>&1
}
as() { # WHO COMMAND...: the command must succeed
    ends 0 "$@"
}
ends() { # CODE WHO COMMAND...: the command must end with that exit code
    want=$1 have=0
    shift
    types "$@" || have=$?
    [ "$have" = "$want" ] || {
        cat said
        echo "film.sh: the exit code was $have, expected $want" >&2
        exit 1
    }
}
tree() { # DIR: list the name, permissions, time and checksum of every file
    (cd "$1" && find . -printf '%y %m %T@ %P\n' && find . -type f -exec sha256sum {} +) | sort
}
same() { # compare the restored files with the card; ignore the added manifests and report
    tree back | diff was - | sed -n '/^> .*ascmhl/d; /^> .*safelight-report/d; /^[<>]/p' >differs
    [ ! -s differs ] || {
        echo "the restored files differ from the card:"
        cat differs
        exit 1
    }
}

film_comes_back() { # TRUSTEE TRUSTEE
    as editor unlock camera --reason "editing"
    request=$(sed -n 's/^created request //p' said)
    as "$1" approve "$request" --yes
    ends 6 editor unlock camera
    echo "    one approval is not enough"
    as "$2" approve "$request" --yes
    as editor unlock camera
    as editor restore camera/A001 back
    sed -n "s/^safelight: \(keeper '[^']*' lied\).*/    \1/p" said
    same
    echo "    restored: every byte, name, permission and time matches the card"
    rm -rf back
    as editor locker close camera
}

# ---- the demonstration ----

if [ -z "$card" ]; then
    card=$stage/card
    mkdir -p "$card/CLIP"
    head -c 20000000 /dev/urandom >"$card/CLIP/A001C001.MXF"
    head -c 5000000 /dev/urandom >"$card/CLIP/A001C002.MXF"
    echo "two takes, one good" >"$card/NOTES.TXT"
fi
tree "$card" >was

echo "Ana, Bo and Cy are trustees: any two can approve access. The editor is abroad."
for who in ana bo cy; do as $who trustee new --name $who --out $who.card --no-passphrase; done
as editor person new --name editor --out editor.card --no-passphrase

echo "The administrator creates the production: any 2 of 5 keepers can restore it."
set --
for n in 1 2 3 4 5; do
    mkdir -p keepers/$n
    set -- "$@" --keeper "k$n=$stage/keepers/$n,device=$n"
done
as admin init film --need 2 "$@" --locker camera \
    --quorum 2 --trustee ana.card --trustee bo.card --trustee cy.card --no-passphrase
for who in ana bo cy; do as $who trustee accept $who.invite; done
as admin invite editor.card
as editor person accept editor.invite
as admin kit camera --out cam.kit --new-no-passphrase

echo "On set, a laptop with only a write-only key (a kit) backs up the card."
types set offload "$card" --kit cam.kit --to camera --roll A001 || [ $? = 7 ] || {
    cat said
    exit 1
}
sed -n 's/^\(safe to\|do not\) format/    &/p' said

echo "First raid: the laptop, the administrator's key and one keeper are lost."
rm -rf set cam.kit admin keepers/1
film_comes_back ana bo

echo "Second raid: another keeper is lost, and a third returns altered data."
rm -rf keepers/2
find keepers/3 -path '*/f/*' -type f | while read -r shard; do
    chmod u+w "$shard"
    printf liar | dd of="$shard" bs=1 seek=70000 conv=notrunc status=none
done
film_comes_back bo cy
