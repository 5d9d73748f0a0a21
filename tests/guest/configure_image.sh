#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Configures the guest's system, before and after mmdebstrap installs its packages.
# usage: configure_image.sh before|after ROOT
set -eu
cd "${2:?}"

write() { install -D -m "$1" /dev/stdin "$2"; } # MODE FILE

# The emulator would take long to unpack an initramfs with all drivers.
shrink_initramfs() {
    echo MODULES=list | write 644 etc/initramfs-tools/conf.d/guest
    printf '%s\n' virtio_pci virtio_blk virtio_console ext4 |
        write 644 usr/share/initramfs-tools/modules.d/guest
}

# This is the guest's side of console.py.
add_consoles() {
    write 755 usr/local/bin/console <<'END'
#!/bin/bash
export LANG=C.UTF-8 TERM=dumb
stty -echo cols 200
echo "@@ 0"
while read -r command; do
    (eval "$command")
    echo "@@ $?"
done
END
    write 755 etc/rc.local <<'END'
#!/bin/sh
chown ana /dev/hvc1 /dev/hvc2
# If this shell opened the console, it would become its terminal, and be hung up when it exits.
setsid --fork sh -c 'exec console <>/dev/hvc0 >&0 2>&0'
END
}

# Her consoles belong to a session on tty1, so polkit's stock rules let her mount disks.
add_user() {
    chroot . useradd --create-home --shell /bin/bash ana
    write 644 home/ana/.bash_profile <<'END'
for number in 1 2; do setsid --fork --ctty console <>/dev/hvc$number >&0 2>&0; done
END
    write 644 etc/systemd/system/getty@tty1.service.d/ana.conf <<'END'
[Unit]
Wants=udisks2.service polkit.service
After=rc-local.service systemd-logind.service udisks2.service polkit.service
[Service]
Type=simple
ExecStart=
ExecStart=/sbin/agetty --autologin ana tty1
END
}

# The guest's clock runs on while the emulator waits for a processor.
remove_time_limits() {
    sed -i 's/^LOGIN_TIMEOUT.*/LOGIN_TIMEOUT 0/' etc/login.defs
    printf '[Manager]\nDefaultTimeoutStartSec=infinity\n' |
        write 644 etc/systemd/system.conf.d/guest.conf
}

if [ "$1" = before ]; then
    shrink_initramfs
else
    add_consoles
    add_user
    remove_time_limits
    echo laptop >etc/hostname
    chroot . systemctl --quiet mask serial-getty@.service getty-static.service ldconfig.service \
        e2scrub_reap.service timers.target
fi
