#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The cards of test_disk_images.c with the kernel's own FAT, where this machine's kernel has none.
# Debian's user-mode-linux is a kernel that runs as a program, and sees the files of this machine.
# usage: test_fat.sh PROGRAM    as root; RUNS=1000 and KERNEL=FILE as one likes
set -eu
program=$(realpath "$1")
kernel=${KERNEL:-linux.uml}
runs=6
[ "${SL_SHORT:-}" != 1 ] || runs=2

skip() {
    echo "1..0 # SKIP $1"
    exit 0
}
[ "$(id -u)" = 0 ] || skip "this takes root"
command -v "$kernel" >/dev/null || skip "user-mode-linux is not installed"
if [ -z "${KERNEL:-}" ] &&
    { grep -qw vfat /proc/filesystems || modprobe -q vfat 2>/dev/null; }; then
    skip "this kernel has FAT: test_real tried it"
fi

room=$(mktemp -d)
trap 'rm -rf "$room"' EXIT
cat >"$room/init" <<'END'
#!/bin/sh
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
mount -t proc proc /proc
mount -t sysfs sys /sys
mount -t tmpfs -o size=400m tmpfs "$room/tmp"
mount -t devtmpfs dev /dev 2>/dev/null
for name in fat nls_cp437 nls_iso8859-1 vfat loop; do
    insmod "$(find "/usr/lib/uml/modules/$(uname -r)" -name "$name.ko")" 2>/dev/null
done
TMPDIR=$room/tmp "$program" >"$room/out" 2>/dev/null
poweroff -f # where there is none, this kernel ends with its first program
END
chmod +x "$room/init"
mkdir "$room/tmp"

# What stands behind "init=" is in the environment of that script. The processor is asked for
# chance: nobody types here, and no disk turns.
"$kernel" mem=900M rootfstype=hostfs rootflags=/ rw random.trust_cpu=on con=null ssl=null \
    "init=$room/init" "room=$room" "program=$program" "RUNS=${RUNS:-$runs}" \
    "SL_SEED=${SL_SEED:-1}" \
    </dev/null >"$room/log" 2>&1 || true
if [ ! -e "$room/out" ]; then
    tail -n 20 "$room/log" >&2
    skip "user-mode-linux does not start here"
fi
cat "$room/out"
[ -s "$room/out" ]
