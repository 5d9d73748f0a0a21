# SPDX-License-Identifier: GPL-3.0-or-later
"""The guest as its user sees it: a power switch, a terminal, and a desktop that mounts disks.

Root only installs the package, and reads the kernel's messages.
"""
import re
import subprocess

from console import log
from emulator import USB_PORTS, Emulator

PAUSE = "read -t 0.5 || true"  # Starting `sleep` again and again would keep the emulator busy.


def partition_at(port):
    return f"/dev/disk/by-path/*-usb-0:{port}:1.0-scsi-0:0:0:0-part1"


class Laptop:
    def __init__(self, image, package, work):
        self.image, self.package = image, package
        self.system_disk, self.kernel_log = work / "system.qcow2", work / "kernel.log"
        self.emulator = self.root = self.terminal = self.desktop = None
        self.ports = {}  # of the disks that are plugged in
        subprocess.run(["qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b",
                        image / "root.img", self.system_disk], check=True)

    def boot(self):
        log("(the laptop starts)")
        self.emulator = Emulator(self.image, self.system_disk, self.package, self.kernel_log)
        self.root, self.terminal, self.desktop = self.emulator.consoles
        for console in self.emulator.consoles:
            console.finish()

    def install_package(self):
        self.root.run(f"head -c {self.package.stat().st_size} /dev/vdb >/tmp/safelight.deb && "
                      "dpkg --install /tmp/safelight.deb && sync")

    def cut_power(self):
        if self.emulator:
            self.emulator.kill()
        self.emulator, self.ports = None, {}

    def is_idle(self):
        return self.emulator and not any(console.busy for console in self.emulator.consoles)

    def kernel_messages(self):
        if self.is_idle():
            return self.root.run("dmesg --level=err,warn | tail -n 10")
        return self.kernel_log.read_text(errors="replace")[-3000:]

    def reset(self):
        """Removes what the last story left. Only a command that never ended costs a new boot."""
        if not self.is_idle():
            self.cut_power()
            self.boot()
        self.pull(*self.ports)
        self.desktop.run("find /home/ana -mindepth 1 ! -name .bash_profile -delete")

    def plug(self, *disks):
        """Plugs the disks in, and opens them as a file manager does."""
        for disk in disks:
            self.ports[disk] = min(set(range(1, USB_PORTS + 1)) - set(self.ports.values()))
            self.emulator.attach(self.ports[disk], disk)
        for disk in disks:
            partition = partition_at(self.ports[disk])
            # udisks learns of a file system some time after udev has named it.
            said = self.desktop.run(
                f"until [ -e {partition} ]; do {PAUSE}; done; for _ in {{1..60}}; do {PAUSE}; "
                f"udisksctl mount -b {partition} && exit; done")
            disk.folder = re.search(r"/media/ana/\w+", said)[0]
            log(f"({disk.folder} is plugged in)")

    def pull(self, *disks):
        """Pulls the cables out without ejecting."""
        for disk in disks:
            port = self.ports.pop(disk)
            self.emulator.detach(port)
            self.desktop.run(f"while [ -L {partition_at(port)} ] || [[ $(</proc/mounts) = "
                             f"*' {disk.folder} '* ]]; do {PAUSE}; done")
            self.emulator.release(port)
            log(f"({disk.folder} is pulled out)")

    def eject(self, *disks):
        for disk in disks:
            self.desktop.run(f"udisksctl unmount -b {partition_at(self.ports[disk])}")
            self.pull(disk)

    def connect_only(self, *disks):
        """Ejects all disks first, so that nothing can be read from the kernel's cache."""
        self.eject(*self.ports)
        self.plug(*disks)

    def freeze_during(self, command, disk):
        """Runs the command until it has half written a shard to this exFAT disk."""
        disk.stops_when_torn = True
        self.terminal.type(command)
        self.emulator.wait_until_frozen()
        disk.stops_when_torn = False
