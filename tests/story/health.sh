# SPDX-License-Identifier: GPL-3.0-or-later
# Sourced after vault.sh by the stories that unplug disks and follow the health's advice.
# shellcheck shell=sh

unplug() { for n; do mv "keepers/$n" "keepers/$n.away"; done; }
plug() { for n; do mv "keepers/$n.away" "keepers/$n"; done; }
shoot() { mkdir -p "$1/CLIP" && head -c 3000 /dev/urandom >"$1/CLIP/$1.MXF"; }

# health_field KEY: of the health that health_is has last seen
health_field() { sed -n 's/.*"health":{\("level":"[a-z]*","next"[^}]*\).*/,\1/p' status.json |
    sed 's/.*,"'"$1"'":"\{0,1\}\([^",]*\).*/\1/'; }
health_is() { # LEVEL NEXT
    abroad --json status --all >status.json && is "$(health_field level) $(health_field next)" "$*"
}
follow_advice() { eval "\"\$SAFELIGHT\" $(health_field command | cut -d' ' -f2-)"; }
