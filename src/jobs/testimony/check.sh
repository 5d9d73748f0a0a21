#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Verifies an export of Safelight's record: is each text and file unaltered, and since when has it
# existed? Needs a POSIX shell, POSIX utilities and OpenSSL 3. Uses no network; only reads FOLDER.
#
#   usage: ROOTS=FILE sh check.sh FOLDER
#
# DO NOT RUN THE COPY THAT CAME WITH THE EXPORT: a forger can replace it. Take this script from
# Safelight's source (src/jobs/testimony/check.sh) or its package (/usr/share/safelight/check.sh).
#
# ROOTS is optional. It holds root certificates (PEM) of RFC 3161 timestamp authorities, which are
# trusted in addition to this machine's. Get them from the authorities, never from the export.
#
# Exit status: 0 verified; 1 not verified; 2 the check could not be made.
#
# The chain of proof (docs/format/timestamps.md has the details):
#
#   N/text.txt, N/1.jpg        a text or a file of statement N
#   N/text.bin, N/1.jpg.bin    its proof, which contains the text, or the file's name and SHA-256
#   dates/P/page.txt           a list of 256 hashes, one of which is that of the proof
#   dates/P/K.tsr              an authority's signature over the page and the time; two are required
#
# Everything in FOLDER is untrusted. A name is used only after it has matched a fixed pattern, and a
# value from a file is never part of a command, a pattern or the output until its form is checked.
set -u
export LC_ALL=C
unset IFS
NUMBER='[1-9][0-9]{0,5}'
FILE="$NUMBER\\.[a-z0-9]{1,16}"

# ---- Reporting

errors=0

cannot() {
    printf 'check.sh: cannot check: %s\n' "$1" >&2
    exit 2
}

report() { # PATH RESULT. Unusual characters of the path are shown as "?".
    case $1 in
    *[!A-Za-z0-9._/-]*) printf '%s' "$1" | tr -c 'A-Za-z0-9._/-' '[?*]' ;;
    *) printf '%s' "$1" ;;
    esac
    printf ': %s\n' "$2"
}

unproved() { report "$1" "unproved: $2"; }

wrong() {
    report "$1" "WRONG: $2"
    errors=$((errors + 1))
}

# ---- Small tools

ssl() { openssl "$@" 2>/dev/null; }
sha256() { ssl dgst -sha256 -binary; }
hex() { od -An -v -tx1 | tr -d ' \n'; }
size() { echo $(($(wc -c <"$1"))); }
bytes() { dd bs=1 skip="$2" count="$3" <"$1" 2>/dev/null; } # FILE OFFSET COUNT
after() { tail -c "+$(($2 + 1))" <"$1"; }                   # FILE OFFSET: the rest of the file
is_file() { [ -f "$1" ] && [ ! -h "$1" ] && [ -r "$1" ]; }
is_folder() { [ -d "$1" ] && [ ! -h "$1" ] && [ -r "$1" ] && [ -x "$1" ]; }
exists() { [ -e "$1" ] || [ -h "$1" ]; }

matches() { # TEXT PATTERN: the whole text matches, and has no newline or other unusual character
    case $1 in *[!A-Za-z0-9._/-]*) return 1 ;; esac
    printf '%s\n' "$1" | grep -Eqx "$2"
}

# ---- Step 1: account for every name in the folder

