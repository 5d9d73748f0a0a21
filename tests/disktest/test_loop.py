#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`rehearse --disks` on a loop device, with the kernel's own counts, and at a terminal. The stick
is "pulled" by shutting its ext4 down, which drops everything that was not flushed. Prints TAP."""
import fcntl
import json
import os
import pty
import re
import select
import signal
import socket
import stat
import struct
import subprocess
import sys
import tempfile
import time
from pathlib import Path

EXT4_SHUTDOWN, WITHOUT_FLUSH = 0x8004587D, 2
SERIAL = "ca9a4100-1111-2222-3333-444444444444"
COMMAND = [os.environ["SAFELIGHT"], "rehearse", "--disks", "--clip-mb", "8"]
STICK, RENAMED = Path("/media/canary-user/CANARY"), Path("/media/canary-user/CANARY1")
NODE = Path("/media/canary-device")
results = []


def check(good, name, detail=""):
    results.append(bool(good))
    print(f"{'ok' if good else 'not ok'} {len(results)} - {name}")
    for line in [] if good else str(detail).splitlines():
        print("#", line)


def mount(folder):
    folder.mkdir(parents=True)
    subprocess.run(["mount", "-t", "ext4", NODE, folder], check=True)


def describe_as_usb():
    """An image is never offered for the pull test, so this gives it a stick's entry in sysfs."""
    number = f"{os.major(NODE.stat().st_rdev)}:{os.minor(NODE.stat().st_rdev)}"
    disk, index = Path("sys/devices/usb1/block/sdz").absolute(), Path("sys/dev/block")
    (disk / "slaves").mkdir(parents=True)
    (disk / "removable").write_text("1\n")
    (disk / "stat").symlink_to(Path("/sys/dev/block", number, "stat").resolve())
    index.mkdir(parents=True)
    (index / number).symlink_to(disk)
    subprocess.run(["mount", "--bind", index, "/sys/dev/block"], check=True)


def pull():
    assert STICK.is_mount()
    folder = os.open(STICK, os.O_RDONLY)
    fcntl.ioctl(folder, EXT4_SHUTDOWN, struct.pack("I", WITHOUT_FLUSH))
    os.close(folder)
    while subprocess.run(["umount", STICK], stderr=subprocess.DEVNULL).returncode != 0:
        time.sleep(0.05)  # busy until the program has noticed


def run(*arguments):
    return json.loads(subprocess.run([*COMMAND, "--json", *arguments], input=b"yes\n",
                                     capture_output=True).stdout)


class Terminal:
    def __init__(self, *arguments):
        self.fd, other = pty.openpty()
        self.process = subprocess.Popen([*COMMAND, *arguments], stdin=other, stdout=other,
                                        stderr=other)
        os.close(other)
        self.text = ""

    def expect(self, text, answer=""):
        while text not in self.text:
            assert select.select([self.fd], [], [], 200)[0], self.text
            self.text += os.read(self.fd, 4096).decode(errors="replace")
        os.write(self.fd, answer.encode())


def without_terminal():
    plan = run("--dry-run")
    check([d["folder"] for d in plan["disks"]] == [str(STICK)] and os.listdir() == ["stick.img"],
          "a dry run lists the stick and writes no report", plan)
    check(run()["exit"] == 2, "no disk is chosen without a terminal")
    check(run(STICK, "missing")["exit"] == 3, "a missing folder is refused")
    plan = run("--dry-run", STICK, ".")
    check(len({d["physical_disk"] for d in plan["disks"]}) == 1 and not plan["disks"][0]["spare"],
          "an image and the disk that holds it are one disk", plan)
    done = run(STICK)
    checks = done["disks"][0]["checks"]
    check(all(checks[name] == "passed" for name in
              "create flush rename lock read-back unaligned remove".split()), "ext4 passes", done)
    check(checks["unbuffered"] == "unknown" and done["exit"] == 1,
          "the cache below a loop device is not a pass", done)
    report = Path(done["report"]).read_text()
    counts = re.search(r"when unbuffered: (\d+), (\d+)", report).groups()
    check(all(8 << 20 <= int(n) < 10 << 20 for n in counts), "the kernel counts both reads", report)
    check(not re.search(f"canary|{SERIAL[:8]}|loop|root|/", report, re.I),
          "the report names nothing", report)


def at_terminal():
    piped = subprocess.run([*COMMAND, STICK, "--dir", "sys"], input="yes\n", text=True,
                           capture_output=True)
    check("check pull: skipped" in Path("sys/disk-test.txt").read_text(),
          "a yes from a pipe starts no pull test", piped)

    filled = run(STICK, "--capacity", "--dir", "sys")
    check(filled["disks"][0]["checks"]["capacity"] == "passed" and
          os.listdir(STICK) == ["lost+found"], "the whole capacity is tested and freed", filled)

    t = Terminal(STICK)
    t.expect("press Enter to skip", "\n")
    t.expect("disk-test-2.txt")
    t.process.wait()
    check("formatting" in t.text and "Pull the" not in t.text, "Enter skips the pull", t.text)

    t = Terminal(STICK)
    t.expect("press Enter to skip", "yes\n")
    t.expect("Pull the USB stick")
    t.process.send_signal(signal.SIGINT)
    check(t.process.wait() != 0 and os.listdir(STICK) == ["lost+found"], "Ctrl-C leaves nothing")

    t = Terminal()
    t.expect("Type their numbers", "1\n")
    t.expect("press Enter to skip", "yes\n")
    t.expect("Pull the USB stick")
    pull()
    t.expect("Plug the USB stick")
    mount(RENAMED)
    t.expect("disk-test-3.txt")
    t.process.wait()
    check("check pull: passed" in Path("disk-test-3.txt").read_text(),
          "flushed files survive, and the stick is found under another name", t.text)
    check(os.listdir(RENAMED) == ["lost+found"], "the test folder is removed there")


if os.geteuid() != 0 or not os.path.exists("/dev/loop-control"):
    print("1..0 # SKIP mounting an image needs root and loop devices")
    sys.exit()
if sys.argv[1:] != ["isolated"]:  # the mounts and the host name end with this process
    os.execvp("unshare", ["unshare", "--mount", "--uts", sys.executable, __file__, "isolated"])
socket.sethostname("canary-host")
os.environ.update(LC_ALL="C.UTF-8", LANGUAGE="", USER="canary-user")
for top in filter(os.path.isdir, ["/media", "/run/media", "/mnt"]):
    subprocess.run(["mount", "-t", "tmpfs", "none", top], check=True)
with tempfile.TemporaryDirectory(prefix="canary-", dir="/var/tmp") as work:
    os.chdir(work)
    subprocess.run(["mkfs.ext4", "-q", "-L", "CANARY", "-U", SERIAL, "stick.img", "64M"],
                   check=True, stdout=subprocess.DEVNULL)
    loop = subprocess.check_output(["losetup", "--find", "--show", "stick.img"], text=True).strip()
    with open(loop, "rb"):
        subprocess.run(["losetup", "--detach", loop], check=True)  # takes effect when we exit
        os.mknod(NODE, stat.S_IFBLK | 0o600, os.stat(loop).st_rdev)
        mount(STICK)
        without_terminal()
        describe_as_usb()
        at_terminal()
print(f"1..{len(results)}")
sys.exit(not all(results))
