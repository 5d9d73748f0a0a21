#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a roll reaches a far keeper over a line that dies time and again, although
# whoever sends it is killed three times; then its card is safe to format.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
command -v python3 >/dev/null || no_story "no python3 here"
started=""
over() {
    for pid in $started; do
        kill "$pid" 2>/dev/null
    done
    SAFELIGHT=$SAFELIGHT "$SL_SOURCE/tests/servers/keep.sh" stop "$work/far"
    tidy
}
trap over EXIT
keep() { "$SL_SOURCE/tests/servers/keep.sh" "$@"; }
export SAFELIGHT

there() { find far/root -path '*/f/*' -type f -size 4096k | wc -l; }
until_more_than() { # COUNT: objects are there
    tries=0
    until [ "$(there)" -gt "$1" ] || [ "$tries" -ge 1800 ]; do
        sleep 0.1
        tries=$((tries + 1))
    done
    [ "$(there)" -gt "$1" ]
}
line() {
    mkdir line
    python3 "$SL_SOURCE/tests/servers/failing_connection.py" "$(cat far/port)" line &
    started="$started $!"
    until [ -s line/port ]; do sleep 0.05; done
    "$SAFELIGHT" --quiet keep invite --root far/root --address "127.0.0.1:$(cat line/port)" \
        --name line >far.access && chmod 600 far.access
}
founds() {
    mkdir -p keepers/1 keepers/2
    abroad init film --keeper "k1=$work/keepers/1,device=d1" \
        --keeper "k2=$work/keepers/2,device=d2" --keeper "far=@far.access,device=d3" --need 2 \
        --locker camera --no-passphrase && copy_key abroad &&
        abroad home on-set --out on-set --new-no-passphrase
}

keep start far || no_story "no daemon here"
that "the_story__has_a_line" line
that "the_story__has_a_production" founds
bytes=50000000 packs=6
long_form || bytes=25000000 packs=3
mkdir -p card/CLIP && head -c $bytes /dev/urandom >card/CLIP/a.mov
keep stop far
that "offload__waits_for_who_is_away" says "far" offload card
keep start far
probes=$(there)
echo 6000000 >line/most # an object and a half

killed() { # after one more object is there
    before=$(there)
    # Not through on_set: the signal would kill only the shell that runs the function.
    "$SAFELIGHT" --home "$work/on-set" send --stay >>.sent 2>&1 &
    pid=$!
    until_more_than "$before"
    more=$?
    kill -KILL "$pid"
    wait "$pid"
    return "$more"
}
that "send__brings_something_before_it_is_killed" killed
if long_form; then
    that "send__brings_more_after_that" killed
    that "send__brings_more_after_that_too" killed
fi
that "send__goes_on_until_nothing_waits" on_set send --stay
that "the_keeper__has_all_of_it" test "$(there)" -ge $((probes + packs))
rm line/most # an offload does not wait for a line that dies under its last words
that "offload__is_safe_after_that" offload card
the_end
