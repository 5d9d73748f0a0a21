/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declarations shared by the files of the SFTP keeper: sftp.c (connection), sftp_pin.c (credentials
 * and host key), sftp_put.c (storing) and sftp_list.c (listing).
 */
#pragma once

#include "format/setup.h"
#include "keeper/keeper.h"
#include "net/net.h"
#include "ssh/ssh.h"

#define SFTP_PATH    SL_SSH_PATH_MAX
#define SL_SFTP_PORT 22u

/* Which role's credentials to use. A server may give an account write-only keys and keys that
 * read. */
enum sftp_as { SFTP_WRITER, SFTP_READER, SFTP_AS };

struct sftp_login {
    struct sl_secret *key; /* content of the private key file, or NULL */
    struct sl_ssh *ssh;    /* NULL until connected, and after the connection is lost */
};

struct sftp_keeper {
    struct sl_keeper keeper;
    const struct sl_os *os;
    const struct sl_net_rules *net;
    const struct sl_secret *access;
    struct sl_url url;
    char host_key[SL_KEEPER_LABELS_MAX + 1]; /* the label, or "" */
    struct sl_buf known;                     /* the text of known-hosts */
    struct sftp_login logins[SFTP_AS];
    bool one_login;     /* the write credentials also read, so the first login serves both */
    struct sl_ssh *ssh; /* connection of the current job */
    bool emptied;       /* stale files have been removed from t/ */
    bool no_folder_sync;
    bool settled[2][256]; /* f/ab and s/ab: the folder and its parents are known to be durable */
    char root[SFTP_PATH / 2], base[SFTP_PATH / 2 + SL_FOLDER_TEXT + 1];
};

/* Returns the value of a credential, using another role's if `as` has no login, or "". The view is
 * borrowed. */
struct sl_view sl_sftp_word(const struct sl_secret *access, enum sftp_as as, const char *name);
sl_rc sl_sftp_not_base64(const char *name, struct sl_err *err);
/* Decodes the credential known-hosts into *ret, which is unchanged if there is none. The caller
 * clears it. */
sl_rc sl_sftp_known(const struct sl_secret *access, struct sl_buf *ret, struct sl_err *err);

/* Runs a job on the server, and retries it with back-off when the connection is lost. */
typedef sl_rc (*sftp_job)(struct sftp_keeper *k, void *what, struct sl_err *err);
sl_rc sl_sftp_do(struct sftp_keeper *k, enum sftp_as as, sftp_job job, void *what,
                 struct sl_err *err);

/* Builds the path `base`/`rest`. */
void sl_sftp_path(const struct sftp_keeper *k, const char *rest, char ret[SFTP_PATH]);

struct sftp_store {
    char name[SL_OBJECT_TEXT];
    enum sl_object_kind kind;
    uint8_t folder; /* the two hex digits of its subfolder */
    const struct sl_view *pieces;
    size_t count;
    bool forbidden; /* sl_sftp_prove() failed because this account may not read */
};
/* jobs for sl_sftp_do() */
sl_rc sl_sftp_put(struct sftp_keeper *k, void *store, struct sl_err *err);
sl_rc sl_sftp_prove(struct sftp_keeper *k, void *store,
                    struct sl_err *err); /* SL_E_BROKEN: the content differs */
/* Writes a test file or an object to `temp` ("t/..."), creating t/ if it is missing. */
sl_rc sl_sftp_write_temp(struct sftp_keeper *k, const char *temp, const struct sl_view *pieces,
                         size_t count, struct sl_err *err);
sl_rc sl_sftp_read(struct sftp_keeper *k, const char *rest, uint64_t length, uint64_t from,
                   size_t count, uint8_t *to, struct sl_err *err);

sl_rc sl_keeper_sftp_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each,
                          void *who, uint64_t *odd, struct sl_err *err);

/* Logs in, and sets ret->path to the account's own folder. */
sl_rc sl_sftp_home(const struct sl_keeper_at *at, struct sl_url *ret, struct sl_err *err);
