#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: docs/sheets/keeper.md, its commands word for word, makes a keeper of a
# computer; a maker on it stores with that keeper, who is killed and starts again; and the unit for
# systemd says what the page says. Once the package is installed there is no network but loopback.
# As root, in a system that nobody needs afterwards.
# usage: SL_SOURCE=FOLDER keeper.sh, with docs/sheets/keeper.md and the package there.
# Prints TAP.
export SAFELIGHT=/bin/true # the one that is tried comes with the package
. "$SL_SOURCE/tests/story/tap.sh"
export DEBIAN_FRONTEND=noninteractive
"$SL_SOURCE/tools/need.sh" installed || exit 1
page=$SL_SOURCE/docs/sheets/keeper.md

block() { # NUMBER: what stands on the page in that block
    awk -v fence='```' -v want="$1" '$0 == fence { on = !on; count += on; next }
        on && count == want' "$page"
}

# The page as one script for each of its readers; what it does not say stands here.
block 1 >install
block 2 >invite
block 3 >remove-invitation
block 4 >run
block 5 >account
block 6 >look
block 7 >list
block 8 >revoke
cat >maker <<'END'
set -eu
umask 077
cp ~/invitation ~/in
safelight --home ~/home init film --keeper "far=@$HOME/in,device=a" \
    --keeper "near=$HOME/near,device=b" --need 1 --locker camera --no-passphrase
safelight --home ~/home home abroad --out ~/spare-key --new-no-passphrase
safelight --home ~/home home on-set --out ~/on-set --new-no-passphrase
mkdir ~/card
head -c 3000000 /dev/urandom >~/card/clip.mov
safelight --home ~/on-set offload ~/card --to camera --roll A001
rm -r ~/near
END
cat >restore <<'END'
safelight --home ~/home restore camera/A001 ~/back
cmp "$(find ~/back -name clip.mov)" ~/card/clip.mov
END
cat >inside <<'END'
set -u
says() { status=$?; echo "$1 $status" >>result; return 0; }
as() { runuser -u "$1" -- env -i HOME="/home/$1" PATH=/usr/bin:/bin sh -eu "$2"; }
up() { # wait until the keeper answers
    for _ in $(seq 600); do
        curl -sk https://127.0.0.1:7443/ >/dev/null && return 0
        sleep 0.1
    done
    return 1
}
gone() { # wait until that account runs no keeper any more
    for _ in $(seq 600); do
        pgrep -u "$1" -x safelight >/dev/null || return 0
        sleep 0.1
    done
}
ip link set lo up
useradd --create-home friend && useradd --create-home maker && mkdir -m 700 /home/maker/near &&
    chown maker: /home/maker/near
as friend invite; says invite__as_the_page_says
install -o maker -m 600 /home/friend/invitation /home/maker/invitation
as friend remove-invitation && [ ! -e /home/friend/invitation ]; says invitation__is_gone
as friend run & up; says run__as_the_page_says
curl -sk "$(as friend look)" | grep -qi free; says owner__sees_a_page
as maker maker; says maker__stores_with_the_new_keeper
pkill -9 -u friend -x safelight; gone friend
as friend run & up; says keeper__starts_again_after_kill_9
as maker restore; says film__comes_back_from_that_keeper_alone
as friend list | grep friends; says list__as_the_page_says
as friend revoke; says revoke__as_the_page_says
pkill -TERM -u friend -x safelight; gone friend
unit=/lib/systemd/system/safelight-keep.service
sed -n 1p account >useradd && sh -eu useradd; says account__as_the_page_says
grep -q "^systemctl enable --now $(basename "$unit" .service)\$" account &&
    [ "$(sed -n 's/^User=//p' "$unit")" = safelight-keep ] &&
    [ "$(getent passwd safelight-keep | cut -d: -f6)" = \
        "/var/lib/$(sed -n 's/^StateDirectory=//p' "$unit")" ]; says unit__runs_as_that_account
sed -n 's/^ExecStart=//p' "$unit" >start
runuser -u safelight-keep -- env -i sh -eu start & up; says unit__starts_a_keeper
systemd-analyze --man=no verify "$unit"; says unit__is_one_that_systemd_takes
END

chmod 755 "$work" # others read here what they type
as_page_says() { (cd "$SL_SOURCE" && sh -eu "$work/install"); }
that "install__as_the_page_says" as_page_says
that "page__is_followed_to_its_end" \
    unshare --net --pid --fork --kill-child --mount-proc sh inside
while read -r name status; do
    told "$status" "$name"
done <result
the_end
