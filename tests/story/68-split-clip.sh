#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a clip comes back in pieces that join to its bytes, and only the right pieces
# in the right order are verified. Also the advice on passphrases that the browser page asks for.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

begins() { found && clip card/CLIP/C1.MXF 2 && : >card/CLIP/empty && offload card; }
that "a_production__has_a_card" begins
what=camera/A001/CLIP/C1.MXF
piece() { abroad --json split "$what" --size "${3:-900001}" --piece "$1" --out "$2"; }
joined() { piece 1 p1 && piece 2 p2 && piece 3 p3 && cat p1 p2 p3 | cmp - card/CLIP/C1.MXF; }
that "split__gives_pieces_that_join_to_the_clip" joined
that "split__counts_pieces_that_fit_exactly" says '"pieces":2' piece 2 half 1048576
exits 2 "split__refuses_a_piece_after_the_last" piece 4 p4
that "  and_writes_nothing" test ! -e p4 -a ! -e p4.part
exits 2 "split__overwrites_nothing" piece 2 p1
exits 2 "split__needs_a_size" abroad split "$what" --piece 1 --out p5
exits 3 "split__refuses_a_folder" abroad split camera/A001/CLIP --size 9 --piece 1 --out p5
empty() { abroad split camera/A001/CLIP/empty --size 9 --piece 1 --out e && cmp e /dev/null; }
that "split__gives_one_piece_of_an_empty_file" empty

verify() { abroad split "$what" --verify "$1" --verify "$2" --verify "$3"; }
that "verify__accepts_the_pieces" verify p1 p2 p3
exits 4 "verify__refuses_another_order" verify p2 p1 p3
exits 4 "verify__refuses_a_missing_piece" verify p1 p2 e
flip p3 7
exits 4 "verify__refuses_one_changed_bit" verify p1 p2 p3
exits 3 "verify__refuses_a_folder" abroad split camera/A001/CLIP --verify p1

# Asks for the entry of each name in turn, because an ID is valid only in the run that gave it.
batch() {
    mkfifo requests replies
    abroad split --batch <requests >replies &
    python3 -c '
import base64, json
def ask(line):
    print(line, flush=True)
    return json.loads(input())
at = 1
for name in "camera", "A001", "CLIP", "C1.MXF":
    [at] = [one["id"] for one in ask(f"list {at} 0")["entries"] if one["name"] == name]
for bad in "list", "list 9999 0", "read 1 0 1", f"read {at} 0 1048577", "x 1 0":
    assert ask(bad)["exit"] != 0, bad
assert ask(f"list {at} 0")["entries"] == []
clip = open("card/CLIP/C1.MXF", "rb").read()
for start, count in (7, 1 << 20), (len(clip) - 2, 9), (len(clip) + 1, 1):
    assert base64.b64decode(ask(f"read {at} {start} {count}")["data"]) == clip[start:start + count]
print()' >requests <replies && wait $!
}
that "batch__lists_and_reads_also_after_bad_requests" batch
exits 2 "batch__takes_no_clip" abroad split --batch "$what"

# Found in the browser page: this was reported as a roll that is "not fully uploaded yet".
away() {
    mkdir away && mv keepers/[2-9] away && ! abroad restore camera/A001 few 2>.said-few &&
        grep -q 'connect the keepers' .said-few && ! grep 'not fully uploaded' .said-few
}
that "restore__does_not_blame_the_upload_for_absent_keepers" away
the_end
