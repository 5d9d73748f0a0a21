#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a home on an overlay is in memory if the upper layer is, also where that layer
# cannot be reached, as on a live system (SAFE-23). A hidden upper layer on a disk, as in a
# container, withholds no verdict. Only root can mount.
if [ "$(id -u)" = 0 ] && [ -z "${SL_OWN_MOUNTS:-}" ] && unshare -m true 2>/dev/null; then
    SL_OWN_MOUNTS=yes exec unshare -m "$0"
fi
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
[ -n "${SL_OWN_MOUNTS:-}" ] || no_story "mounting takes root"
trap 'umount -l "$work"/*/root "$work"/*/cow 2>/dev/null; tidy' EXIT
clip card/DCIM/100CANON/MVI_0001.MOV 1

overlay() { # NAME KIND: NAME/root, with an upper layer of that kind, or on the disk
    mkdir -p "$1/lower" "$1/cow" "$1/root" "$1/a" "$1/b" &&
        { [ "$2" = disk ] || mount -t "$2" none "$1/cow"; } && mkdir "$1/cow/up" "$1/cow/work" &&
        mount -t overlay none "$1/root" \
            -o "lowerdir=$work/$1/lower,upperdir=$work/$1/cow/up,workdir=$work/$1/cow/work"
}
set_up() {
    "$SAFELIGHT" --home "$work/$1/root/home" init film --need 1 --locker camera --no-passphrase \
        --keeper "a=$work/$1/a,device=a" --keeper "b=$work/$1/b,device=b"
}
shoot() { "$SAFELIGHT" --home "$work/$1/root/home" --json offload card --to camera --roll A001; }
shoot_new_card() { # NAME: the card is on that overlay, and its pages are not yet written
    cp -r card "$1/root/card" && "$SAFELIGHT" --home "$work/container/root/home" --json \
        offload "$1/root/card" --to camera --roll "$1"
}
withheld() { leaves 7 shoot "$1" && heard '"key-memory"'; }

overlay live tmpfs 2>/dev/null || no_story "no overlay can be mounted here"
that "init__warns_on_an_overlay" says "is in memory" set_up live
that "a_visible_tmpfs__withholds_the_verdict" withheld live
umount -l live/cow
that "a_hidden_tmpfs__withholds_it" withheld live
mkdir live/cow/up
that "a_folder_on_a_disk_at_the_same_path__changes_nothing" withheld live

(umask 077 && mkdir -p image/lower/home/productions/film/spool)
overlay image tmpfs && umount -l image/cow
that "init__warns_in_a_folder_that_is_in_both_layers" says "is in memory" set_up image
that "that_folder__withholds_the_verdict" withheld image

if overlay container disk 2>/dev/null; then
    mv container/cow container/hidden
    that "init__works_in_a_container" set_up container
    that "its_key__gets_a_copy" copy_key "$SAFELIGHT" --home "$work/container/root/home"
    that "a_hidden_disk__withholds_nothing" shoot container
    that "a_new_card_on_a_hidden_disk__is_read_past_the_cache" shoot_new_card container
    that "a_card_on_a_hidden_tmpfs__is_not_safe" leaves 7 shoot_new_card live
    that "that_card__was_read_from_memory" heard '"memory"'
else
    skip "a_hidden_disk__withholds_nothing" "this disk cannot be an upper layer"
fi
the_end
