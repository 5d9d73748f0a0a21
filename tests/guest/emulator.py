# SPDX-License-Identifier: GPL-3.0-or-later
"""One run of QEMU: a PC with USB ports, in software emulation and without a network device."""
import json
import socket
import subprocess

import nbd
from console import Console

PATIENCE_SECONDS = 900  # only against hangs
USB_PORTS = 8
KERNEL_ARGUMENTS = [
    "root=/dev/vda", "rw", "console=ttyS0", "quiet",
    # These only save time. With random addresses, QEMU translates the libraries for each process.
    "norandmaps", "mitigations=off", "init_on_alloc=0", "cryptomgr.notests",
    # On a busy host the emulated timer ticks late. The kernel could take it for broken, and panic.
    "no_timer_check",
    # With -no-reboot, a panic ends QEMU, so that nobody waits for a dead guest.
    "panic=-1",
]


class Emulator:
    def __init__(self, image, system_disk, package, kernel_log):
        command = [
            "qemu-system-x86_64", "-nodefaults", "-no-reboot", "-machine", "q35", "-accel", "tcg",
            "-cpu", "Westmere", "-m", "2048", "-nic", "none", "-vga", "std", "-display", "none",
            "-kernel", image / "vmlinuz", "-initrd", image / "initrd.img",
            "-append", " ".join(KERNEL_ARGUMENTS), "-serial", f"file:{kernel_log}",
            "-drive", f"file={system_disk},if=virtio,cache.no-flush=on",
            "-drive", f"file={package},if=virtio,format=raw,read-only=on",
            "-device", f"qemu-xhci,p2={USB_PORTS},p3={USB_PORTS}", "-device", "virtio-serial",
            "-mon", "monitor,mode=control"]
        ours, theirs = {}, {}
        for name in ("monitor", "root", "terminal", "desktop"):
            ours[name], theirs[name] = socket.socketpair()
            ours[name].settimeout(PATIENCE_SECONDS)
            command += ["-chardev", f"socket,id={name},fd={theirs[name].fileno()}"]
            if name != "monitor":
                command += ["-device", f"virtconsole,chardev={name}"]
        self.process = subprocess.Popen(command, stdin=subprocess.DEVNULL,
                                        pass_fds=[end.fileno() for end in theirs.values()])
        for end in theirs.values():
            end.close()
        self.consoles = [Console(ours["root"]), Console(ours["terminal"], logged=True),
                         Console(ours["desktop"])]
        self.monitor = ours["monitor"]
        self.replies = map(json.loads, self.monitor.makefile())
        self.execute("qmp_capabilities")

    def execute(self, command, arguments=None):
        """Runs a command of the QEMU Machine Protocol."""
        request = json.dumps({"execute": command, "arguments": arguments or {}})
        self.monitor.sendall(request.encode())
        for reply in self.replies:
            assert "error" not in reply, f"{request}: {reply}"
            if "return" in reply:
                return reply["return"]
        raise ConnectionError("QEMU has ended")

    def attach(self, port, disk):
        node, usb = f"disk{port}", f"usb{port}"
        with nbd.server_for(disk) as path:
            self.execute("blockdev-add", {"driver": "nbd", "node-name": node,
                                          "server": {"type": "unix", "path": path}})
        self.execute("device_add", {"driver": "usb-bot", "id": usb, "port": str(port)})
        self.execute("device_add", {"driver": "scsi-hd", "bus": f"{usb}.0", "drive": node,
                                    "werror": "stop"})
        self.execute("qom-set", {"path": usb, "property": "attached", "value": True})

    def detach(self, port):
        """Also resumes a guest that this disk has frozen."""
        self.execute("device_del", {"id": f"usb{port}"})
        self.execute("cont")

    def release(self, port):
        """Frees the port for another disk, once the guest has noticed the removal."""
        self.execute("blockdev-del", {"node-name": f"disk{port}"})

    def wait_until_frozen(self):
        assert any(reply.get("event") == "STOP" for reply in self.replies), "QEMU has ended"

    def kill(self):
        self.process.kill()
        self.process.wait()
