# SPDX-License-Identifier: GPL-3.0-or-later
"""A small disk, and another Windows program that holds a file open."""
import contextlib
import shutil
import subprocess
import time

from wine import EXE


def contract_program(w):
    """Copies the program that windows/build makes of os_contract.c, and returns its path."""
    if not (w.stick / "os_contract.exe").exists():
        shutil.copy(EXE.parent / "work/os_contract.exe", w.stick)
    return "S:\\os_contract.exe"


def wait_until(condition, process):
    """Returns False if the process ended first."""
    while process.poll() is None:
        if condition():
            return True
        time.sleep(0.002)
    return False


@contextlib.contextmanager
def held_open(w, path):
    holder = w.start("hold", path, program=contract_program(w))
    assert wait_until(lambda: b"!" in holder.err.read_bytes(), holder), holder.done()
    yield
    holder.kill()
    holder.wait()


@contextlib.contextmanager
def small_disk(folder, size):
    """Yields whether the disk could be mounted, which needs root."""
    folder.mkdir(exist_ok=True)
    mounted = subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={size}", "none", folder],
                             stderr=subprocess.DEVNULL).returncode == 0
    try:
        yield mounted
    finally:
        if mounted:
            subprocess.run(["umount", "--lazy", folder], check=True)


def remount(folder, options):
    subprocess.run(["mount", "-o", f"remount,{options}", folder], check=True)
