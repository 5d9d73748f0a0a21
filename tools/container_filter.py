#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints the seccomp filter of .ci/container, in the form that bubblewrap reads.

It refuses the calls that Docker's default profile refuses and that need no capability.
"""
import errno
import sys

import seccomp

REFUSED = """unshare setns mount umount2 pivot_root open_tree keyctl add_key request_key bpf
    perf_event_open userfaultfd io_uring_setup fanotify_init kcmp pidfd_getfd process_madvise
    get_mempolicy set_mempolicy mbind move_pages migrate_pages quotactl syslog""".split()
CLONE_NEWUSER = 0x10000000
ADDR_NO_RANDOMIZE = 0x0040000
PERSONALITY_QUERY_BIT = 0x80000000


def main() -> None:
    rules = seccomp.SyscallFilter(seccomp.ALLOW)
    refuse = seccomp.ERRNO(errno.EPERM)
    for call in REFUSED:
        rules.add_rule(refuse, call)
    rules.add_rule(refuse, "clone", seccomp.Arg(0, seccomp.MASKED_EQ, CLONE_NEWUSER, CLONE_NEWUSER))
    # A filter cannot read the flags of clone3. This error makes the C library use clone.
    rules.add_rule(seccomp.ERRNO(errno.ENOSYS), "clone3")
    rules.add_rule(refuse, "personality", seccomp.Arg(
        0, seccomp.MASKED_EQ, PERSONALITY_QUERY_BIT | ADDR_NO_RANDOMIZE, ADDR_NO_RANDOMIZE))
    rules.export_bpf(sys.stdout)


if __name__ == "__main__":
    main()
