# shellcheck shell=sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Does every step of `offload --unplug`, for stories that use vault.sh.

# Renaming a folder stands for pulling its disk.
guided() { # CARD [OPTION]...
    python3 - "$SAFELIGHT" "$@" <<'END'
import json, os, subprocess, sys
program, card, *options = sys.argv[1:]
run = subprocess.Popen([program, "--home", "on-set", "offload", card, "--to", "camera", "--roll",
                        "guided", "--unplug", "--progress=json", *options],
                       stdin=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
for line in run.stderr:
    print(line, end="", file=sys.stderr)
    if not line.startswith('{"step"'):
        continue
    step = json.loads(line)
    action, _, what = step["step"].partition("-")
    if action in ("pull", "return") and not step["again"]:
        path = card if what == "card" else "keepers/" + step["keepers"][0][1:]
        os.rename(*((path, path + "-away") if action == "pull" else (path + "-away", path)))
    answer = "stop" if step["again"] else "no" if action == "eject" else "yes"
    print(answer, file=run.stdin, flush=True)
sys.exit(run.wait())
END
}
