/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declarations shared by the files of the SFTP client: sftp.c (connection), sftp_put.c (storing)
 * and sftp_list.c (listing).
 */
#pragma once

#include "client/client.h"
#include "format/setup.h"
#include "keeper/sftp_pin.h"
#include "net/net.h"
#include "ssh/ssh.h"

#define SFTP_PATH SL_SSH_PATH_MAX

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
    bool forbidden; /* a comparison failed because this account may not read */
};
/* a job for sl_sftp_do() */
sl_rc sl_sftp_put(struct sftp_keeper *k, void *store, struct sl_err *err);
/* Writes a test file or an object to `temp` ("t/..."), creating t/ if it is missing. */
sl_rc sl_sftp_write_temp(struct sftp_keeper *k, const char *temp, const struct sl_view *pieces,
                         size_t count, struct sl_err *err);
sl_rc sl_sftp_read(struct sftp_keeper *k, const char *rest, uint64_t length, uint64_t from,
                   size_t count, uint8_t *to, struct sl_err *err);

sl_rc sl_keeper_sftp_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each,
                          void *who, uint64_t *odd, struct sl_err *err);

/* Logs in, and sets ret->path to the account's own folder. */
sl_rc sl_sftp_home(const struct sl_keeper_at *at, struct sl_url *ret, struct sl_err *err);