list_folder() { # PREFIX: "" for the top, or a path that ends with "/"
    for entry in "$folder/$1"* "$folder/$1".[!.]* "$folder/$1"..?*; do
        exists "$entry" || continue # a pattern that matched nothing
        path=${entry#"$folder/"}
        if is_file "$entry"; then
            # shellcheck disable=SC3013 # -ef is in POSIX since 2024, and in shells long before
            [ ! "$entry" -ef "$roots" ] || cannot "ROOTS is a file of the export itself"
            list_file
        elif ! is_folder "$entry"; then
            wrong "$path" "it is a link or a special file, or cannot be read"
        elif matches "$path" "dates|copies|(dates/|copies/)?$NUMBER"; then
            case $path in
            dates/*) echo "${path#dates/}" >>"$tmp/pages" ;;
            [1-9]*) echo "$path" >>"$tmp/statements" ;;
            esac
            list_folder "$path/"
        else
            wrong "$path" "no export has a folder of this name"
        fi
    done
}

list_file() { # Uses $entry and $path.
    name=${path##*/}
    if matches "$path" "$NUMBER/text\\.(txt|bin|entry)"; then
        echo text >>"$tmp/items.${path%/*}"
    elif matches "$path" "$NUMBER/$FILE(\\.bin|\\.entry)?"; then
        case $name in *.*.*) name=${name%.*} ;; esac
        echo "$name" >>"$tmp/items.${path%/*}"
    elif matches "$path" "dates/$NUMBER/(page\\.txt|$NUMBER\\.tsr)"; then
        page=${path#dates/}
        [ "$name" = page.txt ] || echo "${name%.tsr}" >>"$tmp/replies.${page%/*}"
    elif matches "$path" "index\\.html|table\\.csv|check\\.sh|copies/$NUMBER/$FILE"; then
        unproved "$path" "nobody has signed it"
    elif matches "$path" "dates/$NUMBER/root-$NUMBER\\.pem"; then
        unproved "$path" "a root certificate inside an export is never trusted"
    elif [ "$path" = incomplete.txt ]; then
        unproved "$path" "the export calls itself incomplete"
    elif matches "$name" '\.DS_Store|Thumbs\.db|desktop\.ini' ||
        { matches "$name" '\._[^.].*|\._\.DS_Store' && exists "${entry%/*}/${name#._}"; }; then
        unproved "$path" "not part of the export; macOS and Windows add files of this name"
    else
        wrong "$path" "no export has a file of this name"
    fi
}

sorted() { # LIST: the numbers or names that step 1 has noted there, in order
    [ ! -e "$tmp/$1" ] || sort -u "$tmp/$1" | sort -n
}

follows() { # PREVIOUS NUMBER PATH: things are numbered from 1, without gaps
    [ "$2" -le $(($1 + 1)) ] || wrong "$3" "the number before it is missing"
}

# ---- Step 2: who signed each page, and when

read_time() { # YYYYMMDDhhmmss in UTC. Sets $seconds (since 1970) and $when (for people).
    # shellcheck disable=SC2046 # six numbers; a leading 1 keeps "08" from being read as octal
    set -- $(echo "$1" | sed 's/\(....\)\(..\)\(..\)\(..\)\(..\)\(..\)/1\1 1\2 1\3 1\4 1\5 1\6/')
    year=$(($1 - 10000)) month=$(($2 - 100)) day=$(($3 - 100))
    [ "$month" -ge 1 ] && [ "$month" -le 12 ] || return 1
    y=$((year - (month < 3))) m=$(((month + 9) % 12)) # from March, so that a leap day comes last
    days=$((365 * y + y / 4 - y / 100 + y / 400 + (153 * m + 2) / 5 + day - 719469))
    seconds=$((((days * 24 + $4 - 100) * 60 + $5 - 100) * 60 + $6 - 100))
    month=$(echo Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec | cut -d ' ' -f "$month")
    when=$(printf '%s %2d %s:%s:%s %d GMT' "$month" "$day" "${4#1}" "${5#1}" "${6#1}" "$year")
}

