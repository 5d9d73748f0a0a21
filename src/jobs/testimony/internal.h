/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declarations shared inside the testimony module. The text of a testimony is held in buffers that
 * are wiped, and never in a file.
 */
#pragma once

#include <safelight/record.h>

#include "base/own.h"
#include "context/production.h"
#include "crypto/derive.h"
#include "format/testimony.h"
#include "journal/decisions.h"
#include "testimony/timestamps.h"

#define SL_ID_DIGITS_LEAST 6u   /* minimum digits of an id that select a testimony */
#define SL_STORY_NAME      24u  /* "123.jpeg" with NUL */
#define SL_STORY_FILES     256u /* maximum attachments of one testimony */

/* ---- buffers that are wiped ---- */

/* Allocate all `bytes` at once, because growing would leave copies behind. SL_E_SYSTEM: out of
 * memory. */
sl_rc sl_wiped_new(size_t bytes, struct sl_buf *ret, struct sl_err *err);
void sl_wiped_clear(struct sl_buf *b);
#define SL_AUTO_WIPED __attribute__((cleanup(sl_wiped_clear))) struct sl_buf

/* If *name is NULL, set it to the name of the only locker, or else to "notes". */
sl_rc sl_record_locker_name(const struct sl_vault *v, const char **name, struct sl_err *err);

/* ---- a testimony being prepared ---- */

struct sl_story_file {
    char name[SL_STORY_NAME];       /* its number and extension */
    char stored[SL_STORY_NAME + 4]; /* the same, plus ".age" if it is encrypted */
    char path[SL_PATH_MAX + 1];
    bool ours;   /* a temporary file, deleted with the sl_story */
    bool sealed; /* encrypted to the testimony's reader, who need not have access to the locker */
    uint64_t bytes;
    uint8_t sha256[SL_SHA256_BYTES];
};
enum sl_story_for { SL_STORY_LOCKER, SL_STORY_PERSON, SL_STORY_TRUSTEES };
struct sl_story {
    struct sl *sl;
    const struct sl_vault *vault; /* borrowed */
    /* index in `vault`; for a testimony addressed to others, where its files are stored */
    int locker;
    enum sl_story_for whom;
    struct sl_age_recipient to; /* for SL_STORY_PERSON */
    char id[SL_RECORD_ID_TEXT]; /* random */
    char about[SL_RECORD_ID_TEXT];
    struct sl_buf text; /* as it will be submitted */
    struct sl_story_file *files;
    size_t count, room;
    const char *memory; /* RAM-only folder for temporary files, or NULL */
    bool typed;         /* standard input is a terminal */
    struct sl_buf mail; /* the message that held this armored testimony, if more follow in it */
    /* an existing folder, used as the nominal source of the roll of attachments */
    const char *root;
};
sl_rc sl_story_new(struct sl *sl, const struct sl_vault *v, int locker, const char *about,
                   const char *memory, struct sl_story *ret, struct sl_err *err);
void sl_story_clear(struct sl_story *s);

/* Add a text or any other file to the testimony. "-" is standard input. */
sl_rc sl_story_take(struct sl_story *s, const char *path, struct sl_err *err);
/* Append text from memory. If it does not fit or is not text, it becomes an attachment. `name`
 * identifies it in messages. */
sl_rc sl_story_text(struct sl_story *s, struct sl_view text, const char *name, struct sl_err *err);
/* Create an attachment in the RAM-only folder. The caller writes to *fd and closes it. */
sl_rc sl_story_make(struct sl_story *s, const char *ending, int *fd, struct sl_err *err);

/* Read an attachment to get its length and hash. */
sl_rc sl_story_hash(struct sl_story *s, struct sl_story_file *f, struct sl_err *err);

/* Whether the input is encrypted testimony from tell.html, either as an age file or as armored text
 * in a message. */
bool sl_story_is_sealed(struct sl *sl, const char *path);
bool sl_story_is_letter(struct sl_view text);
/* Decrypt such input into the testimony, whose locker becomes the one that decrypted it.
 * SL_E_REFUSED: no locker that is unlocked in this home can decrypt it. */
sl_rc sl_story_sealed(struct sl_story *s, const char *path, struct sl_err *err);
sl_rc sl_story_letter(struct sl_story *s, struct sl_view text, struct sl_err *err);
/* The same for armored block number `index` (from 0) in another testimony's `mail`. SL_E_MISSING:
 * there are not that many. */
sl_rc sl_story_letter_at(struct sl_story *s, struct sl_view mail, size_t index, struct sl_err *err);

/* Encrypt each attachment to one recipient, so that nobody on this machine can read the copies in
 * the home. */
sl_rc sl_story_seal(struct sl_story *s, const struct sl_age_recipient *to, struct sl_err *err);

/* Submit the testimony: first the text, then the attachments. `j` may be NULL. *ret is filled as
 * far as the work got. */
sl_rc sl_story_tell(struct sl_story *s, struct sl_vault_open *o, struct sl_journal *j,
                    struct sl_record_added *ret, struct sl_err *err);

/* ---- reading testimonies ---- */

