/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Files on somebody's SSH server: SFTP version 3 over a stream that net/ dialled. libssh does SSH
 * (keys, ciphers, the channel); the file protocol on top is ours, because requests have to go
 * out without waiting for each other: a line of 300 ms there and back would cost five minutes to
 * list 256 folders one by one.
 *
 * A handle serves one thread and one connection. Once that is lost (sl_ssh_is_lost) every call says
 * SL_E_RETRY: the caller frees the handle and opens another. No call waits longer than the silence
 * of the rules, and `stopped` is asked at least each second. Messages show no secret and do not
 * name the keeper: the caller does.
 *
 * What functions on paths say: SL_E_MISSING: not there; SL_E_REFUSED: something stands there
 * already, or is of the wrong sort; SL_E_SYSTEM: not permitted, disk full, the server says no;
 * SL_E_RETRY: silence, cut off; SL_E_BROKEN: answers that nobody can read; SL_E_CANCELLED.
 */
#pragma once

#include "base/bytes.h"
#include "base/os.h"
#include "base/own.h"
#include "net/net.h"

#define SL_SSH_PATH_MAX    2048u  /* bytes of a path */
#define SL_SSH_OPEN_MS     90000u /* from the server's first byte to a session that serves */
#define SL_SSH_FOLDERS_MAX 64u    /* folders listed side by side */
#define SL_SSH_SYNC_MAX    4u
#define SL_SSH_NAMES_MAX   1000000u   /* names in one listing; more is no keeper of ours */
#define SL_SSH_KNOWN_MAX   (1u << 20) /* bytes of a known-hosts file */
#define SL_SSH_PIN_TEXT    96u        /* "SHA256:... ssh-ed25519", with NUL */

/* Whom to reach, and as whom. All borrowed for the call, except `os` and `net`, which outlive the
 * handle. */
struct sl_ssh_at {
    const struct sl_os *os;
    const struct sl_net_rules *net; /* NULL: none */
    const char *host, *user;
    unsigned port;
    /* Whose server: one of these has to know it. */
    const char *host_key;       /* "ssh-ed25519 AAAA...", "SHA256:..."; "": not pinned */
    struct sl_view known_hosts; /* the text of a known_hosts file; empty: none */
    /* Who we are: a private key as in its file or as sl_ssh_shorten() gives it, or a password;
     * neither: the person's ssh agent (libssh finds it by SSH_AUTH_SOCK). */
    struct sl_view key, key_words, password;
};

struct sl_ssh;

/* Connect, hold the server's key against what is known, and log in. SL_E_REFUSED: the server's key
 * is not the one that is known, or nobody knows it (the message shows it, ready to be compared and
 * pinned), or the server does not take who we are; SL_E_USAGE: a key that cannot be read;
 * SL_E_BROKEN: what answers speaks no SSH; SL_E_RETRY: nobody there, silence, cut off. The caller
 * owns *ret. */
sl_rc sl_ssh_open(const struct sl_ssh_at *at, struct sl_ssh **ret, struct sl_err *err);
void sl_ssh_free(struct sl_ssh *s);
SL_OWNED(ssh)

/* A long RSA key in few bytes, without its passphrase: `words` are that, or empty. SL_E_USAGE: it
 * cannot be read, or is of another sort. The caller owns *ret. */
sl_rc sl_ssh_shorten(struct sl_view key, struct sl_view words, struct sl_secret **ret,
                     struct sl_err *err);

/* Which key a known_hosts text (sshd(8), "SSH_KNOWN_HOSTS FILE FORMAT"; hashed names too) has for
 * host:port, ready to be pinned: its fingerprint and its sort, of several the one that a server is
 * asked for first. Keys marked as revoked are none, nor are authorities of certificates and names
 * with * or ?. SL_E_MISSING: nothing is known. Nothing is connected to. */
sl_rc sl_ssh_known_key(struct sl_view known_hosts, const char *host, unsigned port,
                       char ret[SL_SSH_PIN_TEXT], struct sl_err *err);