# A reply has unsigned parts: a status text, and a list of certificates that anybody can extend.
# Only the signed content, and the certificate whose key made the signature, are taken from it.
read_reply() { # FILE. Writes reply and signer.pem; sets $seconds and $when.
    length=$(size "$1")
    [ "$length" -le 20480 ] && cat <"$1" >"$tmp/reply" || return 1
    # One DER sequence, and nothing after it.
    [ "$(bytes "$1" 0 4 | hex)" = "$(printf '3082%04x' $((length - 4)))" ] || return 1
    ssl ts -reply -in "$tmp/reply" -token_out -out "$tmp/token" &&
        ssl smime -verify -noverify -no-CAfile -no-CAstore -binary -inform DER -in "$tmp/token" \
            -signer "$tmp/signer.pem" -out "$tmp/signed" || return 1
    time=$(ssl asn1parse -inform DER -in "$tmp/signed" |
        sed -n 's/^ *[0-9]*:d=1 [ hl=0-9]*prim: GENERALIZEDTIME *:\([0-9]\{14\}\)[.0-9]*Z$/\1/p')
    matches "$time" '[0-9]{14}' && read_time "$time"
}

# Certificates expire. What counts is that they were valid at the time that was signed.
is_trusted() {
    set --
    [ ! -s "$tmp/roots.pem" ] || set -- -CAfile "$tmp/roots.pem"
    [ ! -d "$system_folder" ] || set -- "$@" -CApath "$system_folder"
    ssl ts -verify -in "$tmp/reply" -digest "$page_hash" -attime "$seconds" "$@" >/dev/null
}

# Anybody can make such a reply. This only tells an unknown authority from an altered page.
signs_the_page() {
    ssl asn1parse -inform DER -in "$tmp/signed" |
        grep -Eiqx " *[0-9]+:d=2 [ hl=0-9]*prim: OCTET STRING +\[HEX DUMP]:$page_hash"
}

# Two certificates belong to one authority if they share the organization, the issuer or the key.
# OpenSSL escapes every character of a name that is not printable ASCII.
read_signer() { # Sets $signer, and writes those three marks.
    ssl x509 -in "$tmp/signer.pem" -noout -subject -issuer -pubkey -nameopt RFC2253 >"$tmp/about" &&
        ssl x509 -in "$tmp/signer.pem" -noout -subject \
            -nameopt sep_multiline,sname,utf8,esc_ctrl,esc_msb >"$tmp/subject" || return 1
    signer=$(sed -n 's/^subject=//p' "$tmp/about")
    organization=$(sed -n 's/^ *O=//p' "$tmp/subject" | sed 1q)
    [ -n "$organization" ] || organization=$(sed -n 's/^ *CN=//p' "$tmp/subject" | sed 1q)
    {
        printf 'name=%s\n' "$organization" | tr '[:upper:]' '[:lower:]'
        grep '^issuer=' "$tmp/about"
        sed '1,2d' "$tmp/about" | tr -d '\n' && echo
    } >"$tmp/marks"
    [ -n "$organization" ]
}

check_page() { # NUMBER. Adds its hashes to the list "lines", and its authorities to signed.NUMBER.
    page=dates/$1/page.txt
    if ! is_file "$folder/$page" || [ "$(size "$folder/$page")" != 16640 ] ||
        [ "$(tr '\000' x <"$folder/$page" | grep -Ecx '[0-9a-f]{64}')" != 256 ]; then
        wrong "$page" "it is missing, or is not a list of 256 hashes"
        return
    fi
    sed "s/\$/ $1/" <"$folder/$page" >>"$tmp/lines"
    page_hash=$(sha256 <"$folder/$page" | hex)
    : >"$tmp/signed.$1"
    echo nobody >"$tmp/seen"
    last_reply=0
    for k in $(sorted "replies.$1"); do
        reply=dates/$1/$k.tsr
        follows "$last_reply" "$k" "$reply"
        last_reply=$k
        if [ "$k" -gt 16 ]; then
            wrong "$reply" "no page has so many timestamps"
        elif ! read_reply "$folder/$reply" || ! read_signer; then
            wrong "$reply" "it is not a valid timestamp of its page"
        elif is_trusted; then
            if grep -Fqx -f "$tmp/seen" "$tmp/marks"; then
                unproved "$reply" "its authority has been counted already"
            else
                printf '  exists since %s, says %s\n' "$when" "$signer" >>"$tmp/signed.$1"
            fi
            cat "$tmp/marks" >>"$tmp/seen"
        elif signs_the_page; then
            unproved "$reply" "its signer has no root certificate on this machine or in ROOTS"
        else
            wrong "$reply" "it is not a valid timestamp of its page"
        fi
    done
}

