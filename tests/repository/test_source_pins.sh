#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: only pinned bytes are accepted, from a mirror, archive, folder or cache.
# apt reads a mirror in a local folder. usage: test_source_pins.sh SOURCE-FOLDER        Prints TAP.
export SAFELIGHT=/bin/true SL_SOURCE="$1"
. "$SL_SOURCE/tests/story/tap.sh"
unset SL_SOURCE_FILES SL_SOURCE_ARCHIVE http_proxy HTTP_PROXY
mkdir -p tools lists/partial empty mirror/dists/test/main/source \
    mirror/dists/test/main/binary-amd64
cp "$SL_SOURCE/tools/fetch_sources.py" tools/
echo {} >tools/sources.json
echo "deb [arch=amd64] copy:$work/mirror test main" >sources.list
export APT_CONFIG="$work/apt.conf"
cat >apt.conf <<END
Dir::Etc "$work"; Dir::Etc::Parts "empty"; Dir::Etc::SourceParts "empty";
Dir::State::Lists "$work/lists"; Dir::State::status "/dev/null"; Dir::Cache "$work";
Acquire::AllowInsecureRepositories "1"; APT::Get::AllowUnauthenticated "1";
APT::Sandbox::User "$(id -un)";
END

sums() { for f; do echo " $(sha256sum <"$f" | cut -c1-64) $(wc -c <"$f") $f"; done; }
publish() ( # VERSION TEXT
    cd mirror && mkdir -p demo && echo "$2" >demo/demo.c && tar -czf "demo_$1.tar.gz" demo || exit
    printf 'Format: 1.0\nSource: demo\nBinary: demo\nVersion: %s\nChecksums-Sha256:\n%s\n' \
        "$1" "$(sums "demo_$1.tar.gz")" >"demo_$1.dsc"
    echo "Files:
 $(md5sum <"demo_$1.tar.gz" | cut -c1-32) $(wc -c <"demo_$1.tar.gz") demo_$1.tar.gz" >>"demo_$1.dsc"
    dpkg-scansources . >dists/test/main/source/Sources && cd dists/test || exit
    printf 'Package: demo\nVersion: 1\nArchitecture: all\n' >main/binary-amd64/Packages
    printf 'Origin: Debian\nSuite: test\nDate: %s\nSHA256:\n%s\n' "$(date -Rud @0)" \
        "$(sums main/*/*)" >Release
)
fetch() { tools/fetch_sources.py "$@"; }
stops() { # TEXT COMMAND...
    text=$1
    shift
    "$@" >output 2>&1
    status=$?
    cat output
    [ "$status" != 0 ] && grep -F -- "$text" output
}
provides() { fetch "$1" demo && is "$(cat "$1"/demo-*/demo.c)" "$2"; } # FOLDER TEXT
with_saved_files() (export SL_SOURCE_FILES=saved && "$@")

publish 1 first
that "mirror__is_readable" apt-get update
that "package_without_a_pin__is_refused" stops "has no pin" fetch cache demo
that "update__pins_it" fetch --update demo
publish 2 second
that "pinned_version__is_preferred_to_a_newer_one" provides cache first
that "download__saves_the_files" fetch --download saved

cp -r cache a && flip a/demo_1.tar.gz 20
that "changed_archive_in_the_cache__stops" stops "demo_1.tar.gz' does not match" fetch a demo
cp -r cache b && flip b/demo-1/demo.c 0
that "changed_source_in_the_cache__stops" stops "demo-1' does not match" fetch b demo
cp -r cache c && touch c/demo-1/stdio.h
that "added_source_in_the_cache__stops" stops "demo-1' does not match" fetch c demo
publish 1 changed
that "other_bytes_on_the_mirror__stop" stops "does not match its pin" fetch new demo
rm mirror/demo_1.*
that "listed_version_that_does_not_arrive__stops_with_advice" stops "--update demo" fetch new demo
that "failures__leave_no_source" is "$(ls -A new)" ""
that "cache__needs_no_mirror" provides cache first
that "saved_files__replace_the_mirror" with_saved_files provides new first

# An archive that has the withdrawn files by hash and by date.
mkdir -p archive/file archive/2020/d
cp -r saved archive/2020/d/demo
for file in saved/*; do
    for sum in sha1sum sha256sum; do
        cp "$file" "archive/file/$($sum <"$file" | cut -d' ' -f1)"
    done
done
cp -r saved archive/changed && flip archive/changed/demo_1.tar.gz 20
python3 -u -m http.server --bind 127.0.0.1 --directory archive 0 >served 2>&1 &
server=$!
trap 'kill $server; rm -rf "$work"' EXIT
that "archive__is_served" wait_until $server grep -q "port [0-9]* " served
host=http://127.0.0.1:$(sed -n 's/.* port \([0-9]*\) .*/\1/p' served)
with_archive() (export SL_SOURCE_ARCHIVE="$1" && shift && rm -rf old && "$@") # ADDRESSES COMMAND...
falls_back() {
    provides old first >output 2>&1
    status=$?
    cat output
    [ "$status" = 0 ] && grep "^note: demo 1 came from an archive" output
}
that "archive_by_sha1__is_used_with_a_note" with_archive "$host/file/{sha1}" falls_back
that "archive_by_sha256__too" with_archive "$host/file/{sha256}" falls_back
that "archives_by_date__are_tried_in_order" \
    with_archive "$host/2019/{pool}/{name} $host/2020/{pool}/{name}" falls_back
that "archive_without_the_file__stops_with_advice" \
    with_archive "$host/{name}" stops "--update demo" fetch old demo
