#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a command as if the kernel lacked a feature. A seccomp filter, which all children inherit,
answers the feature's system calls as such a kernel does. It needs only Python's standard library.

usage: without_feature.py seccomp|landlock COMMAND...
"""
import ctypes
import errno
import os
import signal
import struct
import sys

SECCOMP_AND_PRCTL = {"x86_64": (317, 157), "aarch64": (277, 167)}
LANDLOCK_CALLS = (444, 445, 446)
PR_SET_SECCOMP, PR_SET_NO_NEW_PRIVS, SECCOMP_MODE_FILTER = 22, 38, 2
LOAD, JUMP_IF_EQUAL, RETURN = 0x20, 0x15, 0x06
CALL_NUMBER, FIRST_ARGUMENT = 0, 16  # offsets in struct seccomp_data
ALLOW, FAIL = 0x7FFF0000, 0x00050000


def instruction(code: int, value: int, otherwise_skip: int = 0) -> bytes:
    return struct.pack("HBBI", code, 0, otherwise_skip, value)


def fail_if(value: int, error: int) -> bytes:
    return instruction(JUMP_IF_EQUAL, value, 1) + instruction(RETURN, FAIL | error)


def rules(feature: str) -> bytes:
    if feature == "landlock":
        return b"".join(fail_if(call, errno.ENOSYS) for call in LANDLOCK_CALLS)
    seccomp, prctl = SECCOMP_AND_PRCTL[os.uname().machine]
    return (fail_if(seccomp, errno.ENOSYS) + instruction(JUMP_IF_EQUAL, prctl, 3)
            + instruction(LOAD, FIRST_ARGUMENT) + fail_if(PR_SET_SECCOMP, errno.EINVAL))


def main() -> None:
    if len(sys.argv) < 3 or sys.argv[1] not in ("seccomp", "landlock"):
        sys.exit(__doc__)
    code = instruction(LOAD, CALL_NUMBER) + rules(sys.argv[1]) + instruction(RETURN, ALLOW)
    buffer = ctypes.create_string_buffer(code)
    program = struct.pack("HP", len(code) // 8, ctypes.addressof(buffer))
    prctl = ctypes.CDLL(None, use_errno=True).prctl
    prctl.argtypes = [ctypes.c_int, ctypes.c_ulong, ctypes.c_char_p, ctypes.c_ulong, ctypes.c_ulong]
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, None, 0, 0)
            or prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, program, 0, 0)):
        sys.exit(f"without_feature.py: cannot load the filter: {os.strerror(ctypes.get_errno())}")
    for ignored_by_python in signal.SIGPIPE, signal.SIGXFSZ:
        signal.signal(ignored_by_python, signal.SIG_DFL)
    os.execvp(sys.argv[2], sys.argv[2:])


if __name__ == "__main__":
    main()