# ---- Step 3: each text and file against its proof, and the proof against a page

# A proof: 32 bytes of salt, 12 of header, lines "name=value", an empty line, the text, newlines.
read_proof() { # FILE. Writes body; sets $what and $id.
    length=$(size "$1")
    [ "$length" -le 53248 ] && [ $((length % 4096)) = 0 ] &&
        [ "$(bytes "$1" 32 12 | hex)" = 534c52454352440a01000000 ] || return 1
    after "$1" 44 >"$tmp/body"
    # The format allows no control character but the newline.
    [ -z "$(tr -cd '\000-\011\013-\037\177' <"$tmp/body" | hex)" ] || return 1
    what=$(field what)
    case $what in
    file | sorted) id=$(field about) ;;
    *) id=$(field id) ;;
    esac
    matches "$id" '[0-9a-f]{32}'
}

field() { sed -n -e '/^$/q' -e "s/^$1=//p" "$tmp/body"; }

has_content() { # NAME FILE: the proof is that of this text, or of this file under this name
    if [ "$1" = text ]; then
        text=$(sed '1,/^$/d' "$tmp/body") # the shell drops the newlines at the end
        [ "$what" != file ] && [ -n "$text" ] && printf '%s\n' "$text" | cmp -s - "$2"
    else
        digest=$(sha256 <"$2" | hex)
        [ "$what" = file ] && [ "$(field name)" = "$1" ] && [ -n "$digest" ] &&
            [ "$(field sha256)" = "$digest" ]
    fi
}

# A text that was dated while it was still encrypted comes with its journal entry: two salts of 32
# bytes, a record of 256 that has the hash of the text at its offset 160, and a signature of 64.
read_entry() { # ENTRY PROOF. Sets $line.
    [ "$(size "$1")" = 384 ] &&
        digest=$({ bytes "$1" 32 32 && after "$2" 32; } | sha256 | hex) &&
        [ "$digest" = "$(bytes "$1" 224 32 | hex)" ] &&
        line=$({ bytes "$1" 0 32 && after "$1" 64 | sha256; } | sha256 | hex)
}

pages_with() { sed -n "s/^$1 //p" "$tmp/lines"; } # HASH, computed here

find_page() { # Sets $page and $authorities: the first with $line and two of them, or else the best.
    pages_with "$proof_hash" >>"$tmp/used"
    page='' authorities=-1
    for candidate in $(pages_with "$line"); do
        echo "$candidate" >>"$tmp/used"
        count=$(grep -c . "$tmp/signed.$candidate")
        if [ "$authorities" -lt 2 ] && [ "$count" -gt "$authorities" ]; then
            page=$candidate authorities=$count
        fi
    done
}

check_item() { # NUMBER NAME. Sets $statement_id and $text_hash.
    item=$1/$2
    content=$folder/$item proof=$folder/$item.bin entry=$folder/$item.entry
    [ "$2" != text ] || content=$content.txt
    is_file "$content" || { wrong "$item" "it is missing"; return; }
    is_file "$proof" || { wrong "$item" "it has no proof: it was added, or never dated"; return; }
    if ! read_proof "$proof" || ! has_content "$2" "$content"; then
        wrong "$item" "it is not what was dated"
        return
    fi
    proof_hash=$(sha256 <"$proof" | hex)
    line=$proof_hash
    if is_file "$entry" && ! read_entry "$entry" "$proof"; then
        wrong "$item" "it is not what was dated"
        return
    fi
    find_page
    [ -n "$page" ] || { wrong "$item" "it is not what was dated"; return; }

    [ "$2" != text ] || text_hash=$proof_hash
    [ -n "$statement_id" ] || statement_id=$id
    [ "$id" = "$statement_id" ] || { wrong "$item" "it belongs to another statement"; return; }
    if [ "$what" = sorted ]; then kind="a reviewer's summary"; else kind=part; fi
    [ -n "$export_kind" ] || export_kind=$kind
    if [ "$kind" != "$export_kind" ]; then
        wrong "$item" "no export mixes summaries and originals"
        return
    fi

    case $authorities in
    0) wrong "$item" "nobody whom this machine knows has dated it" ;;
    1) wrong "$item" "one authority alone has dated it, and two are required" ;;
    *)
        report "$item" unaltered
        cat "$tmp/signed.$page"
        echo "  $kind of statement $id"
        ;;
    esac
}