struct sl_told { /* one TELLING entry that this home can decrypt */
    const struct sl_journal_entry *entry;
    int locker;
    bool own_key; /* it belongs to a statement, whose "locker" is a key that the trustees unlock */
    enum sl_outcome outcome; /* if its author is revoked or unknown */
    struct sl_buf body;
    struct sl_telling says;
    struct sl_view id, about, what;      /* values of its header fields */
    char fingerprint[SL_RECORD_ID_TEXT]; /* unlike its id, nobody can copy it: TELL-10 */
};
/* Whether `t` is trusted, and refers to the id of `text` from the same locker. */
bool sl_told_is_about(const struct sl_told *t, const struct sl_told *text);
struct sl_told_all {
    struct sl_words entries; /* the journal entries of all testimonies */
    struct sl_told *at;
    size_t count, room;
    /* unreadable entries by people who may review: one could be a withdrawal */
    uint64_t unreadable;
    uint64_t shut; /* number of entries encrypted to others, which `shut_at` lists */
    const struct sl_journal_entry **shut_at;
    size_t shut_room;
};
/* Read all TELLING entries. The caller clears *ret, even after a failure. */
sl_rc sl_told_read(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                   struct sl_told_all *ret, struct sl_err *err);
void sl_told_all_clear(struct sl_told_all *a);

/* struct sl_account is one testimony with its attachments and the result of its current reviews. */
enum { SL_MAY_COURT = 1, SL_MAY_FUND = 2, SL_MAY_FILES = 4, SL_MAY_ALL = 7 };
struct sl_account {
    const struct sl_told *told, *sorted; /* sorted: its review, or NULL */
    const struct sl_told *files[SL_STORY_FILES];
    size_t file_count;
    bool twice;
    unsigned may;    /* SL_MAY_ bits: what its author has allowed */
    bool parted;     /* it has concurrent reviews, and `may` is less than `sorted` allows */
    size_t sortings; /* number of current reviews */
    bool withdrawn;  /* a current review is a withdrawal */
};
/* The testimonies (entries of kind `told`), oldest first. */
struct sl_accounts {
    struct sl_account *at;
    size_t count;
};
/* Group the entries into testimonies. The caller clears *ret, even after a failure. */
sl_rc sl_accounts_of(const struct sl_told_all *all, struct sl_accounts *ret, struct sl_err *err);
void sl_accounts_clear(struct sl_accounts *a);
/* Find a testimony by a prefix of its id, optionally followed by "~" and a prefix of its
 * fingerprint. Untrusted testimonies count only if no trusted one matches. If several match, they
 * are listed. SL_E_MISSING: none matches. SL_E_USAGE: several match. Defined in find_by_id.c. */
sl_rc sl_accounts_find(struct sl *sl, const struct sl_accounts *all, const char *name,
                       const struct sl_account **ret, struct sl_err *err);
/* The same, if only the id matters: *count testimonies have it, and *ret is one of them. */
sl_rc sl_accounts_find_id(struct sl *sl, const struct sl_accounts *all, const char *name,
                          const struct sl_account **ret, size_t *count, struct sl_err *err);
/* Return the id digits of such a name. SL_E_USAGE: the name is invalid. */
sl_rc sl_accounts_prefix(const char *name, struct sl_view *ret, struct sl_err *err);
sl_rc sl_accounts_ambiguous(const char *name, size_t count, struct sl_err *err); /* SL_E_USAGE */
/* Get number `nth` (from 0) of the complete rolls with the name that an attachment's entry gives.
 * Returns false if there is none. */
bool sl_account_roll(const struct sl_journal *j, const struct sl_told *file, size_t nth,
                     struct sl_roll *ret);

/* A testimony in the form of the public API, with its own NUL-terminated copies of the strings. */
struct sl_shown_account {
    struct sl_record_line line;
    struct sl_record_file *files;
    struct sl_buf texts;
};
struct sl_archive;
sl_rc sl_account_show(const struct sl_archive *at, const struct sl_account *a,
                      struct sl_shown_account *ret, struct sl_err *err);
void sl_shown_account_clear(struct sl_shown_account *s);

/* A home with its testimony record loaded. The caller clears it, even after a failure. */
struct sl_archive {
    struct sl_vault_open open;
    struct sl_journal *journal;
    struct sl_told_all all;
    struct sl_accounts accounts;
    struct sl_authorities authorities;
    struct sl_kept_roots kept_roots;
    struct sl_dates dates;
};
sl_rc sl_archive_open(struct sl *sl, const struct sl_home_at *at, struct sl_archive *ret,
                      struct sl_err *err);
void sl_archive_clear(struct sl_archive *a);

/* sl_account_fetch() fetches an attachment into `to`, under `name`. SL_E_REFUSED: it is not the
 * file that was submitted. */
struct sl_bundle;
sl_rc sl_account_fetch(struct sl_archive *a, const struct sl_told *file, struct sl_bundle *to,
                       const char *name, struct sl_err *err);
/* sl_account_copy() writes a copy of an attachment without metadata into a folder of `to`. *ret has
 * the copy's name, which is `number` plus an extension. If no such copy can be made, *ret is empty
 * and a warning is given. The original is held in the folder `memory` meanwhile. */
struct sl_copy {
    char name[SL_STORY_NAME];
    uint64_t bytes;
};
struct sl_copy_to {
    struct sl_bundle *bundle;
    const char *folder, *memory;
    unsigned number;
};
sl_rc sl_account_copy(struct sl_archive *a, const struct sl_told *file, const struct sl_copy_to *to,
                      struct sl_copy *ret, struct sl_err *err);
/* Get an attachment's name. Returns false if Safelight would not have generated that name. */
bool sl_account_names(const struct sl_told *file, char ret[SL_STORY_NAME]);

/* Write one TELLING entry in a session of its own (TELL-5). Locker -1 encrypts it to this home's
 * owner. `text` may be empty. */
sl_rc sl_telling_say(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j, int locker,
                     const struct sl_telling_word *words, size_t count, struct sl_view text,
                     struct sl_err *err);
