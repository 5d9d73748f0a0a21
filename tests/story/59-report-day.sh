#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: one report covers a day or a set of rolls, agrees with each roll's own report,
# and names every roll that it cannot read.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
command -v python3 >.said || no_story "python3 is not installed"

# A time zone in which it is about noon, so that the day cannot end during the test.
west=$(($(date -u +%-H) - 12))
export TZ="NOON$west"
today=$(date +%F)
mkdir -p one/CLIP two sound
printf 12345 >one/CLIP/C0001.MP4
printf 1 >"two/=<script>نما" && printf 2 >"two/$(printf 'not-utf8-\377')"
printf 123 >sound/T01.WAV

report() { # CODE HOME ARGUMENT...: into a new folder out/
    code=$1 home=$2
    shift 2
    rm -rf out && mkdir out &&
        leaves "$code" "$SAFELIGHT" --home "$work/$home" report --out out "$@"
}
holds() { # EXPRESSION about the report in out/, whose four formats must agree
    python3 "$SL_SOURCE/tests/report/read_set.py" out/*.json "$1"
}
nothing_written() { report "$@" && is "$(ls -A out)" ""; }
shoot() {
    found 3 2 && offload one A001 && offload two 'B;+1' &&
        on_set offload sound --to sound --roll A001 &&
        printf 1234567 >one/CLIP/C0002.MP4 && offload one A001
}
that "the_story__has_four_rolls" shoot

that "day__is_reported" report 0 abroad --day today
that "... with its time zone" heard "day: $today (time zone UTC$(date +%:z))"
that "... and the verdict's condition" heard "if 3 disks are what you said"
that "day__has_both_lockers_and_both_offloads" holds "report['day'] == '$today' and
    set(rolls) == {'camera/A001', 'camera/A001~2', 'camera/B;+1', 'sound/A001'}"
that "totals__say_what_is_repeated" holds "[totals[k] for k in
    ('files', 'bytes', 'repeated_files', 'repeated_bytes', 'unsafe_rolls')] == [6, 22, 1, 5, 0]"
that "clips__count_on_an_unrecognised_card" holds "totals['clips'] == 4"
that "each_roll__has_its_condition" holds "all('if 3 disks' in r['verdict_line']
    for r in rolls.values())"
abroad report 'camera/B;+1' --kind json >single.json 2>.said
that "a_roll__is_as_in_its_own_report" holds "all(rolls['camera/B;+1'][k] == v
    for k, v in json.load(open('single.json', 'rb')).items())"
piped() { abroad report --day "$today" --kind xlsx | cmp - "out/$today.xlsx"; }
that "date__gives_the_same_on_standard_output" piped
other_zone() ( # 13 hours away, where the date is another
    TZ="FAR$((west > 0 ? west - 13 : west + 14))"
    nothing_written 3 abroad --day "$today" && report 0 abroad --day "$(date +%F)"
)
that "day__follows_the_time_zone" other_zone

selects() { # ROLLS ARGUMENT...
    expected=$1
    shift
    report 0 abroad "$@" && holds "sorted(rolls) == '$expected'.split()"
}
that "locker__is_a_set" selects "sound/A001" sound
that "pattern__is_a_set" selects "camera/A001 camera/A001~2 sound/A001" 'A0*'
that "names__count_once" selects "camera/A001 camera/A001~2 sound/A001" A001 sound/A001
that "names__narrow_a_day" selects "sound/A001" --day today sound --json
that "... and --json has the totals" heard '"totals":{"rolls":1,'
that "one_ambiguous_name__is_refused" nothing_written 2 abroad A001
that "unknown_name__is_refused" nothing_written 3 abroad sound Z009
that "day_without_rolls__is_refused" nothing_written 3 abroad --day yesterday
that "... and named" heard "$(date -d yesterday +%F)"
that "persian_digits__are_a_date" says 2020-02-29 abroad report --day ۲۰۲۰/۲/۲۹
for day in 2027-02-29 01-02-2027 monday ''; do
    that "bad_day__is_refused: $day" nothing_written 2 abroad --day "$day"
done

lacks() { # PROBLEMS HOME ARGUMENT...
    problems=$1
    shift
    report 3 "$@" && ! grep '^safe to format' .heard && holds "not report['complete'] and
        sorted(r['problem'] for r in rolls.values() if 'problem' in r) == '$problems'.split()"
}
editor() {
    "$SAFELIGHT" --home ed person new --name Ed --out ed.card --no-passphrase &&
        abroad invite ed.card --grant camera --out ed.invite &&
        "$SAFELIGHT" --home ed person accept ed.invite --yes
}
that "the_story__has_an_editor_for_one_locker" editor
that "locked_roll__is_named" lacks locked ed --day today
that "locked_locker__is_named" lacks locked ed camera sound
that "unlocked_locker__is_complete" report 0 ed --day today camera

mv keepers/1 away-1
that "one_keeper_away__is_no_fault" report 0 abroad --day today # AWAY-6
that "... in the report" holds "'warning' not in report and totals['files'] == 6"
mv keepers/2 away-2
that "too_few_keepers__leave_the_roll_named" lacks unreadable abroad sound
that "... and not safe" holds "totals['unsafe_rolls'] == 1"
mv away-1 keepers/1 && mv away-2 keepers/2

that "the_story__has_a_kit" abroad kit camera --out cam.kit --name cam --new-no-passphrase
that "kit__cannot_report" nothing_written 2 thief --day today --kit cam.kit
that "home_on_set__cannot_report" nothing_written 5 on-set --day today
abroad kit revoke cam >.said 2>&1
"$SAFELIGHT" --home "$work/thief" offload two --kit cam.kit --to camera --roll X001 >.said 2>&1
that "revoked_roll__is_named" lacks revoked abroad --day today
that "... and not counted" holds "totals['files'] == 6 and totals['unsafe_rolls'] == 1"

the_end
