#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: whoever names a language reads in it the order for a card, why, and what a
# trustee is asked; also on a machine that has no locale but Debian's own. Whoever names none, or C,
# reads English, and so do programs.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v gettext >/dev/null || no_story "no gettext here"

# What the catalogue has for a sentence: this test knows no Persian.
means() { # LANGUAGE SENTENCE [VALUE]...
    sentence=$(TEXTDOMAINDIR=$(dirname "$SAFELIGHT")/po LANGUAGE=$1 gettext -e safelight "$2")
    [ "$sentence" != "$2" ] || sentence="not translated: $2"
    shift 2
    # shellcheck disable=SC2059 # it is a format
    printf "$sentence" "$@"
}
speaking() { # SETTING... COMMAND: with no other word about languages
    (unset LC_ALL LANG LANGUAGE LC_MESSAGES; while [ $# -gt 1 ]; do export "${1?}"; shift; done; $1)
}

that "there__is_a_production" production
small_card card
roll() { as cap offload card --to camera --roll A001 --kit cam.kit >.heard 2>&1; }
order() { is "$(tail -n 1 .heard)" "$1"; }
begins() { # ORDER: it goes on with the disks that device= names
    case $(tail -n 1 .heard) in "$1"?*[2-5]*) ;; *) order "$1..." ;; esac
}

mkdir away && mv keepers/3 keepers/4 keepers/5 away
speaking LANGUAGE=fa roll
that "do_not_format__is_said_in_persian" order "$(means fa 'do not format: %s' A001)"
that "  and_why" grep -qxF "  $(means fa 'verified at %u of %u keepers, not yet safe' 2 5)" .heard
if localedef -i fr_FR -f ISO-8859-1 "$work/fr_FR.ISO-8859-1" >/dev/null 2>&1; then
    speaking LOCPATH="$work" LC_ALL=fr_FR.ISO-8859-1 roll
    that "  in_utf-8_also_where_the_locale_has_another_encoding" \
        grep -qxF "  $(means fr 'verified at %u of %u keepers, not yet safe' 2 5)" .heard
else
    skip "  in_utf-8_also_where_the_locale_has_another_encoding" "no such locale can be made here"
fi
mv away/* keepers
speaking LANG=fa_IR.UTF-8 roll
that "safe_to_format__is_said_where_that_locale_is_not_installed" \
    begins "$(means fa 'safe to format: %s' A001)"
speaking LC_ALL=C.UTF-8 LANGUAGE=tlh:fr roll
that "  in_the_first_language_that_there_is" begins "$(means fr 'safe to format: %s' A001)"
speaking LC_ALL=C LANGUAGE=fa roll
that "  in_english_for_who_asks_for_c" begins "safe to format: A001, if"
speaking roll
that "  and_for_who_asks_for_nothing" begins "safe to format: A001, if"

judged() { # without times and sizes, of which some differ each time
    as cap --json offload card --to camera --roll A001 --kit cam.kit 2>&1 | tr -d 0-9 |
        sed 's/\(,"--"\)*]/]/g' # each run adds a roll's number
}
speaking judged >.plain
speaking LANGUAGE=fa judged >.persian
that "json__has_the_verdict" \
    grep -qF '"safe":true,"sentence":"safe to format: the footage survives' .plain
that "  the_same_in_every_language" cmp .plain .persian

as ed unlock camera --reason "the cut" >/dev/null 2>&1
asked() { as bo requests >.heard 2>&1; }
speaking LANGUAGE=ar asked
that "a_trustee__is_asked_in_arabic" \
    grep -qF "$(means ar "  '%s' asks to unlock locker '%s'\n" ed camera)" .heard
that "  with_the_reason_as_it_was_written" grep -qF "the cut" .heard
the_end
