#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A restore of some clips asks a folder and a server only for the packs of those clips, and names
# the keepers that lack or altered one of them. A restore of a whole roll reports every gap.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

apache() { sh "$SL_SOURCE/tests/servers/apache.sh" "$1" "$work/dav"; }
trap 'apache stop >/dev/null 2>&1; tidy' EXIT
apache start >.heard 2>&1
case $? in
0) ;;
77) no_story "Apache is not installed" ;;
*) cat .heard && exit 1 ;;
esac

shards() { find "$1" -path '*/f/*' -type f | sort; }
store() { abroad offload "$1" --to camera --roll "$2"; }
set_up() {
    mkdir -p disk card/A card/B && clip card/A/C0001.MP4 2 &&
        clip card/B/C0002.MP4 24 &&
        abroad init film --keeper "disk=$work/disk,device=d" \
            --keeper "cloud=$(cat dav/url),$(cat dav/labels),device=c" \
            --access cloud=dav/keeper.access --need 1 --locker camera --no-passphrase &&
        copy_key abroad &&
        store card A001 && shards disk >first-roll &&
        mkdir card/C && head -c 3000 /dev/urandom >card/C/C0003.MP4 && store card A002 &&
        is "$(shards disk | wc -l)" $(($(wc -l <first-roll) + 1))
}
that "the_story__has_a_roll_and_one_that_reuses_its_packs" set_up
printf '%s\n' 'TITLE: cut' '001  AX V C 00:00:00:00 00:00:01:00 00:00:00:00 00:00:01:00' \
    '* FROM CLIP NAME: C0001.MP4' >cut.edl

# faults WANT ARGUMENT...: the restore succeeds, with these "lacks/lied" counts for disk and cloud
faults() {
    want=$1
    shift
    rm -rf out && : >dav/requests && abroad --json restore "$@" out >result &&
        is "$(python3 -c 'import json
print(*("{lacks_shards}/{lied_shards}".format(**k) + "away" * k["away"]
        for k in json.load(open("result"))["keepers"]))')" "$want"
}
# A listing of the shards would name their folders, which are further paths below f/.
asked_for() { is "$(cut -d' ' -f2 dav/requests | grep -E '/f(/|$)' | sort -u | wc -l)" "$1"; }

that "one_clip__is_restored" faults "0/0 0/0" camera/A001/A/C0001.MP4
that "  and_the_server_is_asked_for_one_shard" asked_for 1
needed=$(shards dav/data | grep -F "$(sed -n 's|.*/f/.*/||p' dav/requests | tail -n 1)")

# The needed shard at the disk is the one without which a dry run notices a gap.
packs=$(wc -l <first-roll)
mkdir kept
for shard in $(shards disk); do
    mv "$shard" kept/
    if ! faults "0/0 0/0" --dry-run camera/A001/A/C0001.MP4 >/dev/null 2>&1; then
        needed_at_disk=$shard
        mv "kept/${shard##*/}" "$shard"
    fi
done
that "dry_run__misses_only_one_of_the_shards_at_the_disk" is "$(shards disk | wc -l)" 1
shards dav/data | grep -vF "$needed" | xargs rm -f

for what in camera/A001/A/C0001.MP4 camera/A001/A camera/A002/A/C0001.MP4 \
    "--used-in cut.edl camera/A001"; do
    for dry in "" --dry-run; do
        # shellcheck disable=SC2086 # lists of arguments
        that "restore__sees_no_gap_in_other_packs: $dry $what" faults "0/0 0/0" $dry $what
        that "  and_the_server_is_asked_for_one_shard" asked_for 1
    done
done
that "whole_roll__reports_every_gap" \
    faults "$((packs - 1))/0 $((packs - 1))/0" --dry-run camera/A001

mv "$needed" kept/cloud
that "server__is_named_if_it_lacks_the_shard" faults "0/0 1/0" camera/A002/A
that "  also_in_a_dry_run" faults "0/0 1/0" --dry-run camera/A002/A
mv kept/cloud "$needed" && mv "$needed_at_disk" kept/disk
that "disk__is_named_if_it_lacks_the_shard" faults "1/0 0/0" camera/A001/A
mv kept/disk "$needed_at_disk" && chmod u+w "$needed_at_disk" && flip "$needed_at_disk" 1000
that "disk__is_named_if_it_altered_the_shard" faults "0/1 0/0" camera/A001/A

# A long file list is in the roll's last pack, which is then fetched more than once.
many_files() {
    mkdir -p many/D && python3 -c 'import os
for name in ["first", *(os.urandom(40).hex() for _ in range(1500))]:
    open("many/D/" + name, "w").write(name)' && store many B001 && shards disk | xargs rm -f
}
that "the_story__has_a_long_file_list_and_an_emptied_disk" many_files
that "emptied_disk__lacks_one_shard_and_has_not_lied" faults "1/0 0/0" camera/B001/D/first

# Each pack would cost a round trip, so a dry run of a long clip uses the server's listing.
long_clip() {
    mkdir long && clip long/C0004.MP4 280 && echo x >long/note && shards dav/data >before &&
        store long C001 && shards dav/data | comm -13 before - | head -n 3 | xargs rm -f
}
if long_form; then
    that "the_story__has_a_clip_of_more_than_64_packs" long_clip
    that "dry_run__counts_every_gap_of_a_long_clip" \
        faults "0/0 3/0" --dry-run camera/C001/C0004.MP4
fi
the_end
