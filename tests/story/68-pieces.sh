#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A folder goes to a person as numbered pieces, which Safelight and stock tools both open. A missing
# or damaged piece is named, and no archive can leave its folder or replace a file.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v age >/dev/null || no_story "no age here"

long=$(printf 'صدا%.0s' $(seq 30))
begins() {
    mkdir -p "mix/$long/$long" mix/empty && clip "mix/$long/$long/$long.wav" 1 && : >mix/zero &&
        echo first >mix/a.txt && echo notes >notes.txt &&
        as reza person new --name Reza --out reza.card --no-passphrase &&
        as eve person new --name Eve --out eve.card --no-passphrase
}
that "two_people__have_keys_and_no_film" begins
send() { # FOLDER ARGUMENT...
    folder=$1
    shift
    as eve encrypt --pieces "$folder" --to reza.card --piece-size 100k "$@"
}
open_as() { # WHO FOLDER PATH...
    who=$1 folder=$2
    shift 2
    as "$who" decrypt --extract "$folder" "$@"
}
is_marked() { [ -n "$(find "$1" -maxdepth 1 -name 'INCOMPLETE-*')" ]; }
is_whole() { diff -r mix "$1/mix" && cmp notes.txt "$1/notes.txt" && ! is_marked "$1"; }
seal() { as eve encrypt -r "$(age-keygen -y homes/reza/identity.txt)" -o "$1"; }