that "other_bytes_in_an_archive__stop" with_archive "$host/changed/{name} $host/file/{sha1}" \
    stops "does not match the pin of demo_1.tar.gz" fetch --download old
that "other_bytes_in_an_archive__are_not_kept" is "$(ls -A old)" ""
that "address_without_a_field__is_refused" with_archive "$host/" stops "cannot use" fetch old demo
that "address_with_an_unknown_field__is_refused" \
    with_archive "$host/{md5}/{name}" stops "cannot use" fetch old demo

# Debian replaces the pinned version: the index no longer lists it.
publish 2 second
is_substituted() { # FOLDER
    provides "$1" second >output 2>&1
    status=$?
    cat output
    [ "$status" = 0 ] && ! grep "failed" output &&
        grep "^note: .* demo 1, .* uses 2: its fingerprint will differ from the release's" output
}
records() { # FOLDER TEXT
    is "$(PYTHONPATH=$SL_SOURCE/page python3 -Bc 'import libraries, pathlib, sys
print(libraries.substitutes_notice(pathlib.Path(sys.argv[1])))' "$1")" "$2"
}
cp tools/sources.json before
that "replaced_version__gives_way_to_the_higher_one" is_substituted later
that "substitute__is_recorded_for_the_pages" \
    records later "<!-- Built with demo 2 instead of the pinned 1 -->"
that "substitute__leaves_the_pin" cmp before tools/sources.json
that "download_for_a_release__takes_no_substitute" stops "cannot fetch demo 1" fetch --download e
that "archive__is_preferred_to_a_substitute" with_archive "$host/file/{sha1}" falls_back
that "archive_without_the_file__takes_no_substitute" \
    with_archive "$host/{name}" stops "cannot fetch demo 1" fetch old demo
mv mirror away
that "substitute_in_the_cache__is_named_again" is_substituted later
mv away mirror
cp -r later f && flip f/demo-2/demo.c 0
that "changed_substitute_in_the_cache__stops" stops "demo-2' does not match" fetch f demo
that "saved_files__replace_a_substitute" with_saved_files provides later first
that "pinned_version__is_not_recorded" records later ""

flip mirror/demo_2.tar.gz 20
that "substitute_with_a_wrong_hash__stops" stops "Hash Sum mismatch" fetch e demo
publish 2 second
sed -i.insecure /AllowInsecure/d apt.conf
that "unsigned_index__stops" stops "is not signed" fetch e demo
mv apt.conf.insecure apt.conf
cp -r mirror/dists/test mirror/dists/test-security
sed -i 's/^Suite: test/&-security/' mirror/dists/test-security/Release
echo "deb [arch=amd64] copy:$work/mirror test-security main" >>sources.list
that "security_suite__is_readable" apt-get update
rm -r mirror/dists/test-security
that "unreachable_suite__stops" stops "test-security" fetch e demo
that "unreachable_suite__names_other_origins" grep SL_SOURCE_FILES output
sed -i /test-security/d sources.list
rm mirror/demo_2.* && publish 0.9 earlier
that "lower_version__stops" stops "cannot fetch demo 1" fetch e demo
that "update__never_lowers_a_pin" stops "below the pin" fetch --update
that "refused_substitutes__leave_nothing" is "$(ls -A e)" ""

flip saved/demo_1.tar.gz 20
that "changed_saved_files__stop" with_saved_files stops "does not match its pin" fetch d demo

publish 10 third
that "update__works_for_all_packages" fetch --update
that "cache__then_has_only_the_newest_version" provides cache third
that "mirror__is_preferred_to_an_archive" with_archive "$host/?{name}" provides old third
cp tools/sources.json before && rm mirror/demo_10.*
that "update__never_falls_back" stops "not updated" fetch --update
that "failed_update__keeps_the_pin" cmp before tools/sources.json

publish 11 fourth
cp -r mirror/dists/test mirror/dists/next
sed -i 's/^Suite: test/Suite: next/' mirror/dists/next/Release
mkdir held && mv mirror/demo_11.* held && publish 3 older && mv held/* mirror
that "update__takes_another_release" fetch --update demo/next
that "next_update__stays_in_that_release" fetch --update
that "pin_of_another_release__is_fetched_there" provides other fourth
that "unknown_release__stops" stops "not updated" fetch --update demo/nowhere

# An npm that delivers other bytes.
mkdir bin package axe && echo other >package/axe.min.js
cat >bin/npm <<END
#!/bin/sh
for last; do :; done
tar -C "$work" -czf "\${last%@*}-\${last#*@}.tgz" package
END
chmod +x bin/npm
PATH=$work/bin:$PATH
exits 3 "other_bytes_from_npm__stop" "$SL_SOURCE/tools/axe.sh" axe
that "other_bytes_from_npm__are_not_kept" is "$(ls -A axe)" ""
that "changed_axe_in_the_cache__stops" stops "'package/axe.min.js' does not match" \
    "$SL_SOURCE/tools/axe.sh" package
cp "$SL_SOURCE/tools/mediabunny.sh" tools/
unset SL_SOURCE_FILES
exits 3 "other_mediabunny_from_npm__stops" tools/mediabunny.sh library
that "other_mediabunny_from_npm__is_not_kept" test ! -e library
exits 1 "folder_without_mediabunny__is_not_replaced_by_npm" \
    env SL_SOURCE_FILES=package tools/mediabunny.sh library
echo "exit 1" >>bin/npm
exits 1 "failing_npm__is_no_mismatch" tools/mediabunny.sh library
the_end
