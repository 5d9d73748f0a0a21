# SPDX-License-Identifier: GPL-3.0-or-later
# Sourced after vault.sh by the stories of the sheets that people print. Every command on a sheet is
# typed at a terminal as it stands there, by somebody who has nothing but the sheet: a folder and a
# home of their own, and the program in their PATH.
# shellcheck shell=sh disable=SC2154
command -v expect >/dev/null || no_story "no expect here"
mkdir bin
ln -s "$SAFELIGHT" bin/safelight
cat >typist <<'END'
# Types a command and answers what it asks. A passphrase that is refused gives way to the six words
# that are offered; they stay in a file beside the folder.
set timeout -1
set words [lindex $argv 1]
proc say {text} { sleep 0.3; send -- "$text\r" }
proc known {} { global words; set f [open $words]; set text [gets $f]; close $f; return $text }
spawn -noecho sh -c [lindex $argv 0]
expect {
    -re {can\s+guess:\s+([a-z]+( [a-z]+){5})\s} {
        set f [open $words w]; puts $f $expect_out(1,string); close $f; exp_continue }
    -re {(passphrase[^\n]*|once more): $} { say [known]; exp_continue }
    -re {Type\s+yes[^:]*: $} { say yes; exp_continue }
    eof
}
catch wait result
exit [lindex $result 3]
END

# reads WHO SHEET [PAGE HEADING]: that person types what follows, and has read all of it at the end.
# The sheet may leave its commands to the section of PAGE that has that HEADING.
reads() {
    reader=$1 sheet=$SL_SOURCE/docs/$2
    cat "$sheet" >.read
    [ $# -eq 2 ] || sed -n "/^#* $4\$/,/^##/p" "$SL_SOURCE/docs/$3" >>.read
    { # commands stand between two ` or in a line of a block of their own
        # shellcheck disable=SC2016 # such a ` is meant
        grep -o '`safelight [^`]*`' .read | tr -d '`'
        sed -n 's/^[$ ]*\(safelight .*\)/\1/p' .read
    } | sort -u >.commands
    : >.typed
}
# has_seen COMMAND...: the reader also knows these from the guide's examples
has_seen() { printf 'safelight %s\n' "$@" | sort -u -o .commands - .commands; }
left_out() { sort -u .typed | comm -13 - .commands | grep . && return 1; return 0; }

# types BEGINNING [EXAMPLE REAL]... : the command that begins so, as it stands on the sheet; but for
# what the sheet calls an example
types() {
    command=$(grep -x "safelight $1" .commands) || {
        echo "not on the sheet: safelight $1"
        return 1
    }
    echo "$command" >>.typed
    shift
    while [ $# -gt 0 ]; do
        command=$(printf %s "$command" | sed "s|$1|$2|")
        shift 2
    done
    left=0
    (
        cd "$reader" || exit 1
        HOME=$PWD PATH=$work/bin:$PATH expect -f "$work/typist" "$command" "$work/$reader.words"
    ) >.terminal 2>&1 || left=$?
    tr -d '\r' <.terminal >.heard
    cat .heard
    return "$left"
}
ends() { # CODE BEGINNING... : it ends with that code
    wanted=$1
    shift
    types "$@"
    is $? "$wanted"
}
hears() { # TEXT, wherever the terminal breaks lines
    tr -s ' \n' '  ' <.heard | grep -qF -- "$1" || {
        cat .heard
        return 1
    }
}