check_statement() { # NUMBER
    statement_id='' text_hash=none last_file=0
    [ -e "$tmp/items.$1" ] || wrong "$1" "it has no text and no file"
    for name in $(sorted "items.$1"); do
        if [ "$name" != text ]; then
            follows "$last_file" "${name%.*}" "$1/$name"
            last_file=${name%.*}
        fi
        check_item "$1" "$name"
    done
    [ -n "$statement_id" ] || return
    [ "$text_hash" != none ] || unproved "$1" "it has files only; a text may have been removed"
    # Two folders may have one id only if they hold two different texts.
    if [ "$text_hash" = none ]; then same='.*'; else same="none|$text_hash"; fi
    if grep -Eqx "$statement_id ($same)" "$tmp/ids"; then
        wrong "$1" "this statement is also under another number"
    fi
    echo "$statement_id $text_hash" >>"$tmp/ids"
}

# ---- The whole check

[ $# -le 1 ] || cannot "usage: ROOTS=FILE sh check.sh FOLDER"
folder=${1:-$(dirname -- "$0")}
case $folder in /*) ;; *) folder=./$folder ;; esac
is_folder "$folder/." || cannot "FOLDER is not a readable folder"
case $(ssl version) in
"OpenSSL "[3-9].*) ;;
*) cannot "openssl in PATH must be OpenSSL 3 or later (macOS comes with LibreSSL)" ;;
esac

tmp=${TMPDIR:-/tmp}/check.$(ssl rand -hex 16)
mkdir -m 700 "$tmp" || cannot "no temporary folder"
trap 'rm -rf "$tmp"' EXIT
trap 'exit 2' HUP INT PIPE TERM
for list in roots.pem lines used ids; do : >"$tmp/$list"; done

roots=${ROOTS:-}
if [ -n "$roots" ]; then
    { cat <"$roots" && echo; } >"$tmp/roots.pem" 2>/dev/null
    ssl x509 -in "$tmp/roots.pem" -noout || cannot "ROOTS is not a file of certificates (PEM)"
fi
system=$(ssl version -d | sed 's/^[^"]*"//; s/"$//')
system_file=${SSL_CERT_FILE:-$system/cert.pem} system_folder=${SSL_CERT_DIR:-$system/certs}
[ ! -f "$system_file" ] || cat <"$system_file" >>"$tmp/roots.pem"

list_folder ""
for name in index.html table.csv; do
    exists "$folder/$name" || wrong "$name" "it is missing"
done

last=0
for n in $(sorted pages); do
    follows "$last" "$n" "dates/$n"
    check_page "$n"
    last=$n
done

last=0 export_kind=''
for n in $(sorted statements); do
    follows "$last" "$n" "$n"
    check_statement "$n"
    last=$n
done
[ "$last" != 0 ] || wrong . "it holds no statement"

for n in $(sorted pages); do
    grep -qx "$n" "$tmp/used" || wrong "dates/$n" "it dates nothing in this export"
done

if [ "$errors" != 0 ]; then
    echo "NOT VERIFIED: see the lines marked WRONG"
    exit 1
fi
echo "Nothing proves the numbers of the statements, or that no statement or file was left out."
echo "verified, except for what is listed as unproved"
