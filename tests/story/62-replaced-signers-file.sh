#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a trustee whom the first signers file omits can import another one, and a dry
# run shows the fingerprint of that file.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/votes.sh"
command -v python3 >/dev/null || no_story "no python3 here"

# An administrator creates only one signers file, so the complete one is made first and forgotten.
# cy accepts offline, because a trustee whose key is in the journal ignores a file that omits it.
setup() {
    small_production && mkdir before && cp -a homes keepers before &&
        accept cy && as maker signers --out complete &&
        rm -r homes keepers && mv before/* . &&
        as maker signers --out partial --without cy &&
        as cy trustee accept cards/cy.invite --out cy.ack && as cy signers --out first &&
        cmp partial/VOICE.txt first/VOICE.txt && as maker acks cy.ack
}

imports() { # OPTION...
    as cy --json signers --in complete/VOICE.txt --yes "$@" >imported.json &&
        is "$(field sha256 imported.json)" "$(sha256sum <complete/VOICE.txt | cut -c-64)"
}

that "the_story__has_two_signers_files" setup
that "dry_import__shows_the_fingerprint_of_the_new_file" imports --dry-run
that "import__shows_the_same_fingerprint" imports
the_end
