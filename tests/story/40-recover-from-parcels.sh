#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# After every disk is gone, the commands of docs/reference/recover.md restore a film from its
# parcels, with tar and without Safelight.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/page.sh"

mkdir page parcels
block python 1 >page/recover.py
unpack_command=$(sed -n "s|/home/me/parcels|'$work/parcels'|p" \
    "$SL_SOURCE/docs/reference/recover.md")

unpack() { # FOLDER
    mkdir "$1" && in_a_bare_place "cd '$work/$1'; $unpack_command"
}
recover() { # FOLDER DEST
    in_a_bare_place "VAULT='$work/abroad/productions/film/vault.txt'
KEEPERS='$work/$1'
DEST='$work/$2'
$(block sh 1)"
}

clip card/first.MXF 1
clip card/second.MXF 8
that "the_story__has_a_production" found 4 3
that "the_story__has_a_roll" offload card
rm -rf keepers/1
that "the_story__has_parcels" on_set send --parcels parcels
rm -rf keepers on-set

that "tar_and_sha256sum__accept_the_parcels" leaves 0 unpack unpacked
that "tar_and_sha256sum__give_no_warning" test ! -s .heard
# Parcels carry only two copies of the entries, so some keepers' folders have only shards.
that "recover__reads_the_unpacked_parcels" recover unpacked back
that "recover__restores_every_byte" same card back/A001

# The entries of a roll arrive long before its packs.
rm unpacked/*/f/*/*
that "recover__fails_for_clips_that_have_not_arrived" leaves 1 recover unpacked early
that "recover__names_them" heard second.MXF
that "recover__writes_no_file_for_them" is "$(find early -type f)" ""

flip "$(find parcels -size +4M | head -n 1)" 2000000
that "sha256sum__reports_a_damaged_parcel" says FAILED unpack damaged

the_end
