#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a production is created while a prepared disk is unplugged. That disk later
# restores the key, and shows which number of the recovery phrase was mistyped.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v python3 >/dev/null || no_story "no python3 here"

mkdir red blue
red=$("$SAFELIGHT" init --prepare-disk red)
blue=$("$SAFELIGHT" init --prepare-disk blue)
create() { # WHO FOLDER: that of the blue disk
    as "$1" init film --no-passphrase --way-back --need 1 --locker camera \
        --keeper "red=$work/red,device=1,prepared=$red" --keeper "blue=$work/blue,prepared=$2"
}
mv blue returned
that "init__refuses_one_folder_for_two_keepers" fails 2 "another keeper" create mina "$red"
that "init__refuses_a_wrong_folder_name" fails 2 "last label" create mina 12
that "init__works_without_a_prepared_disk" create mina "$blue"
that "init__refuses_another_production's_folder" fails 2 "another keeper" create other "$blue"
that "keeper_add__refuses_the_label" fails 2 "new production" \
    as mina keeper add "green=$work/returned,prepared=$blue"
mv returned blue
that "send__completes_the_disk" as mina send

# A change of the last word's lowest bit always breaks the checksum.
phrase() { # FLIP
    as mina person words --json | python3 -c 'import json, sys
*first, last = (one["number"] for one in json.load(sys.stdin)["words"])
print(*first, ((last - 1) ^ int(sys.argv[1])) + 1)' "$1"
}
restore() { phrase "$1" | as new person restore --keeper blue --words-fd 0 --no-passphrase; }
that "restore__names_a_wrong_number_that_is_in_the_list" fails 5 "word 24 is wrong" restore 1
that "restore__works_with_the_disk_that_was_away" restore 0

echo "رمز من 1405 است" >ascii
echo "رمز من ۱۴۰۵ است" >persian
change() { as mina --low-memory passphrase change "$@"; }
that "passphrase__is_set" change --new-passphrase-file ascii
that "persian_digits__open_a_key_with_ascii_ones" \
    change --passphrase-file persian --new-passphrase-file persian
that "ascii_digits__open_a_key_with_persian_ones" as mina --passphrase-file ascii locker list
the_end
