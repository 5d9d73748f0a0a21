#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: what keepers want to be shown goes where it is needed and nowhere else. A kit
# has the words that write, an invitation those that read, a copy abroad all; the proxy goes along
# with the kit and not with the invitation; nothing of it is ever said, or left in the clear.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
cheap_scrypt
command -v age >/dev/null || no_story "no age here"

mkdir k1 k2 k3 words
cat >words/k1 <<'W'
write=CANARYwrite1
read=CANARYread1
audit=CANARYaudit1
W
printf 'CANARYkeyfile' >words/key
cat >words/k2 <<'W'
user=anybody
write.key=@words/key
read.password=CANARYread2
password=@@CANARYboth2
W
echo 'socks5h://me:CANARYproxy@127.0.0.1:9' >words/proxy
heard=.all_heard
: >$heard
# says ARG...: whatever the program says goes into one file that is searched at the end
says() {
    "$SAFELIGHT" "$@" >.out 2>&1 </dev/null
    status=$?
    cat .out >>$heard
    cat .out
    return $status
}
maker() { says --home maker "$@"; }
ed() { says --home ed "$@"; }
found() {
    maker init film --keeper "k1=$work/k1" --keeper "k2=$work/k2" --keeper "k3=$work/k3" \
        --need 2 --locker camera --no-passphrase "$@"
}
# has WORD FILE, and has not
has() { grep -qF -- "$1" "$2"; }
lacks() { ! grep -qF -- "$1" "$2"; }
# the words of the keepers in a vault's text, decoded
words_of() { sed -n 's/^access //p' "$1" | tr -d '\n' | tr a-f A-F | basenc --base16 -d; }

# --- what cannot be
refuses() { # TEXT ARG...
    text=$1
    shift
    exits 2 "init__says_$(echo "$text" | tr -c 'a-z\n' _)" found --dry-run "$@"
    that "  and_says_so" has "$text" .out
}
refuses "do not put a proxy password on the command line" \
    --proxy socks5h://me:CANARYargv@127.0.0.1:9
refuses "needs NAME=FILE" --access k9=words/k1
refuses "were given twice" --access k1=words/k1 --access k1=words/k2
echo 'CANARYalone' >words/bare
refuses "line 1 of the credentials is not of the form" --access k1=words/bare
printf 'a=b\npassword=CANARY\033[2J\n' >words/control
refuses "the value in line 2" --access k1=words/control
refuses "named 2 times" --access k1=- --access k2=-
refuses "does not begin with a keeper" --keeper k4=@words/k1
printf 'keep://127.0.0.1:1/x write=CANARY1\n' >words/invite
refuses "contains an address" --access k1=words/invite
refuses "such as 500K" --limit-up 5X
refuses "at least 1" --connections 0
that "no_refusal__made_anything" test ! -e maker/productions

# --- founding
exits 0 "init__dry_run_reads_words_and_makes_nothing" found --dry-run --access k1=words/k1
that "  nothing" test ! -e maker/productions
that "init__takes_words_and_a_proxy" found --access k1=words/k1 --access k2=words/k2 \
    --proxy @words/proxy
that "  and_warns_of_no_keeper_that_tells_apart" lacks "uses the same credentials" .out
vault=maker/productions/film/vault.txt
words_of $vault >.maker
that "maker__has_every_word" grep -qx 'audit=CANARYaudit1' .maker
that "maker__has_the_file_as_base64" grep -qx 'write.key=Q0FOQVJZa2V5ZmlsZQ==' .maker
that "maker__has_a_password_that_begins_with_an_at" grep -qx 'password=@CANARYboth2' .maker
that "maker__has_the_proxy" grep -q '^proxy socks5h://me:CANARYproxy@127.0.0.1:9$' $vault
that "limits__are_taken_by_every_verb" maker status --limit-up 500K --limit-down 2M --connections 3

