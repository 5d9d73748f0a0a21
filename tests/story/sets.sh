# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154 # vault.sh sets work
# Helpers for the stories about sets of disks. Each disk's name is one letter.

only() { # DISKS: these are connected, and no others
    for letter in a b c d e f g h i; do
        case $1 in
        *$letter*) [ -d "keepers/$letter" ] || mv "$letter.away" "keepers/$letter" ;;
        *) [ ! -d "keepers/$letter" ] || mv "keepers/$letter" "$letter.away" ;;
        esac
    done
}

disk() { echo "$1=$work/keepers/$1,device=$1"; }

first_set() { # [OPTION...]: a production on the disks a, b and c, with a second member
    for letter in a b c d e f g h i; do mkdir -p homes "keepers/$letter"; done
    as maker init film --need 1 --locker camera --no-passphrase "$@" \
        --keeper "$(disk a)" --keeper "$(disk b)" --keeper "$(disk c)" &&
        copy_key as maker &&
        as friend person new --name Friend --out friend.card --no-passphrase &&
        as maker invite friend.card --grant camera && as friend person accept friend.invite --yes
}

second_set() { as maker keeper add --new-set "$(disk d)" "$(disk e)" "$(disk f)" "$@"; }

shoot() { # KIT ROLL
    mkdir "$2" && head -c 3000 /dev/urandom >"$2/$2.wav" &&
        as laptop offload "$2" --kit "$1" --to camera --roll "$2" --connected-only
}

quietly() { leaves 0 "$@" && ! grep -E 'warning|unreachable|spool|known to exist' .heard; }
