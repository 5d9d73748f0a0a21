# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the guest's system: this machine's release of Debian, with its stock kernel.

The image has the package's dependencies, but not the package, so later runs can use it again.
"""
import hashlib
import pathlib
import platform
import re
import shlex
import shutil
import subprocess

CONFIGURE = pathlib.Path(__file__).resolve().with_name("configure_image.sh")
# These packages mount disks on a desktop. The desktop itself is left out.
PACKAGES = ["linux-image-amd64", "systemd-sysv", "libpam-systemd", "dbus", "udev", "udisks2",
            "polkitd", "fuse3", "exfatprogs", "ntfs-3g"]
# No mount or process of mmdebstrap outlives an interruption.
NAMESPACES = ["unshare", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]


def output_of(*command):
    return subprocess.check_output(command, text=True)


def release():
    return platform.freedesktop_os_release().get("VERSION_CODENAME")


def apt_sources():
    """Debian's part of this machine's sources."""
    targets = output_of("apt-get", "indextargets", "--no-release-info", "--format",
                        "deb $(REPO_URI) $(RELEASE) $(COMPONENT)", "Identifier: Packages")
    return sorted(set(re.findall(rf"^deb \S+ {release()}(?:-updates|-security)? main$", targets,
                                 re.M)))


def apt_options():
    """The settings that this machine needs to reach its sources, such as a proxy."""
    return re.findall(r'^Acquire::(?:https?::|Check-|ForceIP|Retries)\S* ".+";$',
                      output_of("apt-config", "dump", "Acquire"), re.M)


def dependencies(package):
    return [entry.split()[0]
            for entry in output_of("dpkg-deb", "--field", package, "Depends").split(",")]


def build(folder, packages):
    tree, configure = folder / "tree", shlex.quote(str(CONFIGURE))
    subprocess.run(
        [*NAMESPACES, "mmdebstrap", "--mode=root", "--variant=apt", "--dpkgopt=force-unsafe-io",
         *(f"--aptopt={option}" for option in apt_options()), f"--include={','.join(packages)}",
         f'--setup-hook={configure} before "$1"', f'--customize-hook={configure} after "$1"',
         release(), tree, *apt_sources()], stdin=subprocess.DEVNULL, check=True)
    for name in ("vmlinuz", "initrd.img"):
        shutil.copyfile(tree / name, folder / name)
    output_of("mke2fs", "-q", "-t", "ext4", "-d", tree, folder / "root.img", "8G")
    shutil.rmtree(tree)


def image_for(package, cache):
    """The folder with vmlinuz, initrd.img and root.img. A changed recipe builds it again."""
    packages = PACKAGES + dependencies(package)
    recipe = repr([release(), packages, CONFIGURE.read_bytes()])
    folder = cache / hashlib.sha256(recipe.encode()).hexdigest()[:12]
    if not folder.is_dir():
        shutil.rmtree(cache, ignore_errors=True)
        unfinished = cache / "unfinished"
        unfinished.mkdir(parents=True)
        build(unfinished, packages)
        unfinished.rename(folder)
    return folder
