#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: whoever seizes the capture machine with its passphrase, and every keeper, finds
# no byte of content and no name there, in any form, while an offload runs, after a kill and
# afterwards; and with a clip in hand, or the card but one file, cannot tell whether it was sent.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/canaries.sh"
cheap_scrypt

that "search__finds_every_form_in_files_names_and_images" seizure controls controls
that "the_story__has_a_production_and_a_kit" founded_in one
that "the_story__has_a_card_of_canaries" seizure cards --petty cards
card=$work/cards/petty
clip=$(cd "$card" && find . -name 'c00777*' | cut -c3-)

until_entries() { # N [OPTION]: of the offload, when so many entries lie at the keepers
    entries=$1
    shift
    seizure until "$entries" --keepers one/keepers --log .log "$@" -- "$SAFELIGHT" --home \
        one/cap --passphrase-file passphrase offload "$card" --kit one/cap.kit --to "$locker" \
        --roll "$roll"
}
nothing_there() { seizure clean one/cap one/cap.kit one/keepers; }
ask() { # VERB ...: what the adversary has, and the card to judge by
    verb=$1
    shift
    confirm "$verb" --program "$SAFELIGHT" --vault one/cap.kit --passphrase-file passphrase \
        --card "$card" "$@"
}
whole_card_only() {
    ask states --state one/cap --roll "$roll" --locker "$locker" --room "$work"
}
no_traces() { ask traces --clip "$clip" one/cap one/keepers; }

stopped() { until_entries 3 --stop >pid || { cat pid .log; return 1; }; }
that "offload__is_stopped_half_way" stopped
that "seizure__finds_nothing_on_disk_while_it_runs" nothing_there
if long_form; then
    that "state__opens_with_the_whole_card_only_while_it_runs" whole_card_only
fi
kill -KILL "$(cat pid)"
killed() { until_entries 2 || { cat .log; return 1; }; }
that "offload__is_killed_half_way" killed
that "seizure__finds_nothing_on_disk_after_a_kill" nothing_there
that "state__opens_with_the_whole_card_only_after_a_kill" whole_card_only
if long_form; then
    that "clip__leaves_no_trace_after_a_kill" no_traces
fi

# The program itself, asked with the card but one file, says to the machine that was seized what it
# says to one that never saw the card. That some other card has the roll's name it says whatever
# card it is asked with: who guesses the name learns that it is in use, and no more
# (docs/format/home.md).
in_use="another card was offloaded here as"
cp -a cards/petty lesser && rm "lesser/$clip" && touch -r "$card/${clip%/*}" "lesser/${clip%/*}"
told_by() { # HOME [CARD]
    sent one "$1" "${2:-lesser}" --json >".json-$1" 2>".heard-$1" || { cat ".heard-$1"; return 1; }
    python3 -c 'import json, sys
told = json.load(open(sys.argv[1]))
assert told.pop("resumed_bytes") == 0
told.pop("elapsed_ms"), told["rotation"].pop("cards_left")  # The first run has used space.
told = json.loads(json.dumps(told).replace(told["number"], "its own number"))
told["remarks"] = [r for r in told["remarks"] if sys.argv[2] not in r]
told["remark_messages"] = [m for m in told["remark_messages"] if m["kind"] != "other-card-unsafe"]
print(told)' ".json-$1" "$in_use" >".told-$1" && sed 's/ in [0-9:]*$//' ".heard-$1" >>".told-$1"
}
same_words() {
    cp -a one/cap seized && mkdir fresh && told_by seized && told_by fresh &&
        diff .told-seized .told-fresh
}
long_form && that "offload__does_not_tell_a_lesser_card_from_a_new_one" same_words
any_card() {
    cp -a one/cap asked && mkdir any && echo any >any/card && told_by asked any &&
        grep -q "$in_use" .json-asked && grep -q "$in_use" .json-seized
}
long_form && that "offload__says_of_any_card_that_the_name_is_in_use" any_card

goes_on() {
    sent one one/cap "$card" --json >.json 2>.heard || { cat .heard; return 1; }
    python3 -c 'import json; assert json.load(open(".json"))["resumed_bytes"] > 0'
}
that "offload__knows_the_whole_card" goes_on
# Only some kills leave a prepared list (PLIST-2), so every run gets one.
list=$(find one/cap -name '*.list' | head -n 1) && cp "$list" "${list%.list}.new"
planted='.*[.]plain' # the next case decrypts the lists beside themselves
that "the_capture_home__holds_only_packing_lists_afterwards" python3 -B \
    "$SL_SOURCE/tests/seizure/packing_lists.py" "$SAFELIGHT" one/cap.kit passphrase one/cap
that "seizure__finds_nothing_on_disk_afterwards" nothing_there
that "clip__leaves_no_trace_afterwards" no_traces
planted() { # the search for traces finds one
    mkdir -p planted/hex planted/raw && sha256sum "$card/$clip" | cut -c1-64 >planted/hex/x &&
        says "sha256 of the clip, in hex" ask traces --clip "$clip" planted/hex &&
        openssl sha256 -binary <"$card/$clip" >planted/raw/x &&
        says "sha256 of the clip: " ask traces --clip "$clip" planted/raw
}
that "clip__is_found_where_its_hash_was_left" planted
long_form || the_end

# Two machines sent cards of one walk, of which only this one clip is equal.
other_card() {
    cp -a "$card" cards/alike && (cd cards/alike && find . -type f ! -path "./$clip" -print0 |
        python3 -c 'import os, sys
for path in sys.stdin.buffer.read().split(b"\0")[:-1]:
    st = os.stat(path)
    open(path, "wb").write(os.urandom(st.st_size))
    os.utime(path, ns=(st.st_atime_ns, st.st_mtime_ns))')
}
alike() {
    founded_in two && founded_in six && other_card && sent two two/cap "$card" &&
        sent six six/cap cards/alike &&
        confirm same two/cap two/keepers --other six/cap six/keepers
}
that "machines__that_sent_one_clip_have_nothing_in_common" alike

the_end
