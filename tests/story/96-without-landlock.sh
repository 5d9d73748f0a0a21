#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: without Landlock a remote keeper still works, and status says what is missing.
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/story/tap.sh
. "$here/tap.sh"
# shellcheck source=tests/story/result.sh
. "$here/result.sh"
server=$SL_SOURCE/tests/servers/keep.sh
trap 'sh "$server" stop "$work/keep" >/dev/null 2>&1; rm -rf "$work"' EXIT
mkdir keep a b

with() { "$SAFELIGHT" --home "$work/home" "$@"; }
without() {
    "$SL_SOURCE/tests/sandbox/without_feature.py" landlock "$SAFELIGHT" --home "$work/home" "$@"
}
says_nothing() { "$1" status >said && "$1" status --json >>said && ! grep -i landlock said; }

that production__is_created without init film --need 1 --locker camera --no-passphrase \
    --keeper "a=$work/a,device=a" --keeper "b=$work/b,device=b"
that "the_key__is_copied" copy_key without
that status__says_nothing_for_folders says_nothing without

that server__starts sh "$server" start "$work/keep"
that remote_keeper__is_added without keeper add "remote=@$work/keep/keeper.access,device=r"
says_so() {
    without status >said && cat said && grep -qi landlock said &&
        yields 0 "j.no_landlock and [(k.away, k.lost, k.first_trouble)
            for k in j.keepers if k.name == 'remote'] == [(False, False, '')]" without status
}
that status__reaches_it_and_names_landlock says_so

if python3 -c 'import ctypes; exit(ctypes.CDLL(None).syscall(444, None, 0, 1) < 1)'; then
    that status__says_nothing_with_landlock says_nothing with
else
    skip status__says_nothing_with_landlock "this kernel has no Landlock"
fi
the_end
