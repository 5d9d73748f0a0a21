/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the files of this room hand to each other. What was told stands in rooms that are wiped, and
 * never in a file.
 */
#pragma once

#include <safelight/record.h>

#include "base/own.h"
#include "crypto/derive.h"
#include "desk/vault.h"
#include "format/telling.h"
#include "record/dates.h"

#define SL_ID_DIGITS_LEAST 6u   /* by which a text is named */
#define SL_STORY_NAME      24u  /* "123.jpeg" with NUL */
#define SL_STORY_FILES     256u /* of one text */

/* ---- bytes that are wiped ---- */

/* Room for `bytes`, whole at once: growing would leave copies behind. SL_E_SYSTEM: no memory. */
sl_rc sl_wiped_new(size_t bytes, struct sl_buf *ret, struct sl_err *err);
void sl_wiped_clear(struct sl_buf *b);
#define SL_AUTO_WIPED __attribute__((cleanup(sl_wiped_clear))) struct sl_buf

/* The locker of that name; NULL: the only one, or the one that most have for this. */
sl_rc sl_record_locker(const struct sl_vault *v, const char *name, int *ret, struct sl_err *err);

/* ---- a text that is about to be told ---- */

struct sl_story_file {
    char name[SL_STORY_NAME];       /* its number, and what kind it is */
    char stored[SL_STORY_NAME + 4]; /* the same; of a sealed one with ".age" */
    char path[SL_PATH_MAX + 1];
    bool ours;   /* made here, in memory: removed with the story */
    bool sealed; /* for who opens the text, who need not read the locker */
    uint64_t bytes;
    uint8_t sha256[SL_SHA256_BYTES];
};
enum sl_story_for { SL_STORY_LOCKER, SL_STORY_PERSON, SL_STORY_TRUSTEES };
struct sl_story {
    struct sl *sl;
    const struct sl_vault *vault; /* borrowed */
    int locker;                   /* of the vault; of a text for others, where its files lie */
    enum sl_story_for whom;
    struct sl_age_recipient to; /* of a person */
    char id[SL_RECORD_ID_TEXT]; /* drawn */
    char about[SL_RECORD_ID_TEXT];
    struct sl_buf text; /* as it will be told */
    struct sl_story_file *files;
    size_t count, room;
    const char *memory; /* the folder for what is ours, or NULL */
    bool typed;         /* standard input is a terminal */
    struct sl_buf mail; /* what its letters stood in, where more of them follow there */
    const char *root;   /* a folder that is there: what a roll of single files is said to be of */
};
sl_rc sl_story_new(struct sl *sl, const struct sl_vault *v, int locker, const char *about,
                   const char *memory, struct sl_story *ret, struct sl_err *err);
void sl_story_clear(struct sl_story *s);

/* One thing more that belongs to it: a text, or any file. "-" is standard input. */
sl_rc sl_story_take(struct sl_story *s, const char *path, struct sl_err *err);
/* A text from memory, behind what is there. What has no room, or is none, becomes a file. `name`
 * says what it was, for messages. */
sl_rc sl_story_text(struct sl_story *s, struct sl_view text, const char *name, struct sl_err *err);
/* A file that is written here, in memory: the caller writes to *fd and closes it. */
sl_rc sl_story_make(struct sl_story *s, const char *ending, int *fd, struct sl_err *err);

/* Read that file for its length and hash. */
sl_rc sl_story_hash(struct sl_story *s, struct sl_story_file *f, struct sl_err *err);

/* Whether a file came sealed, as the page makes it: as a file, or as letters in a text. */
bool sl_story_is_sealed(struct sl *sl, const char *path);
bool sl_story_is_letter(struct sl_view text);
/* Take it into the story, whose locker is the one that opened it from now on. SL_E_REFUSED: no
 * locker that is open here does. */
sl_rc sl_story_sealed(struct sl_story *s, const char *path, struct sl_err *err);
sl_rc sl_story_letter(struct sl_story *s, struct sl_view text, struct sl_err *err);
/* The same of number `index` (from 0) in the `mail` of another story. SL_E_MISSING: no so many. */
sl_rc sl_story_letter_at(struct sl_story *s, struct sl_view mail, size_t index, struct sl_err *err);

/* Seal each file to one recipient: what lies in the home from then on nobody here can read. */
sl_rc sl_story_seal(struct sl_story *s, const struct sl_age_recipient *to, struct sl_err *err);

/* Tell it: text first, then files. `j` may be NULL. *ret is filled as far as it went. */
sl_rc sl_story_tell(struct sl_story *s, struct sl_vault_open *o, struct sl_journal *j,
                    struct sl_record_added *ret, struct sl_err *err);

/* ---- what was told, read ---- */