void sl_ssh_peer_of(const struct sl_ssh *s, struct sl_net_peer *ret); /* whom it reached */
bool sl_ssh_is_lost(const struct sl_ssh *s); /* no further use: open another */
/* The computer slept since this session began: its connection may be dead without any sign. */
bool sl_ssh_is_stale(const struct sl_ssh *s);
bool sl_ssh_forbade(
    const struct sl_ssh *s);               /* the last call failed: this account may not do that */
bool sl_ssh_syncs(const struct sl_ssh *s); /* the server can sync (fsync@openssh.com) */

enum sl_ssh_sort { SL_SSH_FILE, SL_SSH_FOLDER, SL_SSH_OTHER };
struct sl_ssh_stat {
    enum sl_ssh_sort sort; /* of the name itself: links are not followed and count as OTHER */
    uint64_t bytes;
    uint32_t mtime; /* by the server's clock */
};
sl_rc sl_ssh_stat(struct sl_ssh *s, const char *path, struct sl_ssh_stat *ret, struct sl_err *err);
/* The same, but of what a link leads to. */
sl_rc sl_ssh_stat_through(struct sl_ssh *s, const char *path, struct sl_ssh_stat *ret,
                          struct sl_err *err);

/* Write a new file of these pieces, end to end, sync it where the server can, and hold its length
 * against what was sent. SL_E_REFUSED: the name is taken. What a failure leaves is removed as far
 * as the connection allows. *mtime (may be NULL) is the server's time of it. */
sl_rc sl_ssh_write_new(struct sl_ssh *s, const char *path, const struct sl_view *pieces,
                       size_t count, uint32_t *mtime, struct sl_err *err);
/* Give a file its name. SL_E_REFUSED: `to` is taken (asked before; OpenSSH also looks in the same
 * step); SL_E_MISSING: the folder of `to`, or `from`, is not there. */
sl_rc sl_ssh_rename(struct sl_ssh *s, const char *from, const char *to, struct sl_err *err);
/* Make the names in these folders (SL_SSH_SYNC_MAX at most) durable, where the server can sync
 * folders; *synced says whether all were. */
sl_rc sl_ssh_sync_folders(struct sl_ssh *s, const char *const *paths, size_t count, bool *synced,
                          struct sl_err *err);

/* Whoever takes what is read: each byte once, in any order. `at` counts from the first. */
struct sl_ssh_taker {
    void (*take)(void *who, size_t at, struct sl_view bytes);
    void *who;
};
/* Read exactly `count` bytes at `from`; *bytes gets the length of the whole file. With another
 * length than `length` nothing is read, and the caller says so. SL_E_REFUSED: no plain file;
 * SL_E_BROKEN: became shorter meanwhile. */
sl_rc sl_ssh_read(struct sl_ssh *s, const char *path, uint64_t length, uint64_t from, size_t count,
                  struct sl_ssh_taker to, uint64_t *bytes, struct sl_err *err);

struct sl_ssh_name { /* what a listing shows; "." and ".." are left out */
    size_t folder;   /* which of the paths */
    const char *name;
    struct sl_ssh_stat stat;
};
typedef sl_rc (*sl_ssh_each)(void *who, const struct sl_ssh_name *name, struct sl_err *err);

/* Show what lies in up to SL_SSH_FOLDERS_MAX folders, asked side by side. A folder that is not
 * there holds nothing. `each` runs between requests and must not use this handle; its failure ends
 * the listing. */
sl_rc sl_ssh_list(struct sl_ssh *s, const char *const *paths, size_t count, sl_ssh_each each,
                  void *who, struct sl_err *err);

sl_rc sl_ssh_mkdir(struct sl_ssh *s, const char *path, struct sl_err *err); /* REFUSED: taken */
sl_rc sl_ssh_remove(struct sl_ssh *s, const char *path, struct sl_err *err);
/* Bytes that still fit where `path` is; UINT64_MAX where the server cannot tell. */
sl_rc sl_ssh_space(struct sl_ssh *s, const char *path, uint64_t *free_bytes, struct sl_err *err);
