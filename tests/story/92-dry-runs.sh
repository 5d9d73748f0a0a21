#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# No dry run writes, although an ordinary reading would have much to send (AWAY-9). The help says
# which commands must be tried here. The production then supplies the JSON results of most commands,
# which the_end validates: see json_coverage.txt.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v python3 >/dev/null || no_story "no python3 here"

keep() { sh "$SL_SOURCE/tests/servers/keep.sh" "$1" "$work/srv"; }
trap 'keep stop; tidy' EXIT

invited() {
    as "$1" person new --name "$1" --out "cards/$1.card" --no-passphrase &&
        as maker invite "cards/$1.card"
}
release() {
    leaves 6 as maker release make released --film Film --cut final &&
        list=$(sha256sum released/RELEASE.txt | cut -c-12) && as ana approve "$list" --yes &&
        as bo approve "$list" --yes && as maker release make released
}
set_up() { # The server refuses the right to add entries at first.
    cast ana bo cy ti uma vi && mkdir keepers/1 keepers/2 new1 new2 new3 &&
        keep start && keep stop && sed -i 's/ entry=[0-9a-f]*//' srv/keeper.access &&
        for file in srv/root/invited/*/entry; do echo 0 >"$file"; done && keep start &&
        as maker init film --need 1 --locker camera --no-passphrase --quorum 2 \
            --trustee cards/ana.card --trustee cards/bo.card --trustee cards/cy.card \
            --keeper "k1=$work/keepers/1,device=1" --keeper "k2=$work/keepers/2,device=2" \
            --keeper "k3=@$work/srv/keeper.access,device=3" --grant camera=cards/ed.card &&
        accept ana bo cy && as ed person accept cards/ed.invite &&
        as maker kit camera --out cam.kit --name cam --new-no-passphrase &&
        clip card/CLIP/C0001.MXF 1 && clip other/CLIP/C0002.MXF 1 && clip film/film.mov 1 &&
        as maker --json offload card --to camera --roll A001 >.roll && roll=$(field number .roll) &&
        as maker signers --out signers && cp -a film released && release &&
        as maker send --parcels parcels && as maker mail make --out journal.mail &&
        invited dd && invited eve && as eve person accept cards/eve.invite &&
        as maker encrypt --pieces pieces --to cards/ed.card film &&
        echo 'We show the film.' >text.txt
}
fall_behind() { # Only the first disk gets a request, and a new locker.
    keep stop && mv keepers/2 away && request=$(asks maker camera "the mix") &&
        as maker locker new --instead-of camera &&
        mv away keepers/2 && rm srv/root/invited/*/entry && keep start
}
that "the_story__has_a_production" set_up
that "the_story__has_keepers_that_are_behind" fall_behind

# The key folder may record what it has read, and what it has shown to a trustee.
state() {
    find . -type f ! -path './.*' ! -path '*/seen/*' ! -path '*/ledger/*' ! -name heard.age \
        ! -name 'n-*.age' ! -name v-voice.age ! -path ./srv/log -printf '%p %s %T@\n' | sort
}
writes_nothing() { # CODE WHO ARGUMENT...
    wanted=$1 && shift
    state >.before && leaves "$wanted" as "$@" --dry-run --json && state | diff .before -
}
# Those with the exit code 5 are refused for what they have read in the journal.
cat >.runs <<END
0 ana approve $request
0 maker check-in
0 maker confirm
0 maker confirm --reject-unknown
0 ed decrypt --extract opened pieces
0 maker encrypt --pieces more --to cards/ed.card film
5 maker entrust start
5 nobody erase new3
0 ed hand-over camera/A001 --to cards/ed.card --out clip.age
0 nobody init next --need 1 --locker a --no-passphrase --keeper a=$work/new1 --keeper b=$work/new2
0 maker keeper add k4=$work/new1,device=4
0 maker keeper add --new-set k4=$work/new1,device=4 k5=$work/new2,device=5 --in-advance
0 maker keeper fill k2
0 maker keeper fill k2 --quick
0 maker kit revoke cam
5 eve letter make text.txt --at 5 --out letter
0 maker mail open journal.mail --incomplete
0 maker motion maker cards/dd.card
5 maker motion settle
0 maker motion trustees cards/ti.card cards/uma.card cards/vi.card --quorum 2
0 maker offload other --to camera --roll A002
3 maker offload --forget A002
0 dd person accept cards/dd.invite
0 maker person revoke ed
0 maker receive parcels received
0 maker rehearse --disks new3
0 maker release make film --film Film --cut final
0 maker release withdraw released --reason none
0 ana release object released
7 maker repair
5 maker repair --lost $roll
5 maker repair --lost-entries
0 ed restore camera/A001 out
0 ed restore --all
4 maker scrub text.txt --out scrubbed
0 maker seized cam
0 maker send
0 maker send --parcels more
0 maker send --arrived $roll
0 maker sign text.txt
0 maker sign text.txt --mine
0 maker signers --out again
0 maker signers --mine --out again
0 ana trustee accept cards/ana.invite
END
while read -r code run; do
    title=$(echo "$run" | sed "s|$work/||g; s/$request/ID/; s/$roll/ROLL/" | cut -d' ' -f2-5)
    # shellcheck disable=SC2086 # several arguments
    that "a_dry_run__writes_nothing: $title" writes_nothing "$code" $run
done <.runs

