#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Prints a PATH that has GCC 16 and Node.js 26, which Debian does not package. It prefers the pinned
# builds in /opt/safelight-toolchain, then the system's own. If it finds neither, it installs the
# pinned builds from conda-forge, as root, with micromamba or with the program named by SL_CONDA.
# usage: PATH=$(tools/toolchain.sh [--pinned])    --pinned: never the system's, as for a release
set -eu
folder=/opt/safelight-toolchain
packages="gcc_impl_linux-64=16.2.0=h9891192_7 libgcc-devel_linux-64=16.2.0=he3ce08f_107
binutils_impl_linux-64=2.46.1=default_hfdba357_103 ld_impl_linux-64=2.46.1=default_hbd61a6d_103
nodejs=26.10.0=ha5cdc1e_0"
conda=${SL_CONDA:-micromamba}

is_at_least() { # MAJOR COMMAND...: the command prints a version
    wanted=$1 && shift
    found=$("$@" 2>/dev/null | sed -n 's/^v\{0,1\}\([0-9]*\).*/\1/p')
    [ "${found:-0}" -ge "$wanted" ]
}

fail() {
    echo "toolchain.sh: Safelight is built with GCC 16 and Node.js 26, and $1" >&2
    echo "  install them as 'cc' and 'node', or install micromamba and run as root: $0" >&2
    exit 1
}

install_pinned() {
    [ "$(uname -m)" = x86_64 ] || fail "the pinned builds are only for amd64"
    command -v "$conda" >/dev/null || fail "'$conda' is missing, which would fetch them"
    [ -w "$(dirname "$folder")" ] || fail "only root can install them in '$folder'"
    echo "installing GCC 16 and Node.js 26 in $folder ..." >&2
    umask 022
    rm -rf "$folder"
    # shellcheck disable=SC2086 # a list of packages
    "$conda" create --quiet --yes --prefix "$folder" --override-channels --channel conda-forge \
        $packages >&2
    # This file would make every program look for libraries in the folder.
    rm "$folder"/lib/gcc/*/*/specs
    # Only these are on the PATH, and the compiler uses Debian's headers and libraries.
    mkdir "$folder/commands"
    cat >"$folder/commands/gcc" <<END
#!/bin/sh
exec $folder/bin/x86_64-conda-linux-gnu-gcc --sysroot=/ -B/usr/lib/x86_64-linux-gnu \\
    -idirafter /usr/include/x86_64-linux-gnu "\$@"
END
    chmod +x "$folder/commands/gcc"
    ln -s gcc "$folder/commands/cc"
    ln -s ../bin/node "$folder/commands/node"
    echo "$packages" >"$folder/installed"
}

if [ "$(cat "$folder/installed" 2>/dev/null)" != "$packages" ]; then
    if [ "${1:-}" != --pinned ] && is_at_least 16 cc -dumpfullversion &&
        is_at_least 26 node --version; then
        echo "$PATH"
        exit
    fi
    install_pinned
fi
echo "$folder/commands:${PATH#"$folder/commands:"}"
