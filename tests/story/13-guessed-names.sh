#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a command has one name. Another name for its task is a usage error, which names
# the command.
# shellcheck source=/dev/null
. "$SL_SOURCE/tests/story/tap.sh"

names() { # COMMAND ARGUMENT...
    meant=$1 && shift
    "$SAFELIGHT" --home nowhere "$@" >out 2>said
    is $? 2 && [ ! -s out ] && grep -E "(did you mean '$meant'|with: safelight $meant$)" said
}
for pair in seal:encrypt unseal:decrypt open:unlock order:motion say:sign voice:signers \
    alive:check-in record:testimony; do
    typed=${pair%:*} command=${pair#*:}
    that "${typed}__names_$command" names "$command" "$typed"
    that "  also_with_help" names "$command" help "$typed"
done
that "kit_believe__names_confirm" names confirm kit believe
for option in --reject --reject-all --reject-unknown --rejected; do
    that "kit_${option#--}__names_confirm" names confirm kit believe "$option"
done
exits 2 "acks__takes_no_option_for_its_files" "$SAFELIGHT" --home nowhere acks --in file
exits 2 "settle__takes_no_count_of_items" "$SAFELIGHT" --home nowhere motion settle --undo 0
the_end
