#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Several cards go through one reader in one guided offload. Each gets its own verdict, and each
# mistake gets a way on (PAGE-13). evening.py explains the scripts.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

evening() { # EXIT CARD ROLL [OPTION]... <SCRIPT
    expected=$1
    shift
    python3 "$SL_SOURCE/tests/story/evening.py" "$SAFELIGHT" "$@" >result
    is $? "$expected"
}
cards() {
    python3 -c "import json; print(*[$1 for c in json.load(open('result'))['cards']])"
}

that "the_story__has_a_production" found 2 1
for card in one two three; do clip $card/CLIP/C0001.MXF 1; done
mkdir empty reports

mistakes() {
    evening 0 one A001 --report reports <<END || return 1
pull-card                     | -     | more
next-card                     | one   | roll A002
next-card card-already-copied | two   | roll A001
next-card roll-name-taken     | empty | roll A002
next-card card-empty          | three | roll A003
source                        | three | stop
next-card                     | two   | yes
next-card                     | two   | roll S001 to sound no-shrink at $work/reader
pull-card                     | -     | yes
return-card                   | three | yes
return-card again             | two   | yes
S001 0
return-card                   | two   | yes
return-card card-already-read | one   | at reader
A001 0
eject                         | -     | no
END
    cat result && tail -1 result | grep '^safe to format: A001, S001, if you pulled 2 disks' &&
        comes_back one back-one && abroad restore sound/S001 back-two && same two back-two &&
        grep -q 'if you pulled' reports/A001.html && grep -q 'if you pulled' reports/S001.html
}
that "an_evening__survives_each_mistake" mistakes

skipped() {
    ln -s /nowhere two/link && evening 7 one B001 --json <<END || return 1
pull-card   | -     | more
next-card   | two   | roll B002
B002 7
next-card   | three | roll B003
pull-card   | -     | more
next-card   | -     | no
return-card | -     | no
B001 7
return-card | three | yes
B003 0
eject       | -     | no
END
    is "$(cards "c['roll'] + ':' + str(c['safe'])")" "B001:False B002:False B003:True"
}
that "a_skipped_or_incomplete_card__leaves_the_others_their_verdicts" skipped

continued() {
    rm two/link && evening 0 two B004 --json <<END || return 1
pull-card   | -   | more
next-card   | one | roll B001
pull-card   | -   | yes
return-card | one | yes
B001 0
return-card | two | yes
B004 0
eject       | -   | no
END
    is "$(cards "c['resumed_bytes']")" "0 1048576" && comes_back one back-again B001
}
that "the_next_evening__proves_a_skipped_card_without_a_second_copy" continued

shrunk() {
    for n in 1 2; do
        mkdir "take$n" && ffmpeg -v error -f lavfi -i "sine=d=$n" "take$n/T00$n.WAV" || return 1
    done
    evening 0 take1 T001 --shrink --json <<END || return 1
pull-card   | -     | more
next-card   | take2 | roll T002
pull-card   | -     | yes
return-card | take2 | yes
T002 0 in-use
T002 0
return-card | take1 | yes
T001 0 in-use
T001 0
eject       | -     | no
END
    is "$(cards "c['proxies']['made']")" "1 1" && abroad restore camera/T001 --proxies cut &&
        [ -s cut/T001/Proxy/T001.m4a ]
}
if command -v ffmpeg >.said && bwrap --unshare-all --ro-bind / / true 2>.said; then
    that "small_proxies__follow_each_verdict_while_the_card_is_in" shrunk
else
    skip "small_proxies__follow_each_verdict_while_the_card_is_in" "no FFmpeg, or no sandbox"
fi
the_end
