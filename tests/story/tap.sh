# SPDX-License-Identifier: GPL-3.0-or-later
# Sourced by the stories: a folder of their own that goes away again, an environment that says
# nothing, and TAP. $SAFELIGHT is the program, $SL_SOURCE the source folder.
# shellcheck shell=sh
set -u
: "${SAFELIGHT:?path of the program}" "${SL_SOURCE:?path of the source folder}"
[ -x "$SAFELIGHT" ] || {
    echo "Bail out! no program at $SAFELIGHT"
    exit 1
}
work=$(mktemp -d) || exit 1
trap 'rm -rf "$work"' EXIT
cd "$work" && mkdir .person || exit 1
unset SAFELIGHT_HOME SAFELIGHT_PASSPHRASE_FILE SAFELIGHT_PASSPHRASE_COMMAND XDG_DATA_HOME
unset NO_COLOR TMPDIR LANGUAGE
export LC_ALL=C.UTF-8 HOME="$work/.person" TERM=dumb
number=0
failed=0

exec 6>&2 # during a case, standard error goes to .said
stopped_by_signal() {
    echo "# stopped in or after: ${name:-the setup}" >&6
    sed 's/^/# /' "$work/.said" >&6
    exit 1
}
trap stopped_by_signal HUP INT TERM

told() { # STATUS NAME: one line of TAP
    number=$((number + 1))
    if [ "$1" = 0 ]; then
        echo "ok $number - $2"
    else
        sed 's/^/# /' "$work/.said"
        echo "not ok $number - $2"
        failed=1
    fi
}

that() { # NAME COMMAND...: so when the command succeeds
    name=$1
    shift
    so=0
    "$@" >"$work/.said" 2>&1 </dev/null || so=1
    told $so "$name"
}

exits() { # CODE NAME COMMAND...: so when the command ends with exactly that code
    code=$1 name=$2
    shift 2
    so=0
    "$@" >"$work/.said" 2>&1 </dev/null || so=$?
    echo "exit $so, not $code" >>"$work/.said"
    [ $so = "$code" ]
    told $? "$name"
}

skip() { # NAME WHY
    number=$((number + 1))
    echo "ok $number - $1 # SKIP $2"
}

no_story() { # WHY: nothing of this can run here
    echo "1..0 # SKIP $1"
    exit 0
}

long_form() { # fails in the short form of a story: see tests/slow.txt
    [ "${SL_SHORT:-}" != 1 ]
}

use_seed() { # DEFAULT: prints and exports SL_SEED, the seed of a story's random choices
    export SL_SEED="${SL_SEED:-$1}"
    case $SL_SEED in
    0* | *[!0-9]*)
        echo "Bail out! SL_SEED must be a whole number above 0"
        exit 1
        ;;
    esac
    echo "# SL_SEED=$SL_SEED"
}

# Stored files have random names, so this orders them by the time at which they were written.
pick_files() { # COUNT FIND-ARGUMENT...: some of the files found, chosen by use_seed's seed
    picked=$1
    shift
    find "$@" -printf '%T@ %p\n' | sort -n | cut -d' ' -f2- |
        awk -v n="$picked" -v seed="$SL_SEED" '
        { file[NR - 1] = $0 }
        END { for (i = 0; i < n && i < NR; i++) print file[(seed - 1 + i) % NR] }'
}

wait_until() { # PID COMMAND...: until the command succeeds; fails if the process ends or hangs
    awaited=$1 polls=12000
    shift
    until "$@"; do
        polls=$((polls - 1))
        [ $polls -gt 0 ] && kill -0 "$awaited" 2>/dev/null || return 1
        sleep 0.01
    done
}

keep_result() { # COMMAND-LINE OUTPUT: the_end validates it against docs/schema/
    printf '%s\037%s\036' "$1" "$2" >>"$work/.results"
}

collected() { # COMMAND...: runs it, and keeps its result if it has --json
    case " $* " in
    *" --json "*) ;;
    *) "$@"; return ;;
    esac
    collected_output=$("$@")
    collected_exit=$?
    keep_result "$*" "$collected_output"
    [ -z "$collected_output" ] || printf '%s\n' "$collected_output"
    return $collected_exit
}

# The validator takes long to start, so it runs once for all results of a story.
validate_results() {
    story=$(basename "$0" .sh)
    [ -s "$work/.results" ] ||
        grep -qs "^$story " "$SL_SOURCE/tests/story/json_coverage.txt" || return 0
    : >>"$work/.results"
    "$SL_SOURCE/tests/story/json_schemas.py" "$story" "$work/.results" >"$work/.said" 2>&1
    so=$?
    if [ $so = 77 ] || [ ! -x /usr/bin/python3 ]; then
        skip "json_results__match_their_schemas" "python3-jsonschema is not installed"
    else
        told $so "json_results__match_their_schemas"
    fi
}

# A story that puts files of its own into a key folder sets $planted to a pattern for their paths.
the_end() {
    # The tests of the installed package run on a bare system, which has no Python.
    if ! command -v python3 >/dev/null; then
        skip "key_folders__hold_only_documented_files" "python3 is not installed"
    elif find "$work" -maxdepth 6 -name productions -o -name kits 2>/dev/null | grep -q .; then
        that "key_folders__hold_only_documented_files" \
            python3 -BS "$SL_SOURCE/tests/story/documented_files.py" "$work" "${planted:-}"
    fi
    validate_results
    echo "1..$number"
    exit $failed
}

# A film's only key makes no kit and calls no card safe. No story needs the copy itself.
copy_key() { # RUNNER...: the program, or a function that runs it with the administrator's key
    spare_key=$(mktemp -d -p /var/tmp) || return 1
    "$@" home abroad --out "$spare_key/key" --new-no-passphrase >"$spare_key/said" 2>&1 </dev/null
    copied=$?
    [ $copied = 0 ] || cat "$spare_key/said" >&2
    rm -rf "$spare_key"
    return $copied
}

is() { # HAVE WANT
    [ "$1" = "$2" ] || {
        echo "have: $1"
        echo "want: $2"
        return 1
    }
}

flip() { # FILE OFFSET: change one bit of one byte
    byte=$(od -An -tu1 -j"$2" -N1 "$1" | tr -d ' ')
    # shellcheck disable=SC2059 # an octal escape is meant
    printf "\\$(printf %03o $((byte ^ 1)))" | dd of="$1" bs=1 seek="$2" conv=notrunc 2>/dev/null
}

header_bytes() { # FILE: of the age header, its last line included
    dashes=$(LC_ALL=C grep -abo -m1 -- '^--- ' "$1" | cut -d: -f1)
    echo $((dashes + 48))
}

cheap_scrypt() { # from here on passphrases take no time, and `age` cannot decrypt under them
    cc -D_GNU_SOURCE -shared -fPIC -o "$work/.scrypt.so" "$SL_SOURCE/tests/story/cheap_scrypt.c" ||
        exit 1
    export LD_PRELOAD="$work/.scrypt.so"
}