struct sl_told { /* one TELLING entry that this home opens */
    const struct sl_journal_entry *entry;
    int locker;
    bool own_key; /* it is of a statement: its "locker" is a key that the trustees open */
    struct sl_buf body;
    struct sl_telling says;
    struct sl_view id, about, what;      /* of its words */
    char fingerprint[SL_RECORD_ID_TEXT]; /* unlike its id, nobody can copy it: TELL-10 */
};
/* Whether `t` is trusted, and refers to the id of `text` from the same locker. */
bool sl_told_is_about(const struct sl_told *t, const struct sl_told *text);
struct sl_told_all {
    struct sl_words entries; /* of all texts */
    struct sl_told *at;
    size_t count, room;
    uint64_t unreadable; /* entries by people who may sort: one could be a withdrawal */
    uint64_t shut;       /* sealed to others: */
    const struct sl_journal_entry **shut_at;
    size_t shut_room;
};
/* The caller clears *ret, after a failure too. */
sl_rc sl_told_read(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                   struct sl_told_all *ret, struct sl_err *err);
void sl_told_all_clear(struct sl_told_all *a);

/* What is known of one text: its files, and what its current sortings say. */
enum { SL_MAY_COURT = 1, SL_MAY_FUND = 2, SL_MAY_FILES = 4, SL_MAY_ALL = 7 };
struct sl_account {
    const struct sl_told *told, *sorted; /* sorted: NULL where nobody did */
    const struct sl_told *files[SL_STORY_FILES];
    size_t file_count;
    bool twice;
    unsigned may;    /* SL_MAY_: what its author has allowed */
    bool parted;     /* two have sorted it at once, and `may` is less than `sorted` says */
    size_t sortings; /* that are current */
    bool withdrawn;  /* a current sorting is a withdrawal */
};
/* Those of kind `told`, oldest first. */
struct sl_accounts {
    struct sl_account *at;
    size_t count;
};
/* The caller clears *ret, after a failure too. */
sl_rc sl_accounts_of(const struct sl_told_all *all, struct sl_accounts *ret, struct sl_err *err);
void sl_accounts_clear(struct sl_accounts *a);
/* The one that is called so: the beginning of its id, perhaps with "~" and the beginning of its
 * fingerprint. Untrusted texts count only if no trusted one fits. If several fit, they are listed.
 * SL_E_MISSING, SL_E_USAGE: none, or several. In named.c. */
sl_rc sl_accounts_find(struct sl *sl, const struct sl_accounts *all, const char *name,
                       const struct sl_account **ret, struct sl_err *err);
/* The same where only the id matters: *count texts have it, and *ret is one of them. */
sl_rc sl_accounts_find_id(struct sl *sl, const struct sl_accounts *all, const char *name,
                          const struct sl_account **ret, size_t *count, struct sl_err *err);
/* The digits of an id in such a name. SL_E_USAGE: it is no name. */
sl_rc sl_accounts_prefix(const char *name, struct sl_view *ret, struct sl_err *err);
sl_rc sl_accounts_ambiguous(const char *name, size_t count, struct sl_err *err); /* SL_E_USAGE */
/* Number `nth` (from 0) of the whole rolls with the name that a file gives; false: none. */
bool sl_account_roll(const struct sl_journal *j, const struct sl_told *file, size_t nth,
                     struct sl_roll *ret);

/* An account as the public face shows it: texts of its own, each ended by NUL. */
struct sl_shown_account {
    struct sl_record_line line;
    struct sl_record_file *files;
    struct sl_buf texts;
};
struct sl_archive;
sl_rc sl_account_show(const struct sl_archive *at, const struct sl_account *a,
                      struct sl_shown_account *ret, struct sl_err *err);
void sl_shown_account_clear(struct sl_shown_account *s);

/* A home at work on the record. The caller clears it, after a failure too. */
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

/* Fetch a file of a text, which gets that name there. SL_E_REFUSED: it is another than was told. */
struct sl_bundle;
sl_rc sl_account_fetch(struct sl_archive *a, const struct sl_told *file, struct sl_bundle *to,
                       const char *name, struct sl_err *err);
/* The same as a copy without metadata, in a folder of `to`. *ret has its name there, `number` and
 * an ending, and is empty where no such copy can be made, which is said. The original lies in
 * `memory` meanwhile. */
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
/* Its name; false: it has one that is no name of ours. */
bool sl_account_names(const struct sl_told *file, char ret[SL_STORY_NAME]);

/* Write one TELLING alone in its session (TELL-5); locker -1: to this home's person. `text` may be
 * empty. */
sl_rc sl_telling_say(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j, int locker,
                     const struct sl_telling_word *words, size_t count, struct sl_view text,
                     struct sl_err *err);
