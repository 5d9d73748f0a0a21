#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a film that nobody takes back alone, from end to end. A festival is given the
# makers' voice months before. Three of five let the film go; its director is forced to withdraw it;
# later three mean it, until one objects. A second film waits for its maker's silence: that is
# noticed, three say yes, and an editor abroad publishes it. The festival has no safelight: it types
# what docs/sheets/festival.md says, in a place where the program is covered (page.sh).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/calendar.sh"
. "$SL_SOURCE/tests/story/page.sh"
for tool in cc ssh-keygen python3; do command -v $tool >/dev/null || no_story "no $tool here"; done

# --- the festival, in the folder page/
sheet() { # FROM TO: the commands that stand between these lines of it
    sed -n "/^$1/,/^$2/{/^\(cd\|sha256sum\|grep\|for\) /p}" "$SL_SOURCE/docs/sheets/festival.md"
}
types() { # COMMANDS: there; what they say is in .found
    in_a_bare_place "set +e; HOME=\$PWD
$1" >.found 2>&1
}
gets() { rm -rf page/night && cp -a "$1" page/night; } # FILM: its folder, as a stick brings it
signers() { sed -n 's/^Good "safelight" signature for \([0-9]*\) .*/\1/p' .found | tr '\n' ' '; }
signed() { # TEXT: who signed WITHDRAWAL or OBJECTION
    types "cd night
$(sheet '## When you receive' '## When the signers' | grep -F "$1.\$i")"
    signers
}
is_theirs() { # signed by these numbers, and whole
    types "$(sheet 'Without Safelight' Count)"
    grep -qx whole .found && is "$(signers)" "$1 "
}
is_withdrawn() { # as the sheet counts; of five, three are needed
    types "cd night
$(sheet '## When you receive' '## When the signers' | grep '^grep')"
    grep -q '^WITHDRAWAL.txt:# release: ' .found || return 1
    against=$(signed OBJECTION) count=0
    for i in $(signed WITHDRAWAL); do
        case " $against" in *" $i "*) ;; *) count=$((count + 1)) ;; esac
    done
    echo "$count count, against: $against"
    [ "$count" -ge $((3 + $(echo "$against" | wc -w))) ]
}
stays() { ! is_withdrawn && is_theirs "$1"; }

# --- the people, on day $day by the clock of their program
that "the_story__has_a_calendar" calendar
day=0
as() {
    who=$1
    shift
    DAY=$day LD_PRELOAD=$work/later.so "$SAFELIGHT" --home "$work/homes/$who" "$@"
}
approve() { # TEXT TRUSTEE...
    id=$(sha256sum "$1" | cut -c-12)
    shift
    for who in "$@"; do as "$who" approve "$id" --yes || return; done
}

that "the_story__has_cards" cast ana bo cy dee eli
that "the_story__has_a_production" founding film 3 ana bo cy dee eli
that "five__accept" accept ana bo cy dee eli
that "invite__of_an_editor_abroad" as maker invite cards/ed.card
that "the_editor__accepts" as ed person accept cards/ed.invite
that "the_story__has_a_kit" as maker kit camera --out cam.kit --new-no-passphrase
that "the_festival__is_given_their_voice" as maker signers --out page
day=100

# --- the film, let go by three
mkdir night && head -c 100000 /dev/urandom >night/night.mp4
that "make__asks" fails 6 "3 of 5 are needed" as maker release make night --film Night --cut final
that "three__let_it_go" approve night/RELEASE.txt ana bo cy
that "make__lets_it_go" says "is ready to send" as maker release make night
gets night
that "the_festival__finds_it_theirs" is_theirs "1 2 3"

# --- its director is forced, and so is a trustee
that "the_director__is_made_to_withdraw_it" fails 6 "3 of 5 are needed" as maker release withdraw \
    night --reason "I made a mistake"
that "bo__is_made_to_sign" approve night/WITHDRAWAL.txt bo
that "withdraw__collects" fails 6 "1 of the 3" as maker release withdraw night
gets night
that "the_festival__still_shows_it" stays "1 2 3"

# --- three mean it, and one objects
that "two_more__sign" approve night/WITHDRAWAL.txt cy dee
that "withdraw__holds" says "3 of 5 trustees ask to withdraw" as maker release withdraw night
gets night
that "the_festival__takes_that_for_their_word" is_withdrawn
that "eli__objects" as eli release object night
gets night
that "the_festival__shows_it_again" stays "1 2 3"

# --- another film waits for its maker's silence
mkdir dawn && head -c 100000 /dev/urandom >dawn/dawn.mp4
that "make__asks_for_the_day_of_silence" fails 6 "after 30 days without a check-in" \
    as maker release make dawn --film Dawn --cut final --if-silent 30
cp dawn/RELEASE.txt list.txt
that "offload__puts_it_where_others_can_open_it" as cap offload dawn --kit cam.kit --to camera \
    --roll final
look() { # once a week
    for who in ana cy dee; do as "$who" requests >.heard 2>&1 || return 1; done
}
that "trustees__look" look
day=107
that "the_maker__is_there" as maker check-in
mv dawn left && rm -rf homes/maker
for day in 114 121 128 135 142; do that "trustees__look_on_day_$day" look; done
that "approve__refuses_before_the_day" fails 5 "this key folder has counted 28" approve list.txt ana
day=149
that "the_silence__is_noticed" says "NO CHECK-IN FOR 35 DAYS" as ana requests
that "the_others__look" look
that "three__say_yes" approve list.txt ana cy dee

# --- an editor abroad publishes it
id=$(asks ed camera "the maker is silent")
for who in ana cy dee; do that "${who}__opens_it" as $who approve "$id" --yes; done
that "the_editor__opens_it" as ed unlock camera
that "the_editor__restores_it" as ed restore camera/final out
that "the_editor__finds_the_signatures" says "is ready to send: 3 of 5" as ed release make out
gets out
that "the_festival__finds_that_theirs_too" is_theirs "1 3 4"
that "it__is_the_film_that_the_maker_left" cmp left/dawn.mp4 page/night/dawn.mp4
the_end
