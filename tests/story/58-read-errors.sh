#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: commands that handle footage do not take an unreadable file for an absent one.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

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
the_end
