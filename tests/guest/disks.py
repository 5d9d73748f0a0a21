# SPDX-License-Identifier: GPL-3.0-or-later
"""The memory of disks and cards: honest, counterfeit, or interrupted in the middle of a write.

A disk has one partition, which is a sparse file, so the host can format and check it.
"""
import mmap
import struct
import subprocess
import tempfile

SECTOR, KIB, MIB, GIB = 512, 2**10, 2**20, 2**30
PARTITION_START = MIB
PARTITION_TYPE = 7  # exFAT or NTFS
# Large disks are sold with clusters of this size.
EXFAT = ["mkfs.exfat", "--cluster-size=128K"]
NTFS = ["mkfs.ntfs", "--quick", "--force", f"--partition-start={PARTITION_START // SECTOR}"]


class Disk:
    def __init__(self, label, mkfs=EXFAT, size=4 * GIB):
        self.label, self.size = label, PARTITION_START + size
        self.folder = None  # where the guest has mounted it
        self.file = tempfile.NamedTemporaryFile()
        self.file.truncate(size)
        subprocess.run([*mkfs, "-L", label, self.file.name], capture_output=True, check=True)
        self.partition = mmap.mmap(self.file.fileno(), size)
        self.table = struct.pack("<450xB3xII48xH", PARTITION_TYPE, PARTITION_START // SECTOR,
                                 size // SECTOR, 0xAA55).ljust(PARTITION_START, b"\0")
        self.unflushed = 0
        self.stops_when_torn = False

    def address(self, offset):
        """Where the memory has the partition's sector at this offset."""
        return offset

    def read_sector(self, offset):
        if offset < PARTITION_START:
            return self.table[offset:offset + SECTOR]
        address = self.address(offset - PARTITION_START)
        return self.partition[address:address + SECTOR]

    def read(self, offset, length):
        return b"".join(map(self.read_sector, range(offset, offset + length, SECTOR)))

    def write(self, offset, data):
        """Returns whether the disk took the data. A refusal freezes the guest."""
        assert offset >= PARTITION_START, "the partition table was written"
        if self.stops_when_torn and self.is_torn():
            return False
        for done in range(0, len(data), SECTOR):
            address = self.address(offset - PARTITION_START + done)
            self.partition[address:address + SECTOR] = data[done:done + SECTOR]
        self.unflushed += len(data)
        return True

    def flush(self):
        self.unflushed = 0

    def fsck(self):
        """Checks exFAT without changing it."""
        return subprocess.run(["fsck.exfat", "-n", self.file.name], stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, errors="replace", check=False)

    def is_torn(self):
        """exFAT has no journal, so its worst moment is when a new shard has a directory entry,
        and the bitmap still calls its clusters free."""
        return self.unflushed > 1000 * KIB and "marked as free" in self.fsck().stdout

    def holds(self, data):
        """Searches the free space too."""
        return self.partition.find(data) >= 0


class Counterfeit(Disk):
    """It has less memory than it claims. Later writes overwrite the second half of that memory,
    so the file system's tables stay intact."""
    MEMORY = 32 * MIB

    def address(self, offset):
        half = self.MEMORY // 2
        return offset if offset < half else half + offset % half
