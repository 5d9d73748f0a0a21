#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: ./package app makes the same file in a clone, and without git in the source
# archive. It runs in a small repository whose page is its commit and its list of files;
# tests/package/reproducible.sh compares the real app.
# usage: test_package_app.sh SOURCE-FOLDER        Prints TAP.
export SAFELIGHT=/bin/true SL_SOURCE="$1" SL_NO_MEDIABUNNY=1
. "$SL_SOURCE/tests/story/tap.sh"
mkdir -p clone/tools clone/page bin
for file in package .gitignore .gitattributes tools/commit.sh tools/compiler_cache.sh \
    tools/toolchain.sh; do
    cp "$SL_SOURCE/$file" "clone/$file"
done
# In a source archive, git has filled this line in already.
sed -i "s/^commit='.*/commit='\$Format:%H %ct\$'/" clone/tools/commit.sh
ln -s /bin/true clone/tools/need.sh
cat >clone/page/build <<'END'
#!/bin/sh -e
page=$(tools/commit.sh && tools/commit.sh --time && find . -name .git -prune -o -print | sort)
mkdir build-page
echo "$page" >build-page/app.html
END
printf '#!/bin/sh\ntouch "%s/git-ran"\nexit 1\n' "$work" >bin/git
chmod +x clone/page/build bin/git
git init -q clone && git -C clone add . &&
    git -C clone -c user.name=a -c user.email=a@example.invalid commit -qm first || exit 1
git -C clone archive --prefix=archive/ HEAD | tar -x
cp -r clone copy && rm -rf copy/.git

prints_its_hash() { is "$("$1/package" app)" "$(cd "$1" && sha256sum app.html)"; }
without_git() (PATH=$work/bin:$PATH && "$@" && [ ! -e git-ran ])
that "clone__prints_the_sha256_of_its_app" prints_its_hash clone
that "app__names_the_commit" \
    is "$(head -n 1 clone/app.html)" "$(git -C clone rev-parse --short=12 HEAD)"
that "app__is_all_that_is_made" is "$(git -C clone status --porcelain --ignored)" '!! app.html'
mkdir archive/build-page && touch archive/build-page/old.html archive/app.html
that "archive__needs_no_git" without_git prints_its_hash archive
that "archive__gives_the_same_app" cmp clone/app.html archive/app.html

mv archive copy clone/
echo "# a change" >>clone/page/build
that "changed_clone__says_so" is "$(clone/tools/commit.sh)" "$(head -n 1 clone/app.html)-dirty"
that "archive_in_a_clone__keeps_its_commit" \
    is "$(clone/archive/tools/commit.sh)" "$(head -n 1 clone/app.html)"
that "plain_copy__claims_no_commit" is "$(clone/copy/tools/commit.sh)" unknown
exits 2 "plain_copy__is_not_packaged" clone/copy/package app
the_end
