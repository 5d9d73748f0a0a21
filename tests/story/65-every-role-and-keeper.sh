#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a founder, three trustees, an editor, an assistant and somebody abroad make one
# film, act for act the same wherever its keepers are: folders, our own daemons, an SFTP server
# where who writes and who reads have keys of their own. Their commands are killed at drawn moments
# and typed again. Where people may not write to keepers, texts in files go from hand to hand. The
# maker's status shows each acceptance, and every byte comes back.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"

servers=$SL_SOURCE/tests/servers
daemons() {
    for n in 1 2 3 4; do sh "$servers/keep.sh" "$1" "$work/srv/$n" >>.servers 2>&1 || return 1; done
}
sshd() { sh "$servers/sshd.sh" "$1" "$work/srv/sftp" >>.servers 2>&1; }
trap 'daemons stop; sshd stop; tidy' EXIT

# --- kills: at other moments with another SL_SEED, sooner where the machine is fast
use_seed 17
seed=$((SL_SEED % 2147483648))
pace=1 # milliseconds that the making of a card takes here
kills=0
before="already written by an earlier run\|is already a key folder of production"
draw() { # $moment: from an eighth of that to 32 times as long, short ones as often as long ones
    seed=$(((seed * 1103515245 + 12345) % 2147483648))
    least=$(((pace << seed / 65536 % 8) / 8 + 1))
    moment=$((least + seed / 1048576 % least))
    moment=$((moment / 1000)).$(printf %03d $((moment % 1000)))
}

# WHO VERB...: killed up to two times, and typed again. What came to its end before it was killed
# says so, and that is as good.
through() {
    who=$1 died=0
    shift
    for try in 1 2 3; do
        draw
        [ "$try" != 3 ] || moment=0 # left alone
        code=0
        timeout --foreground -s KILL "$moment" "$SAFELIGHT" --home "$work/homes/$who" "$@" \
            >.heard 2>&1 </dev/null || code=$?
        [ "$code" = 137 ] || [ "$code" = 124 ] || break # 124: it came to its end at that moment
        died=$try
    done
    kills=$((kills + died))
    [ "$code" != 0 ] || return 0
    [ "$died" != 0 ] &&
        grep -q "will not be overwritten\|$before\|is waiting for its trustees" .heard && return 0
    echo "left with $code after $died kills:"
    cat .heard
    return "$code"
}

