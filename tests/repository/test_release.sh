#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: ./release makes a whole set or none, and its check names every difference.
# Only a whole set of the tagged commit is uploaded, as a draft, here to a stand-in for gh.
# It runs in a small repository whose build takes no time; tests/package/reproducible.sh runs the
# real build. usage: test_release.sh SOURCE-FOLDER        Prints TAP.
export SAFELIGHT=/bin/true SL_SOURCE="$1"
. "$SL_SOURCE/tests/story/tap.sh"
mkdir -p source/tools/release
cp "$SL_SOURCE/release" source/
cp "$SL_SOURCE"/tools/release/*.py source/tools/release/
ln -s /bin/true source/tools/need.sh
ln -s /bin/true source/tools/toolchain.sh
printf '#!/bin/sh\ntest ! -e "%s/no-npm"\n' "$work" >source/tools/mediabunny.sh
chmod +x source/tools/mediabunny.sh
deb=safelight_1_amd64.deb buildinfo=safelight_1_amd64.buildinfo
dpkg_version=$(dpkg-query -W dpkg | cut -f2)
cat >source/tools/release/build.sh <<END
#!/bin/sh -e
touch "$work/built"
for name in $deb safelight-portable.tar.gz safelight_1_windows.zip safelight_1_source.tar.gz \
    safelight_1_library-sources.tar app.html letter.html safelight.html tell.html voice.html; do
    echo "\$name \$CFLAGS \$TZ \$(umask) \$(git describe --tags --always)" >"\$1/\$name"
done
printf 'Version: 1\nInstalled-Build-Depends:\n dpkg (= $dpkg_version)\n' >"\$1/$buildinfo"
test "\$CCACHE_DISABLE" = 1
mkdir "\$CCACHE_DIR" # fails if an earlier build has used it
END
chmod +x source/tools/release/build.sh
commit() { git -C source -c user.name=a -c user.email=a@example.invalid commit -qam change; }
git init -q source && git -C source add . && commit || exit 1

prints() { # STATUS TEXT ARGUMENT...
    status=$1 text=$2
    shift 2
    rm -f built
    source/release "$@" >output 2>&1
    got=$?
    cat output
    is "$got" "$status" && grep -F -- "$text" output
}
refuses_quickly() { prints "$@" && [ ! -e built ]; }
new_copy() { rm -rf copy && cp -r "the set" copy; }
rewrite_sums() { (cd copy && rm SHA256SUMS && sha256sum -- * >../sums && mv ../sums SHA256SUMS); }

that "make__works" prints 0 "made: " make "the set"
that "make__lists_every_file" is "$(cd "the set" && sha256sum -c SHA256SUMS | grep -c OK)" 12
that "make__keeps_an_earlier_set" refuses_quickly 2 "is not empty" make "the set"
with_other_settings() (
    git -C source tag private && umask 077 && export CFLAGS=-O0 TZ=Asia/Tehran CCACHE_DIR="$work"
    prints 0 "verified: 12 files" check "the set" --keep kept && diff -r "the set" kept/files
)
that "check__ignores_the_callers_settings_and_tags" with_other_settings
that "check__reuses_no_build" refuses_quickly 2 "is not empty" check "the set" --keep kept
new_copy && echo signature >copy/SHA256SUMS.1.sig && sed -i 's/$/\r/' copy/SHA256SUMS
that "check__allows_a_signature_and_crlf" prints 0 "not checked by this command" check copy

new_copy && flip "copy/$deb" 3 && flip copy/app.html 0 && rm copy/tell.html
echo more >"copy/setup$(printf '\033').exe"
all_are_named() {
    is "$(grep -E '^(changed|missing|extra): ' output)" "changed: 'app.html'
changed: '$deb'
extra: 'setup\\x1b.exe'
missing: 'tell.html'"
}
that "wrong_sums__are_refused" refuses_quickly 1 "do not match their SHA256SUMS" check copy
that "wrong_sums__name_each_file" all_are_named
rewrite_sums
that "rewritten_sums__are_refused" prints 1 "not what commit" check copy
that "rewritten_sums__name_each_file" all_are_named

new_copy && sed -i 's/(= .*)/(= 0.1)/' "copy/$buildinfo" && rewrite_sums
that "other_build_packages__are_named" \
    prints 0 "dpkg: 0.1 in the release, $dpkg_version here" check copy
that "other_build_packages__are_not_counted_as_identical" grep "verified: 11 files" output
flip "copy/$deb" 3 && rewrite_sums
that "other_build_packages__excuse_no_file" prints 1 "changed: '$deb'" check copy
sed -i 's/^Version: 1/Version: 2/' "copy/$buildinfo" && rewrite_sums
that "changed_buildinfo__is_refused" prints 1 "changed: '$buildinfo'" check copy
new_copy && rm "copy/$buildinfo" && rewrite_sums
that "missing_buildinfo__is_refused" prints 1 "missing: '$buildinfo'" check copy

new_copy && rm copy/SHA256SUMS
that "missing_sums__are_refused" refuses_quickly 1 "missing: 'SHA256SUMS'" check copy
new_copy && sed -i 1p copy/SHA256SUMS
that "repeated_name__is_refused" refuses_quickly 1 "line 2 of SHA256SUMS" check copy
new_copy && ln -sf "$work/the set/app.html" copy/app.html && mkfifo copy/pipe && mkdir copy/more
that "link__is_refused" refuses_quickly 1 "changed: 'app.html'" check copy
that "pipe_and_folder__are_named" is "$(grep -c '^extra: ' output)" 2

mkdir bin
cat >bin/gh <<END
#!/bin/sh -e
cd "$work"
[ ! -e "\$2-fails" ] || { echo "HTTP 502" >&2 && exit 1; }
case "\$1 \$2" in
"release view") [ -d "hub/\$3" ] || { echo "release not found" >&2 && exit 1; } ;;
"release create")
    mkdir -p "hub/\$3" && printf '%s\n' "\$@" >gh-arguments
    for argument; do case \$argument in /*) cp "\$argument" "hub/\$3" ;; esac; done ;;
*) exit 1 ;;
esac
END
chmod +x bin/gh
uploads() { # STATUS TEXT TAG FOLDER
    rm -f gh-arguments
    PATH="$work/bin:$PATH" source/tools/release/upload.py "$3" "$4" >output 2>&1
    got=$?
    cat output
    is "$got" "$1" && grep -F -- "$2" output
}
uploads_nothing() { uploads 1 "$@" && [ ! -e gh-arguments ]; }
that "upload__needs_the_tag" uploads_nothing "refs/tags/v1" v1 "the set"
git -C source tag v1 && git -C source tag v2
that "upload__refuses_another_version" uploads_nothing "'safelight_2_amd64.deb'" v2 "the set"
new_copy && flip copy/app.html 0
that "upload__refuses_a_damaged_file" uploads_nothing "changed: 'app.html'" v1 copy
new_copy && rm copy/*.zip && rewrite_sums
that "upload__refuses_a_partial_set" uploads_nothing "'safelight_1_windows.zip'" v1 copy
new_copy && echo 0 >copy/COMMIT && rewrite_sums
that "upload__refuses_another_commit" uploads_nothing "not built from" v1 copy
touch view-fails
that "upload__takes_no_error_for_a_missing_release" uploads_nothing "HTTP 502" v1 "the set"
mv view-fails create-fails
that "upload__fails_with_gh" uploads_nothing "HTTP 502" v1 "the set"
rm create-fails
that "upload__works" uploads 0 "13 files" v1 "the set"
that "upload__publishes_nothing" is "$(grep -cxE -- '--draft|--verify-tag' gh-arguments)" 2
that "upload__attaches_a_set_that_verifies" prints 0 "verified: 12 files" check hub/v1
that "upload__keeps_an_earlier_release" uploads_nothing "already has a release" v1 "the set"

touch no-npm
that "release_without_mediabunny__is_refused" refuses_quickly 2 "needs mediabunny" make out/new
rm no-npm
echo "rm \"\$1/voice.html\"" >>source/tools/release/build.sh
that "uncommitted_source__is_refused" refuses_quickly 2 "not committed" make out/new
commit
that "set_of_another_commit__is_refused" refuses_quickly 1 "is of commit" check "the set"
that "incomplete_build__fails" prints 2 "exactly one 'voice.html'" make out/new
sed -i '$s/.*/exit 1/' source/tools/release/build.sh && commit
that "failed_build__fails" prints 2 "the build failed" make out/new
that "failed_builds__leave_nothing" is "$(ls -A out)" ""
the_end
