#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a command works under both of its names, also in help, suggestions and
# completion. --json reports the name that was typed.
# shellcheck source=/dev/null
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/data/completion/safelight.bash"

same_help() { # FIRST SECOND: both names lead to one help page; FIRST is listed
    "$SAFELIGHT" help "$1" | sed "1s/^safelight $1:/safelight $2:/" >page &&
        grep "^usage: safelight $1" page && grep "safelight $2. is another name" page &&
        "$SAFELIGHT" help "$2" | cmp - page && "$SAFELIGHT" "$2" --help | cmp - page &&
        is "$(_safelight_verbs "$SAFELIGHT" | grep -x -e "$1" -e "$2")" "$1"
}
for names in unlock:open motion:order sign:say signers:voice check-in:alive testimony:record; do
    that "names__${names#*:}_has_the_help_of_${names%:*}" same_help "${names%:*}" "${names#*:}"
done

same_json() { # FIRST SECOND ARGUMENT...: both succeed, and only "verb" differs
    first=$1 second=$2
    shift 2
    "$SAFELIGHT" --json --home film "$first" "$@" >first.json &&
        "$SAFELIGHT" --json --home film "$second" "$@" >second.json &&
        grep "\"verb\":\"$first\"" first.json &&
        sed "s/\"verb\":\"$first\"/\"verb\":\"$second\"/" first.json | cmp - second.json
}
mkdir disk-a disk-b
echo "A text." >text.txt
that "names__have_a_production" "$SAFELIGHT" --home film init film --no-passphrase --need 1 \
    --keeper "a=$PWD/disk-a,device=a" --keeper "b=$PWD/disk-b,device=b" --locker notes
that "the_key__is_copied" copy_key "$SAFELIGHT" --home film
that "names__open_is_unlock" same_json unlock open notes
that "names__order_is_motion" same_json motion order
that "names__say_is_sign" same_json sign say text.txt --mine --dry-run
that "names__voice_is_signers" same_json signers voice --mine --out signers --dry-run
that "names__alive_is_check-in" same_json check-in alive
that "names__record_is_testimony" same_json testimony record list

suggests() { "$SAFELIGHT" "$1" 2>&1 | grep "did you mean .$2.?"; }
that "suggestion__of_a_first_name" suggests checkin check-in
that "suggestion__of_a_second_name" suggests recrod record

completes() { # EXPECTED ARGUMENT...: the last argument is the one to complete
    COMP_WORDS=("$SAFELIGHT" "${@:2}")
    COMP_CWORD=$(($# - 1))
    _safelight
    is "${COMPREPLY[*]}" "$1"
}
that "completion__of_a_first_name" completes check-in check-
that "completion__of_a_subcommand_after_a_first_name" completes settle motion set
that "completion__of_a_subcommand_after_a_second_name" completes settle order set
that "completion__of_an_option_after_a_second_name" completes --expires open --exp
the_end
