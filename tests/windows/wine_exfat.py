# SPDX-License-Identifier: GPL-3.0-or-later
"""A Wine whose drives are exFAT images. It needs root, and uses FUSE's driver, not Microsoft's."""
import contextlib
import os
import subprocess
import sys

from wine import Wine


class WineOnExfat(Wine):
    def __init__(self):
        if not all(os.access(device, os.W_OK) for device in ("/dev/loop-control", "/dev/fuse")):
            print("1..0 # SKIP no loop devices, or no FUSE")
            sys.exit(0)
        self.mounts = contextlib.ExitStack()
        super().__init__()

    def __exit__(self, *_):
        self.mounts.close()
        super().__exit__()

    def drive(self, letter, image_bytes=2 << 30):
        folder, image = super().drive(letter), self.folder / f"{letter}.img"
        if not image.exists():
            image.touch()
            os.truncate(image, image_bytes)
            subprocess.run(["mkfs.exfat", image], check=True, stdout=subprocess.DEVNULL)
            device = subprocess.check_output(["losetup", "-f", "--show", image], text=True).strip()
            self.mounts.callback(subprocess.check_call, ["losetup", "-d", device])
            subprocess.check_call(["mount.exfat-fuse", device, folder], stdout=subprocess.DEVNULL)
            self.mounts.callback(subprocess.check_call, ["umount", "--lazy", folder])
        return folder
