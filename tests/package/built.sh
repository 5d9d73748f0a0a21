#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: ./package makes a package and its .buildinfo, and lintian finds nothing wrong.
# reproducible.sh compares two builds.
# As root. usage: SL_SOURCE=CHECKOUT built.sh; the package is then there.        Prints TAP.
export SAFELIGHT=/bin/true # none is built yet
. "$SL_SOURCE/tests/story/tap.sh"
"$SL_SOURCE/tools/need.sh" lint || exit 1

made() { "$SL_SOURCE/package" && ls "$SL_SOURCE"/safelight_*.deb; }
that "package__is_made_of_a_checkout" made
recorded() {
    sum=$(sha256sum "$SL_SOURCE"/safelight_*.deb) &&
        grep "^ ${sum%% *} " "$SL_SOURCE"/safelight_*.buildinfo &&
        grep "^ emscripten (= " "$SL_SOURCE"/safelight_*.buildinfo
}
that "buildinfo__names_the_package_and_the_compiler_of_its_pages" recorded
has_no_build_path() {
    dpkg-deb --fsys-tarfile "$SL_SOURCE"/safelight_*.deb >files.tar &&
        ! grep -aoE '/tmp\.[[:alnum:]]{10}/safelight' files.tar
}
that "package__does_not_name_its_build_folder" has_no_build_path
content() { lintian --fail-on error,warning "$SL_SOURCE"/safelight_*.deb; }
that "package__has_nothing_that_lintian_knows_to_be_wrong" content
the_end
