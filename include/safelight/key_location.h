/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Which key folder or kit an operation uses, and where its passphrase comes from.
 */
#ifndef SAFELIGHT_KEY_LOCATION_H
#define SAFELIGHT_KEY_LOCATION_H

#include <stdbool.h>
#include <stdint.h>

/* The source of a passphrase. The first member that is set is used; if none is, the user is asked
 * on the terminal. A file or command must give exactly one line. From a descriptor, one line is
 * read and not a byte more. */
struct sl_passphrase_from {
    const char *file;
    int fd;              /* -1: none */
    const char *command; /* run as `sh -c command` */
};

struct sl_key_location {    /* selects a key folder and a production, and how to unlock them */
    const char *key_folder; /* folder; never NULL: the caller supplies any default */
    const char *production; /* alias; NULL: the only one */
    struct sl_passphrase_from from;
    bool no_passphrase; /* when creating a key folder: store its keys without a passphrase */
    bool low_memory;
    const char *kit; /* a kit file to use instead of a production, for offload, send and status */
    uint64_t up_bytes_s, down_bytes_s; /* bandwidth limits for network keepers; 0: no limit */
    /* simultaneous connections to network keepers; 0: the command's default */
    unsigned connections;
    /* the user's ~/.ssh/known_hosts, consulted when an sftp:// keeper is set up; NULL: none */
    const char *known_hosts;
    bool one_thread; /* send: no threads, fixed order (tests, simulator) */
};

#endif
