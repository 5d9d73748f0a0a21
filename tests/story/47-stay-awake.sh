#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a long command holds the sleep inhibitors until it ends or is killed, and they
# reveal no name. Scripts take the place of systemd's and GNOME's programs.
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/story/tap.sh
. "$here/tap.sh"
mkdir bin a b c card
echo picture >card/clip.mov
cat >bin/systemd-inhibit <<'END'
#!/bin/sh
echo "$*" >>"$0.log"
for last; do :; done
: >"$0.held"
"$last"
rm "$0.held"
END
chmod +x bin/systemd-inhibit
cp bin/systemd-inhibit bin/gnome-session-inhibit
export PATH="$work/bin:$PATH" SAFELIGHT_HOME="$work/home"

held() { [ -e bin/systemd-inhibit.held ] && [ -e bin/gnome-session-inhibit.held ]; }
released() { [ ! -e bin/systemd-inhibit.held ] && [ ! -e bin/gnome-session-inhibit.held ]; }

that production__is_created "$SAFELIGHT" init uprising --need 1 --locker camera --no-passphrase \
    --keeper "a=$work/a,device=a" --keeper "b=$work/b,device=b" --keeper "c=$work/c,device=c"
that "the_key__is_copied" copy_key "$SAFELIGHT"
that short_command__takes_no_inhibitor test ! -e bin/systemd-inhibit.log
mv c away
that offload__succeeds "$SAFELIGHT" offload card --to camera --roll A001
that offload__inhibits_sleep grep -e --what=sleep bin/systemd-inhibit.log
rm -f bin/*.held

"$SAFELIGHT" send --stay >sent 2>&1 &
sender=$!
that send_stay__holds_both_while_a_keeper_is_away wait_until "$sender" held
that send_stay__is_killed kill -KILL "$sender"
wait "$sender" 2>/dev/null
that kill__releases_both wait_until $$ released
exits 1 inhibitors__reveal_no_name grep -E "uprising|camera|A001|card|$work" bin/*.log

mv away c
printf '#!/bin/sh\nexit 1\n' >bin/systemd-inhibit
that refused_inhibitor__stops_nothing "$SAFELIGHT" send --stay
the_end