# --- there and back (PIECES-1, PIECES-3)
that "send__can_be_tried" says "pieces 17" send s --reply-to eve.card --dry-run mix notes.txt
that "  and_wrote_nothing_then" test ! -e s
sends() {
    send s --reply-to eve.card --json mix/ notes.txt >.json && is "$(field files .json)" 4 &&
        is "$(cat s/* | wc -c)" "$(field encrypted_bytes .json)" && test -e s/s-03-of-17.age &&
        is "$(find s -size +100000c -type f)" ""
}
that "send__writes_numbered_pieces_of_the_given_size" sends
stock() {
    mkdir stock && cat s/*.age | age -d -i homes/reza/identity.txt | tar -x -C stock &&
        is_whole stock
}
that "cat_age_and_tar__open_them" stock
opens() {
    open_as reza got s --json >.json && is_whole got &&
        cmp eve.card got/safelight-contact-sender-* &&
        is "$(field files .json) $(field numbered .json)" "4 true" &&
        grep -q '"reply_contact"' .json &&
        is "$(stat -c %Y got/mix/a.txt)" "$(stat -c %Y mix/a.txt)"
}
that "open__gives_the_files_and_the_senders_contact" opens
that "open__says_that_the_sender_is_not_proved" says "does not prove who" open_as reza got s
other_key() {
    leaves 5 open_as eve other s && heard "not encrypted for this key" && test ! -e other
}
that "open__with_another_key_leaves_nothing" other_key

# --- on the way (PIECES-2)
missing() {
    cp -r s m && rm m/s-03-of-17.age && : >m/s-17-of-17.age &&
        ! open_as nobody none m --dry-run >.heard 2>&1 &&
        heard "missing: s-03-of-17.age" && heard "missing: s-17-of-17.age" &&
        ! open_as reza none m &&
        test ! -e none
}
that "open__names_each_missing_piece_before_it_needs_a_key" missing
damaged() { # NUMBER COMMAND...: the command gets the piece's path first
    piece=d/s-$1-of-17.age
    rm -rf d part && cp -r s d && "$2" "$piece" "$3" && leaves 4 open_as reza part d &&
        heard "'s-$1-of-17.age' is damaged" && { test ! -e part || is_marked part; } &&
        test ! -e part/notes.txt
}
shorten() { truncate -s "-$2" "$1"; }
that "open__names_a_changed_first_piece" damaged 01 flip 300
that "open__names_a_piece_with_its_first_byte_changed" damaged 05 flip 0
that "open__names_a_piece_that_was_cut_off" damaged 16 shorten 1
that "open__names_a_last_piece_that_was_cut_off" damaged 17 shorten 1
that "open__names_a_piece_with_its_last_byte_changed" damaged 09 flip 65551
no_part_of_a_file() {
    cmp mix/a.txt part/mix/a.txt && is "$(find part -name '*.wav' -o -name '.safe*')" ""
}
that "  and_keeps_only_whole_files" no_part_of_a_file
again() {
    cp s/s-09-of-17.age "d/s-09-of-17 (1).age" &&
        open_as reza part "d/s-09-of-17 (1).age" d/*17.age && is_whole part
}
that "open__continues_with_a_second_copy_beside_the_damaged_one" again
renamed() {
    mkdir r && for one in s/*; do cp "$one" "r/$(basename "$one" | tr - _)"; done &&
        echo junk >r/._s_01_of_17.age && open_as reza renamed r && is_whole renamed
}
that "open__takes_names_that_a_messenger_changed" renamed
mixed() {
    mkdir second && send second/s --reply-to eve.card mix notes.txt && cp s/s-1[0-7]* second/s/ &&
        leaves 4 open_as reza mixed second/s && heard "s-10-of-17.age"
}
that "open__does_not_mix_two_sendings_of_one_name" mixed
other_sending() {
    echo more >more.txt && send more more.txt && open_as reza mixed more &&
        cmp more.txt mixed/more.txt && is_marked mixed
}
that "  and_another_sending_does_not_make_that_folder_look_complete" other_sending
together() {
    open_as reza both more s --json >.json && is_whole both/s && cmp more.txt both/more/more.txt &&
        ! grep -q '"reply_contact"' .json
}
that "open__gives_each_of_two_sendings_its_own_folder" together
cut_tar() { tar -b 1 -cf - notes.txt more.txt | head -c 1024 | seal cut.age; }
unfinished() { cut_tar && leaves 4 open_as reza cut cut.age && is_marked cut; }
that "open__refuses_an_archive_that_ends_between_two_files" unfinished

# --- what an archive may not do (PIECES-4)
in_the_way() {
    mkdir -p mine/mix && echo other >mine/mix/a.txt && ! open_as reza mine s &&
        is "$(cat mine/mix/a.txt)" other && cmp notes.txt mine/notes.txt && is_marked mine
}
that "open__replaces_no_file" in_the_way
through_a_link() {
    mkdir linked outside && ln -s ../outside linked/mix && ! open_as reza linked s &&
        is "$(ls -A outside)" ""
}
that "open__follows_no_link_in_the_folder" through_a_link
escapes() {
    mkdir -p evil/in jail && echo x >evil/up && echo x >evil/in/fine && ln -s /tmp evil/in/link &&
        tar -P -C evil/in -cf - ../up "$work/evil/up" link fine | seal evil.age && rm evil/up &&
        leaves 4 open_as reza jail/out evil.age && heard "leads out of the folder" &&
        is "$(find jail evil/up ! -type d ! -name 'INCOMPLETE-*' 2>/dev/null)" jail/out/fine
}
that "open__writes_nothing_outside_the_folder_and_no_link" escapes
invitation() {
    printf 'SLINVIT\nsecret' | seal invite.age && leaves 2 open_as reza inv invite.age &&
        test ! -e inv
}
that "open__saves_no_invitation_decrypted" invitation

# --- what cannot be sent
refuses() { # TEXT FOLDER ARGUMENT...
    text=$1
    shift
    leaves 2 send "$@" && heard "$text" && test ! -e "$1"
}
that "send__refuses_a_link" refuses "'in/link' cannot be sent" no evil/in
that "send__refuses_two_files_of_one_name" refuses "named 'notes.txt'" no notes.txt got/notes.txt
that "send__refuses_to_write_into_what_it_sends" refuses "outside it" mix/empty/no mix
that "send__replaces_no_piece" says "already exists" send s --reply-to eve.card mix notes.txt

# --- with a film
film() { found 3 2 && small_card card && offload card && abroad invite reza.card --grant camera; }
that "a_film__has_a_member" film
handed_over() {
    printf '\0\0\0\030ftypqt  video' >cut.bin && seal 2027.age <cut.bin &&
        abroad hand-over camera/A001 --to reza.card --out roll.age &&
        says "whether more files belong" as nobody decrypt -i homes/reza/identity.txt \
            --extract old 2027.age roll.age &&
        cmp cut.bin old/2027.mov && diff -r -x ascmhl card old/A001
}
that "open__takes_a_roll_from_hand_over_and_a_single_video" handed_over
revoked() {
    abroad encrypt --pieces before --to reza.card notes.txt && abroad person revoke reza &&
        mv keepers keepers.away &&
        leaves 5 abroad encrypt --pieces after --to reza.card notes.txt &&
        heard "was revoked" && test ! -e after
}
that "send__refuses_a_revoked_key_even_without_the_disks" revoked
the_end