# Prints each command whose help has the option, and each such subcommand in its usage.
with_dry_run() {
    python3 - "$SAFELIGHT" <<'END'
import json, re, subprocess, sys
def ask(*args):
    return subprocess.check_output([sys.argv[1], *args], text=True)
for name in (verb["name"] for verb in json.loads(ask("help", "--json"))["verbs"]):
    if "--dry-run" in (text := ask(name, "--help")):
        forms = text.split("usage:")[1].split("\n\n")[0].split("safelight ")[1:]
        print(forms[0].split()[0])
        for form in forms:
            if "--dry-run" in form:
                print(re.match(r"\S+( [a-z][a-z-]*)?", form)[0])
END
}
all_were_tried() {
    with_dry_run >.commands && grep -qx 'keeper fill' .commands || return 1
    while read -r command; do
        grep -qE "^. [a-z]+ $command( |\$)" .runs || ! echo "not tried: $command" || return 1
    done <.commands
}
that "every_dry_run__was_tried" all_were_tried

sends() { # WHO PATH...: an ordinary reading changes each of these
    state >.before && as "$1" status && shift
    state | diff .before - >.changes
    for path in "$@"; do grep -q "$path" .changes || ! echo "unchanged: $path" || return 1; done
}
that "another_reading__sends_all_of_it" \
    sends maker keepers/2/ maker/productions/film/spool/ 'srv/root/invited/.*/entry'

answers() { # CODES WHO ARGUMENT...: with --json, it exits with one of these digits
    wanted=$1 && shift
    as "$@" --json >.json
    echo "$wanted" | grep -q $? || ! cat .json
}
all_answer() { # each line of the input has the arguments of `answers`
    while read -r codes run; do
        # shellcheck disable=SC2086 # several arguments
        that "json__of: $(echo "$run" | cut -d' ' -f2-3)" answers "$codes" $run
    done
}
first() { grep -o "\"$1\":\"[^\"]*" .json | head -n 1 | cut -d'"' -f4; } # KEY: in the last result
page=0
"$SAFELIGHT" trustee page --out - >/dev/null 2>&1 || page=135 # This build has no pages.
echo 'stone river lamp cloud' >words && mkdir reports
answers 0 ed person show cards/ed.card && recipient=$(first recipient)
all_answer <<END
0 nobody version
0 nobody help
$page nobody app --out app.html
$page nobody trustee page --out trustee.html
$page maker testimony page --locker camera --out tell.html
0 nobody cards --only card
3 nobody mhl verify card
0 nobody identify cards/ed.card
0 nobody passphrase suggest
0 nobody passphrase test --passphrase-file words
0 nobody encrypt -r $recipient -o text.age text.txt
0 nobody encrypt --pieces sent --to cards/ed.card --reply-to cards/ed.card text.txt
0 ed decrypt --extract opened sent
0 ed decrypt -i homes/ed/identity.txt -o plain.txt text.age
2 nobody keep invite --root srv/root --address 127.0.0.1:1
2 nobody keep renew --root srv/root first
0 nobody keep list --root srv/root
0 nobody keep page --root srv/root
0 fay person new --name fay --out cards/fay.card --no-passphrase
0 gil trustee new --name gil --out cards/gil.card --no-passphrase
0 maker person show cards/fay.card
0 maker trustee show cards/gil.card
0 maker invite cards/fay.card
0 maker person list
0 ed person words
0 ana trustee verify
0 ana trustee voice --out ana.voice
0 bo trustee accept cards/bo.invite --out bo.ack
0 maker acks bo.ack
0 maker kit list
0 maker locker list
0 maker locker new sound
0 maker kit sound --out sound.kit --name sound --new-no-passphrase
0 maker keeper list
0 maker keeper test k1
0 maker keeper try @srv/keeper.access
0 maker status
0 ed ls -r camera
0 ed check camera/A001
0 ed report camera/A001 --out reports
0 ed split camera/A001/CLIP/C0001.MXF --size 900000 --piece 1 --out piece
6 maker unlock camera
0 ana requests
0 cy refuse $request
0 maker locker close camera
0 ed locker grant camera cards/eve.card
0 nobody release check released --voice signers/VOICE.txt
0 maker motion
0 maker mail
0 maker mail make --out second.mail
0 alone init next --need 1 --locker a --no-passphrase --keeper a=$work/new1 --keeper b=$work/new2
0 alone home abroad --out homes/spare --new-no-passphrase
0 alone home on-set --out homes/on-set --new-no-passphrase
0 maker home abroad --out homes/abroad --new-no-passphrase
0 abroad passphrase change --new-passphrase-file words --low-memory
0 maker home forget
0 maker mail forget
0 maker entry list
END
all_answer <<END
0 maker entry show $(first entry) --out entry.json
0 nobody entry verify entry.json
0 alone testimony add text.txt --to a
END
all_answer <<END
0 alone testimony list
0 alone testimony show $(first id) --out shown
0 alone testimony sort $(first id) --heard self --may court
0 alone testimony export --for court --out court
4 nobody testimony verify court
6 ana motion maker cards/dd.card
END
all_answer <<END
0 ana motion show $(first order)
0 maker keeper choose k1 keepers/1
0 maker keeper move k1 $work/keepers/1,device=1
0 maker keeper lost k2
0 nobody keep revoke --root srv/root first
END
restores() { on_paper ed | as new --json person restore --out new.card --name Editor \
    --words-fd 0 --no-passphrase; }
that "json__of: person restore" restores
serves() {
    keep stop && sh "$SL_SOURCE/tests/servers/keep.sh" start "$work/srv" --json && keep stop &&
        keep_result "keep serve" "$(grep -o '{"verb".*' srv/log)"
}
that "json__of: keep serve" serves
the_end
