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

#define SFTP_PATH_TEXT SL_SSH_PATH_MAX

struct sftp_login {
    struct sl_secret *key; /* content of the private key file, or NULL */
    struct sl_ssh *ssh;    /* NULL until connected, and after the connection is lost */
};

struct sftp_keeper {
    struct sl_keeper keeper;
    const struct sl_os *os;
    const struct sl_net_settings *net;
    const struct sl_secret *credentials;
    struct sl_net_url url;
    char host_key[SL_KEEPER_LABELS_MAX + 1]; /* the label, or "" */
    struct sl_buf known_hosts;               /* the text of known-hosts */
    struct sftp_login logins[SFTP_ROLES];
    bool has_one_login; /* the write credentials also read, so the first login serves both */
    struct sl_ssh *ssh; /* connection of the current job */
    bool temp_cleaned;  /* stale files have been removed from t/ */
    bool no_folder_sync;
    /* f/ab and s/ab: the folder and its parents are known to be durable */
    bool folder_durable[2][256];
    char root[SFTP_PATH_TEXT / 2], base[SFTP_PATH_TEXT / 2 + SL_ID_TEXT + 1];
};

/* Runs a job on the server, and retries it with back-off when the connection is lost. */
typedef sl_rc (*sftp_job)(struct sftp_keeper *k, void *arg, struct sl_err *err);
sl_rc sl_sftp_run_with_retries(struct sftp_keeper *k, enum sftp_role role, sftp_job job, void *arg,
                               struct sl_err *err);

/* Builds the path `base`/`relative_path`. */
void sl_sftp_build_path(const struct sftp_keeper *k, const char *relative_path,
                        char ret[SFTP_PATH_TEXT]);

struct sftp_upload {
    char name[SL_OBJECT_TEXT];
    enum sl_object_kind kind;
    uint8_t prefix; /* the two hex digits of its subfolder */
    const struct sl_view *pieces;
    size_t count;
    bool forbidden; /* a comparison failed because this account may not read */
};
/* Stores an object. This is a job for sl_sftp_run_with_retries(), and `arg` is a struct
 * sftp_upload. */
sl_rc sl_sftp_put(struct sftp_keeper *k, void *arg, struct sl_err *err);
/* Writes a test file or an object to `temp` ("t/..."), creating t/ if it is missing. */
sl_rc sl_sftp_write_temp(struct sftp_keeper *k, const char *temp, const struct sl_view *pieces,
                         size_t count, struct sl_err *err);
sl_rc sl_sftp_read_range(struct sftp_keeper *k, const char *relative_path, uint64_t expected_size,
                         uint64_t from, size_t count, uint8_t *to, struct sl_err *err);

sl_rc sl_sftp_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_object_fn each,
                   void *ctx, uint64_t *foreign_count, struct sl_err *err);

/* Logs in, and sets ret->path to the account's own folder. */
sl_rc sl_sftp_find_home_dir(const struct sl_keeper_config *config, struct sl_net_url *ret,
                            struct sl_err *err);