# --- a kit
that "the_key__has_a_copy" copy_key maker
that "kit__is_made" maker kit camera --out cam.kit --new-no-passphrase
words_of cam.kit >.kit
that "kit__has_the_words_that_write" grep -qx 'write=CANARYwrite1' .kit
that "  its_own_key_too" grep -q '^write.key=' .kit
that "  and_none_that_reads" sh -c '! grep -E "^(read|audit)" .kit'
that "kit__has_the_proxy" grep -q '^proxy socks5h' cam.kit
that "home_on_set__is_made" maker home on-set --out set --new-no-passphrase
words_of set/productions/film/vault.txt >.set
that "home_on_set__is_like_the_kit" cmp .kit .set
that "home_abroad__is_made" maker home abroad --out abroad --new-no-passphrase
words_of abroad/productions/film/vault.txt >.abroad
that "home_abroad__has_everything" cmp .maker .abroad

# --- an invitation
that "person__has_a_card" ed person new --name Ed --out ed.card --no-passphrase
that "invite__writes_one" maker invite ed.card
age -d -i ed/identity.txt ed.invite >.invitation 2>/dev/null
that "invitation__has_the_words_that_read" grep -aq 'read=CANARYread1' .invitation
that "  none_that_writes" lacks CANARYwrite .invitation
that "  and_no_proxy" lacks socks5h .invitation
exits 2 "accept__refuses_a_password_in_argv" ed person accept ed.invite \
    --proxy socks5h://me:CANARYargv@127.0.0.1:9
that "accept__takes_it_with_a_proxy_of_its_own" ed person accept ed.invite --production film \
    --proxy socks5h://127.0.0.1:19
words_of ed/productions/film/vault.txt >.ed
that "reader__reads_and_audits" grep -qx 'audit=CANARYaudit1' .ed
that "  has_not_the_word_that_was_for_all_and_has_one_of_its_own" lacks CANARYboth .ed
that "  has_its_own_proxy" grep -q '^proxy socks5h://127.0.0.1:19$' ed/productions/film/vault.txt

# --- another passphrase
echo 'new words of mine' >words/pass
change() { maker passphrase change --new-passphrase-file words/pass; }
that "passphrase__can_be_given" change
that "  and_hides_the_words" sh -c '! grep -rqa CANARY maker'
back() { maker passphrase change --passphrase-file words/pass --new-no-passphrase; }
that "passphrase__can_be_taken_away" back
words_of $vault >.again
that "  and_every_word_is_there" cmp .maker .again
that "  and_the_proxy" grep -q '^proxy socks5h://me:CANARYproxy@' $vault

# --- the same words for everybody
rm -rf maker k1 k2 k3 && mkdir k1 k2 k3
echo 'password=CANARYall' >words/all
that "init__with_one_account_for_all" found --access k1=words/all
that "  warns" has "uses the same credentials" .out
that "  and_its_key_has_a_copy" copy_key maker
that "kit__of_it" maker kit camera --out all.kit --new-no-passphrase
that "  warns_too" has "uses the same credentials" .out

# --- an invitation that is accepted again: nothing is dialled around the home's proxy
keep() { sh "$SL_SOURCE/tests/servers/keep.sh" "$1" "$work/srv" >/dev/null 2>&1; }
trap 'keep stop; tidy' EXIT
that "a_keeper__listens" keep start
for who in ana bo; do
    says --home $who trustee new --name $who --out $who.card --no-passphrase >/dev/null
done
mkdir b2 b3
that "trustees__are_invited" says --home other init film --keeper "net=@$work/srv/keeper.access" \
    --keeper "b2=$work/b2" --keeper "b3=$work/b3" --need 1 --locker camera --no-passphrase \
    --trustee ana.card --trustee bo.card --quorum 2 --one-arrest-blocks
held() { # ARG...: the proxy is away, and so is the keeper
    says --home ana trustee accept ana.invite "$@" && has "never bypasses the proxy" .out
}
that "trustee_accept__goes_through_the_proxy" held --proxy socks5h://127.0.0.1:9
that "  again_without_naming_it" held
that "  again_with_another" held --proxy socks5h://127.0.0.1:19
that "  which_stays" grep -q '^proxy socks5h://127.0.0.1:19$' ana/productions/film/vault.txt

# --- nothing is said, or left where anybody looks
that "no_message__shows_a_word" lacks CANARY $heard
nowhere() { ! grep -rla CANARY k1 k2 k3 maker/productions/film/[!v]* ed/productions/film/[!v]*; }
that "no_keeper_state_or_spool__holds_a_word" nowhere
the_end