# --- what people say to a production: by its keepers, or in a file from hand to hand
accepts() { # TRUSTEE
    if [ "$way" = keepers ]; then
        through "$1" trustee accept "cards/$1.invite"
    else
        fails 6 "--out FILE" as "$1" trustee accept "cards/$1.invite" &&
            through "$1" trustee accept "cards/$1.invite" --out "$1.ack" &&
            through maker acks "$1.ack"
    fi
}
shows() { # HOW MANY have accepted, and WHO is among them; and nobody is accused
    yields 0 "(j.accepted, len(j.trustees)) == ($1, 3) and
        any(t.alias == '$2' and t.accepted and not t.lied for t in j.trustees) and
        not any(k.lied_shards + k.lied_slips + k.lacks_shards + k.lacks_slips for k in j.keepers)
        and not said('keeper-missing') and not said('keeper-damaged')" as maker status
}
asks() {
    if [ "$way" = keepers ]; then
        through ed unlock camera --reason "the cut"
    else
        through ed unlock camera --reason "the cut" --out request.txt
    fi
}
says_yes() { # TRUSTEE
    if [ "$way" = keepers ]; then
        as "$1" --json requests >.asked &&
            id=$(python3 -c 'import json
print(json.load(open(".asked"))["requests"][0]["request"])') &&
            through "$1" approve "$id" --yes
    else
        through "$1" approve --in request.txt --out "$1.txt" --yes
    fi
}
opens() {
    if [ "$way" = keepers ]; then
        through ed unlock camera
    else
        through ed unlock camera --in ana.txt --in cy.txt
    fi
}

# --- the assistant, who has the kit alone, and somebody abroad, who has a copy of the maker's home
ordered() { # without the disks that device= names: now and then a keeper has not proved
    tail -n 1 .heard | sed 's/, if [34] disks are what you said$//'
}
offloads() { # may the card be formatted? Where a kit can read nothing back, who is abroad says it
    through set offload card --kit cam.kit --to camera --roll A001
    code=$?
    if [ "$way" = keepers ]; then
        is "$code $(ordered)" "0 safe to format: A001"
    else
        is "$code $(tail -n 1 .heard)" "7 do not format: A001" || return 1
        roll=$(grep -o '[0-9]\{3\}-[0-9]\{3\}-[0-9]\{3\}' .heard | head -n 1)
        as abroad check "$roll" >.heard 2>&1
        is "$? $(ordered)" "0 safe to format: $roll"
    fi
}

# film WHERE WAY KEEPER KEEPER KEEPER LATER: the whole of it; the last keeper is added on the way
film() {
    where=$1 way=$2
    rm -rf homes cards back cam.kit ./*.ack ./*.txt
    that "${where}__people_make_their_cards" cast ana bo cy
    that "${where}__the_maker_founds" through maker init film --need 2 --locker camera \
        --keeper "$3" --keeper "$4" --keeper "$5" --no-passphrase \
        --quorum 2 --trustee cards/ana.card --trustee cards/bo.card --trustee cards/cy.card
    count=0
    for trustee in ana bo cy; do
        count=$((count + 1))
        that "${where}__${trustee}_accepts" accepts $trustee
        that "${where}__status_shows_$trustee" shows $count $trustee
    done
    that "${where}__a_copy_goes_abroad" through maker home abroad --out homes/abroad \
        --new-no-passphrase
    that "${where}__the_editor_is_invited" through maker invite cards/ed.card
    that "${where}__the_editor_accepts" through ed person accept cards/ed.invite
    that "${where}__a_keeper_is_added" through maker keeper add "$6"
    that "${where}__the_assistant_gets_a_kit" through maker kit camera --out cam.kit \
        --new-no-passphrase
    that "${where}__the_card_may_be_formatted" offloads
    that "${where}__the_editor_asks" asks
    that "${where}__ana_says_yes" says_yes ana
    that "${where}__cy_says_yes" says_yes cy
    that "${where}__the_editor_opens" opens
    that "${where}__the_editor_restores" through ed restore camera/A001 "$work/back"
    that "${where}__every_byte_came_back" same card back
    that "${where}__status_shows_them_still" shows 3 ana
}

as_fast() { # as this machine makes the cards of four people
    began=$(date +%s%N)
    cast ana bo cy && pace=$((($(date +%s%N) - began) / 4000000))
}
that "the_story__sees_how_fast_it_is" as_fast
echo "# a card takes $pace ms"
small_card card
mkdir srv keepers/1 keepers/2 keepers/3 keepers/4
set --
for n in 1 2 3 4; do set -- "$@" "k$n=$work/keepers/$n,device=d$n"; done
film folders keepers "$@"

that "the_story__has_four_daemons" daemons start
set --
for n in 1 2 3 4; do set -- "$@" "k$n=@$work/srv/$n/keeper.access,device=d$n"; done
film daemons keepers "$@"
daemons stop

sshd start
status=$?
if [ $status = 77 ] && [ -z "${CI:-}" ]; then
    skip "sftp__the_same" "sshd or libnss-wrapper is not installed"
    the_end
fi
told $status "the_story__has_an_sftp_server"
split() { # NUMBER: address and words of a folder there; who writes has another key than who reads
    mkdir "srv/sftp/data/$1"
    echo "$(sed 's|/keeper$||' srv/sftp/url)/$1"
    echo "write.key=@$work/srv/sftp/writer"
    echo "read.key=@$work/srv/sftp/reader"
    echo "audit.key=@$work/srv/sftp/reader"
}
set --
for n in 1 2 3 4; do
    split $n >srv/sftp/$n.access
    set -- "$@" "k$n=@$work/srv/sftp/$n.access,device=d$n,$(cat srv/sftp/labels)"
done
film sftp hand "$@"

echo "# $kills kills"
that "the_kills__came" test $kills -gt 0
the_end
