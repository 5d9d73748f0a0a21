#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the JSON of a new kit, invitation or key folder says which version it
# needs. One of a later version is called newer, and only a damaged one is called damaged.
# shellcheck disable=SC1091,SC2317 # tap.sh calls these functions
. "$SL_SOURCE/tests/story/tap.sh"

as() { "$SAFELIGHT" --home "$@"; }
names_version() { as "$@" --json >said && grep '"needs_version":"0.3.0"' said; } # HOME ARGUMENT...
disk() { mkdir "$1" && echo "$1=$PWD/$1,device=$1"; }

for who in ana ed; do
    as $who person new --name $who --out $who.card --no-passphrase >said 2>&1
done
that "json__init_names_the_version" names_version other init film --no-passphrase --need 1 \
    --locker camera --keeper "$(disk x)" --keeper "$(disk y)" --trustee ana.card \
    --trustee ed.card --quorum 2 --one-arrest-blocks
as admin init film --no-passphrase --need 1 --locker camera --keeper "$(disk a)" \
    --keeper "$(disk b)" >said 2>&1
copy_key as admin
that "json__invite_names_it" names_version admin invite ed.card --out member.invite
that "json__a_backup_names_it" names_version admin invite --me --out own.invite
that "json__kit_names_it" names_version admin kit camera --out cam.kit --new-no-passphrase
that "json__home_names_it" names_version admin home on-set --out set --new-no-passphrase
that "json__a_new_set_names_it" names_version admin keeper add --new-set "$(disk c)" \
    "$(disk d)" --out set2.kit --new-no-passphrase
as admin kit camera --name piped --out - --new-no-passphrase >piped.kit 2>said
that "a_piped_kit__opens" as crew status --kit piped.kit

refused_as() { # KIND EXIT UNWANTED-WORD HOME ARGUMENT...
    kind=$1 code=$2 unwanted=$3
    shift 3
    as "$@" --json >said 2>&1
    is $? "$code" && cat said && grep -q "\"kind\":\"$kind\"" said && ! grep -q "$unwanted" said
}
newer() { code=$1 && shift && refused_as newer-version "$code" damaged "$@"; }

for version in 4 12; do
    sed "1s/3/$version/; 2i future line" cam.kit >later.kit
    that "a_kit_of_version_${version}__is_newer" newer 2 crew status --kit later.kit
done
for version in 0 3x; do
    sed "1s/3/$version/" cam.kit >bad.kit
    that "a_kit_of_version_${version}__is_damaged" refused_as key-damaged 2 newer \
        crew status --kit bad.kit
done
sed -i '1s/1$/4/' admin/productions/film/vault.txt
that "a_later_key_folder__is_newer" newer 4 admin ls
printf 'SLINVIT\n\5\0\0\0' | age -e -a -i ed/identity.txt >later.invite
that "a_later_invitation__is_newer" newer 4 ed person accept later.invite
the_end
