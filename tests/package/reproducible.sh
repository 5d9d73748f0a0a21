#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: two builds of a release give the same bytes. They use no cache, and differ in
# user, paths, clock, time zone, locale, umask, compiler flags in the environment, and git tags.
# As root, by .ci/run --reproducible. The builds stay in /var/tmp.                     Prints TAP.
export SAFELIGHT=/bin/true # none is built yet
. "$SL_SOURCE/tests/story/tap.sh"
"$SL_SOURCE/tools/need.sh" package clone reproducible || exit 1
first=$(mktemp -d /var/tmp/first.XXX)
second=$(mktemp -d /var/tmp/second-with-a-longer-name.XXX)
chmod 755 "$first"

# The clock is 400 days ahead. The datefudge command needs LD_LIBRARY_PATH, which ./release drops.
as_stranger() (
    cd "$second" && umask 077 && exec setpriv --reuid=nobody --regid=nogroup --clear-groups \
        env HOME="$second" USER=nobody TZ=Asia/Tehran LOCPATH="$second" LC_ALL=fr_FR.UTF-8 \
        CFLAGS=-O0 DEB_BUILD_OPTIONS=nostrip SL_SOURCE_FILES=library-sources \
        LD_PRELOAD=/usr/lib/x86_64-linux-gnu/datefudge/datefudge.so DATEFUDGE=$((-400 * 86400)) "$@"
)
prepare_stranger() {
    localedef -i fr_FR -f UTF-8 "$second/fr_FR.UTF-8" &&
        git clone -q "file://$SL_SOURCE" "$second/a clone" &&
        git -C "$second/a clone" tag private-tag && chown -R nobody: "$second" &&
        is "$(as_stranger id -un) $(as_stranger date -d @0 '+%B %z')" "nobody janvier +0330" &&
        [ "$(as_stranger date +%Y)" -gt "$(date +%Y)" ]
}
print_result() { # ends the test after a failure, since each case needs the one before
    [ "$failed" = 0 ] || the_end
    sed 's/^/# /' "$work/.said"
}

that "stranger__has_another_user_clock_zone_and_locale" prepare_stranger
print_result
that "release__is_made" "$SL_SOURCE/release" make "$first/release" --keep "$first/work"
print_result
# With the stranger's clock the mirror's index has expired, as for an old release.
tar -C "$second" -xf "$first"/release/safelight_*_library-sources.tar
that "release__is_verified_by_a_stranger" \
    as_stranger "$second/a clone/release" check "$first/release" --keep "$second/other/work"
print_result
that "every_file__has_the_same_bytes" diff -r "$first/release" "$second/other/work/files"
makes_the_same_app() { # FOLDER
    SL_SOURCE_FILES=$second/library-sources "$1/package" app &&
        cmp "$1/app.html" "$first/release/app.html"
}
that "clone__makes_the_app_of_the_release" makes_the_same_app "$second/a clone"
tar -C "$first" -xf "$first"/release/safelight_*_source.tar.gz
that "source_archive__makes_it_too" makes_the_same_app "$(echo "$first"/safelight-*)"
compilers_recorded() {
    for package in emscripten gcc-mingw-w64-x86-64-posix libsodium-dev; do
        grep "^ $package (= " "$first"/release/*.buildinfo || return 1
    done
}
that "buildinfo__lists_the_compilers_and_libraries" compilers_recorded
the_end
