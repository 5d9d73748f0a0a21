#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a history of another program's is read, checked and made longer, and others
# agree with each step: xmllint with the trade's schemas, a second reader written from the
# specification, and xxhsum. Histories and schemas are not part of this project.
. "$SL_SOURCE/tests/story/tap.sh"
shared=${SL_SHARED:-$SL_SOURCE/../shared}/mhl
[ -d "$shared" ] || no_story "no histories beside the project"
for tool in xmllint xxhsum python3; do
    command -v $tool >/dev/null || no_story "no $tool"
done
cp -r "$shared/file_server/A002R2EC" roll && chmod -R u+w roll
# The one schema names the other by an address.
cp "$shared/ASCMHL.xsd" . && sed 's|schemaLocation="http[^"]*"|schemaLocation="ASCMHL.xsd"|' \
    "$shared/ASCMHLDirectory.xsd" >chain.xsd

verify() {
    "$SAFELIGHT" mhl verify "$@"
}
second() {
    python3 "$SL_SOURCE/tools/mhl_read.py" roll
}
valid() {
    xmllint --noout --nonet --schema ASCMHL.xsd roll/ascmhl/*.mhl &&
        xmllint --noout --nonet --schema chain.xsd roll/ascmhl/ascmhl_chain.xml
}
newest() {
    find roll/ascmhl -name '*.mhl' | sort | tail -n 1
}
hashes_are_right() { # of files in the newest generation
    awk -F'[<>]' '$2 ~ /^path/ { path = $3 } $2 ~ /^xxh128 action/ { print $3 "  " path }' \
        "$(newest)" >sums
    cat sums
    [ "$(wc -l <sums)" = "$1" ] && (cd roll && xxhsum -H2 -c ../sums)
}
count() { # N: generations
    [ "$(find roll/ascmhl -name '*.mhl' | wc -l)" = "$1" ]
}
says() { # TEXT COMMAND...
    text=$1
    shift
    "$@" 2>&1 | tee /dev/stderr | grep -qF "$text"
}

that "a_foreign_history__agrees" verify roll
that "a_foreign_history__has_hashes_of_folders_that_agree" \
    says "matching 2, altered 0, not compared 0" verify roll
that "a_foreign_history__agrees_with_the_second_reader" second
that "a_foreign_history__is_left_alone" count 2
that "a_new_generation__is_written_when_asked" verify --write roll
that "a_new_generation__with_c4" verify --write --mhl-hash c4 roll
that "new_generations__are_two" count 4
that "new_generations__are_valid_by_the_schemas" valid
that "new_generations__agree_with_the_second_reader" second
that "new_generations__agree_with_xxhsum" hashes_are_right 3
that "new_generations__agree" verify roll
that "new_generations__name_no_machine" says "<hostname>localhost</hostname>" cat "$(newest)"

printf x >>roll/Sidecar.txt
exits 4 "an_altered_file__is_told" verify roll
exits 1 "an_altered_file__is_told_by_the_second_reader" second
exits 4 "an_altered_file__is_written_down" verify --write roll
that "an_altered_file__is_written_down_as_failed" says 'action="failed"' cat "$(newest)"
that "an_altered_file__leaves_lists_valid" valid
cp "$shared/file_server/A002R2EC/Sidecar.txt" roll/
that "a_file_copied_again__agrees" verify roll

chmod a-w roll/ascmhl
if [ "$(id -u)" = 0 ]; then
    skip "a_disk_that_takes_nothing__gets_its_verdict" "root writes everywhere"
else
    exits 1 "a_disk_that_takes_nothing__ends_with_1" verify --write roll
    that "a_disk_that_takes_nothing__gets_its_verdict" \
        says "files 3: matching 3" verify --write roll
    that "a_disk_that_takes_nothing__says_why" \
        says "was not added to the checksum" verify --write roll
fi
chmod u+w roll/ascmhl
chmod a-r roll/Sidecar.txt
if [ "$(id -u)" = 0 ]; then
    skip "an_unreadable_file__holds_up_no_other" "root reads everything"
else
    exits 4 "an_unreadable_file__is_told" verify roll
    that "an_unreadable_file__holds_up_no_other" says "files 3: matching 2" verify roll
fi
chmod a+r roll/Sidecar.txt
exits 2 "mhl_hash__goes_with_write" verify --mhl-hash c4 roll
exits 2 "mhl_hash__is_c4" verify --write --mhl-hash md5 roll

# ---- a disk with lists of other tools ----

list() { # FILE BYTES HASH...: a list of one file
    printf '<hashlist version="1.1"><hash><file>%s</file><size>%s</size>%s</hash></hashlist>' "$@"
}
mkdir disk && printf first >disk/a.mov
list a.mov 5 "<md5>$(md5sum <disk/a.mov | cut -d' ' -f1)</md5>" >disk/1.mhl
that "a_list__agrees" verify disk
mkdir disk/lost+found && chmod 0 disk/lost+found
if [ "$(id -u)" = 0 ]; then
    skip "a_folder_that_is_closed__is_told_and_left_out" "root goes into every folder"
else
    that "a_folder_that_is_closed__is_told_and_left_out" \
        says "'lost+found' was left out: a folder that you have no permission to read" verify disk
    that "a_folder_that_is_closed__holds_up_nothing" verify disk
fi
exits 1 "a_list_alone__gets_no_generation" verify --write disk
that "a_list_alone__says_so" says "has no ASC MHL checksum manifests" verify --write disk
exits 2 "the_folder_ascmhl__is_no_footage" verify roll/ascmhl
that "the_folder_ascmhl__says_what_to_give" \
    says "give its parent folder" verify roll/ascmhl
list a.mov 5 "<md5>00000000000000000000000000000000</md5>" >disk/2.mhl
exits 4 "a_second_list__disagrees" verify disk
that "a_second_list__is_named" says "(md5 in '2.mhl')" verify disk
rm disk/2.mhl
list a.mov 5 "<sha256>00</sha256>" >disk/1.mhl
exits 4 "a_hash_that_nobody_knows__compares_nothing" verify disk

# Longer than anybody waits, and no byte of it on the disk.
truncate -s 200G disk/a.mov
list a.mov 214748364800 "<md5>00000000000000000000000000000000</md5>" >disk/1.mhl
ends_with_130() {
    "$SAFELIGHT" --json --progress json mhl verify disk >json 2>lines &
    child=$!
    for _ in $(seq 600); do
        grep -q '"done_bytes":[1-9]' lines && break
        sleep 0.2
    done
    kill -USR1 $child && kill -INT $child
    wait $child
    [ $? = 130 ]
}
answered() { # the one line without the file at hand
    grep -v '"name"' lines | grep '^{"task":"verify","done_bytes":[1-9]'
}
that "an_interrupted_check__ends_with_130" ends_with_130
that "an_interrupted_check__agrees_with_nothing" grep '"agrees":false' json
that "a_check__answers_who_asks" answered
the_end
