#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: if an SFTP server answers OPEN with success but no handle, the read fails.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

sshd() { sh "$SL_SOURCE/tests/servers/sshd.sh" "$1" "$work/sshd" keeper/handleless_sftp.py >&2; }
sshd start || {
    [ $? -eq 77 ] && no_story "sshd is not installed"
    exit 1
}
trap 'sshd stop; tidy' EXIT

mkdir disk
that "init__rejects_a_successful_open_without_a_handle" \
    says "the server sent an invalid response" \
    abroad init film --keeper "lab=$(cat sshd/url),$(cat sshd/labels)" \
    --access lab=sshd/keeper.access --keeper "disk=$work/disk,device=d1" --need 1 \
    --locker camera --no-passphrase
the_end
