#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: on a good day `offload`, `send` and `status` print a few lines that fit 80
# columns, and on a bad day they say what is wrong without --verbose. `send` and `status` find the
# kit.
# shellcheck disable=SC1091,SC2154,SC2317 # tap.sh sets $work, and calls these functions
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

for top in /media /run/media /mnt; do
    [ ! -d $top ] || mount -t tmpfs none $top || exit 1
done
home=$HOME/.local/share/safelight
plug() { mkdir -p "/media/$1" "${2:-$1}" && mount --bind "${2:-$1}" "/media/$1"; } # PLACE [DISK]
pull() { umount "/media/$1" && rmdir "/media/$1"; }
admin() { "$SAFELIGHT" --home "$work/admin" "$@"; }
crew() { "$SAFELIGHT" "$@"; }
shoot() { # ROLL [OPTION]: a card with a proxy clip from the camera
    mkdir -p "$1/PRIVATE/M4ROOT/CLIP" "$1/PRIVATE/M4ROOT/SUB" &&
        head -c 9000 /dev/urandom >"$1/PRIVATE/M4ROOT/CLIP/C0001.MP4" &&
        head -c 900 /dev/urandom >"$1/PRIVATE/M4ROOT/SUB/C0001S03.MP4" &&
        echo '<NonRealTimeMeta/>' >"$1/PRIVATE/M4ROOT/CLIP/C0001M01.XML" &&
        crew offload "$@" --kit "$home/cam.kit" --to camera --roll "$1"
}
set_up() {
    for disk in red blue green; do
        plug "$disk" && set -- "$@" --keeper "$disk=/media/$disk,device=$disk" || return 1
    done
    admin init film "$@" --need 1 --locker camera --no-passphrase && mkdir -p "$home" &&
        copy_key admin &&
        admin kit camera --out "$home/cam.kit" --new-no-passphrase && pull green &&
        shoot A001 --connected-only && pull blue && plug green
}
# The disks of this test are folders on one disk, which an offload rightly points out.
prints() { # CODE TEXT COMMAND...: it prints exactly TEXT, with NUMBER for each roll number
    code=$1 text=$2 && shift 2
    "$@" >.heard 2>&1
    is $? "$code" || ! cat .heard || return 1
    sed -E '/note: this machine detects/d; s/[0-9]{3}-[0-9]{3}-[0-9]{3}/NUMBER/g' .heard >.calm
    is "$(cat .calm)" "$text" && ! grep '.\{81\}' .calm
}
has() { grep -F -- "$1" .heard || ! cat .heard; }
lines_at_most() { [ "$(wc -l <.heard)" -le "$1" ] || ! cat .heard; }

# --- a good day
that "the_story__has_a_production" set_up
that "status__names_the_disk_to_update" says "disk 'green' is behind" crew status
that "send__takes_one_line" prints 0 "'green' is up to date for this key. 'blue' is away." crew send
that "offload__is_short" \
    prints 0 "safelight: proxy clips: the camera wrote 1 for 1 clips; they are sent first
safelight: card: Sony XAVC (M4ROOT); clips 1, files 3, 9.9 kB
A002: 9.9 kB, verified at 2 keepers (roll number NUMBER)
2 cards from this key. A raid here would destroy 1.
Tonight: take 'red' away, and bring 'blue'
safe to format: A002, if 2 disks are what you said" shoot A002 --connected-only
that "status__counts_cards_and_names_none" \
    prints 0 "2 cards from this key. A raid here would destroy 1: NUMBER
  red    reachable, 2 cards
  blue   elsewhere, 1 card
  green  reachable, 2 cards
Tonight: take 'red' away, and bring 'blue'" crew status
that "a_members_status__names_the_card" says "2 cards. A raid here might destroy 1: A002" \
    admin status
that "  and_no_proxy_roll" sh -c '! grep proxies .heard'
that "  in_few_lines" lines_at_most 7
that "verbose__lists_the_rolls" says "camera/A002-proxies: complete" admin status --verbose
that "parcels__are_packed" says "upload them" crew send --parcels out
that "  in_four_lines" lines_at_most 4

# --- a forgotten swap
that "offload__counts_the_older_card_too" says "A raid here would destroy 2." shoot A003
that "send__takes_two_lines" prints 0 "'red', 'green' are up to date for this key. 'blue' is away.
Tonight: take 'red' away, and bring 'blue'" crew send
pull red && plug blue && crew send >/dev/null 2>&1
that "status__says_what_the_good_news_rests_on" \
    says "3 cards from this key. A raid here would destroy" crew status

# --- an unfinished card
pull green
that "status__doubts_a_second_disk_that_is_away" says "If one is dead" crew status
that "offload__gives_the_reason" says "reason: the copies are verified on only 1 disk" shoot A004
that "  and_the_verdict" has "do not format: A004"
that "send__blames_the_absent_disks" says "data waits until a disk is plugged in again" crew send
that "json__keeps_the_whole_error" yields 6 "'--new-kit' in j.error" crew send
that "status__warns_of_the_unfinished_card" says "Do not format their cards" crew status
that "a_members_status__names_it" says "camera/A004: " admin status

# --- a wiped disk
plug green blank
that "status__asks_about_the_wiped_disk" says "was disk 'green' erased?" crew status
that "send__asks_too" says "was disk 'green' erased?" crew send

# --- finding the kit
exits 3 "a_named_key_folder__gets_no_kit" crew --home "$home" status
exits 3 "  nor_does_one_from_the_environment" env SAFELIGHT_HOME="$home" "$SAFELIGHT" status
plug stick && cp "$home/cam.kit" stick/other.kit
for command in send status; do
    that "${command}__stops_at_two_kits" says "there are several kits" crew $command
done
that "json__keeps_its_error" yields 3 "j.error_kind == 'no-home'" crew status
rm "$home/cam.kit"
that "a_kit_on_a_stick__is_named" says "using the kit '/media/stick/other.kit'" crew status
pull stick
for command in send status; do
    that "${command}__stops_without_a_kit" says "no kit was found" crew $command
done
the_end
