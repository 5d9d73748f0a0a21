#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: commands that handle footage do not take an unreadable file for an absent one.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"

faults() { "$SL_SOURCE/tests/story/read_faults.py" "$@"; }

prepare() {
    found 3 1 && clip card/DCIM/100CANON/MVI_0001.MP4 1 && offload card &&
        mkdir edit && abroad restore camera/A001 edit/copy
}
that "a_roll_is_stored_and_restored" prepare

that "mhl_verify__does_not_call_an_unreadable_manifest_missing" \
    faults --only ascmhl/ --says 'no permission' --require '! grep "is missing\|has no chain"' \
    edit "$SAFELIGHT" mhl verify "$work/edit/copy"
that "restore__does_not_call_an_unreadable_clip_different" \
    faults --only MVI_0001 --mask 'has .* free' \
    edit "$SAFELIGHT" --home "$work/abroad" restore camera/A001 "$work/edit/copy"
chmod -R a-w abroad
that "repair__works_with_a_read_only_key_folder" abroad repair
[ "$(id -u)" != 0 ] || the_end # root can read every file

spooled_only() { # a keeper has the roll's entries, and only the spool has a shard
    chmod -R u+w abroad && clip second/B.MP4 1 && mkdir away && mv keepers/[23] away &&
        abroad offload second --to camera --roll B001
    rm -r keepers/1/*/f/* && find abroad/productions/film/spool -size +1M -exec chmod 0 {} +
}
that "a_roll_is_only_in_the_spool" spooled_only
that "restore__names_an_unreadable_spooled_shard" \
    says "the spool may have the missing data" abroad restore camera/B001 edit/second
chmod 0 abroad/productions/film/spool
that "an_unreadable_spool__is_reported" says "cannot be sent" abroad person list
chmod -R u+rwX abroad
mkdir -m 0 "$(echo keepers/1/*/s) (1)"
that "an_unreadable_conflict_folder__is_reported" \
    yields 0 "said('no-permission', 'chown')" abroad status
unreadable_parcel() {
    mkdir parcels && : >parcels/one.tar && chmod 0 parcels/one.tar &&
        abroad person words 2>&1 | grep -E '^ +[0-9]+\. ' |
        "$SAFELIGHT" --home new person restore --keeper parcels --words-fd 0 --no-passphrase
}
that "person_restore__names_an_unreadable_parcel" says one.tar unreadable_parcel
the_end
