/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declarations shared inside the testimony module. The text of a testimony is held in buffers that
 * are wiped, and never in a file.
 */
#pragma once

#include <safelight.h>

#include "base/own.h"
#include "crypto/derive.h"
#include "crypto/wiped_buffer.h"
#include "format/review.h"
#include "journal/decisions.h"
#include "production/production.h"
#include "testimony/timestamps.h"
#include "text/age_scan.h"

#define SL_ID_DIGITS_MIN        6u   /* minimum digits of an id that select a testimony */
#define SL_ATTACHMENT_NAME_TEXT 24u  /* "123.jpeg" with NUL */
#define SL_ATTACHMENTS_MAX      256u /* maximum attachments of one testimony */

/* ---- A draft: a testimony that is being prepared ---- */

struct sl_testimony_attachment {
    char name[SL_ATTACHMENT_NAME_TEXT];            /* its number and extension */
    char stored_name[SL_ATTACHMENT_NAME_TEXT + 4]; /* the same, plus ".age" if it is encrypted */
    char path[SL_PATH_MAX + 1];
    bool is_temporary; /* a temporary file, deleted with the draft */
    /* encrypted to the testimony's reader, who need not have access to the locker */
    bool encrypted;
    uint64_t bytes;
    uint8_t sha256[SL_SHA256_BYTES];
};
enum sl_testimony_audience { SL_AUDIENCE_LOCKER, SL_AUDIENCE_PERSON, SL_AUDIENCE_TRUSTEES };
struct sl_testimony_draft {
    struct sl *sl;
    const struct sl_vault *vault; /* borrowed */
    /* index in `vault`, or -1 until it is chosen; for a testimony addressed to others, where its
     * files are stored */
    int locker;
    enum sl_testimony_audience audience;
    struct sl_age_recipient recipient; /* for SL_AUDIENCE_PERSON */
    char id[SL_TESTIMONY_HEX_TEXT];    /* random */
    char about[SL_TESTIMONY_HEX_TEXT];
    struct sl_buf text; /* as it will be submitted */
    struct sl_testimony_attachment *files;
    size_t file_count, file_capacity;
    const char *ram_dir;     /* RAM-only folder for temporary files, or NULL */
    bool from_terminal;      /* standard input is a terminal */
    struct sl_age_scan mail; /* the age files of a message; this testimony is the first */
    /* an existing folder, used as the nominal source of the roll of attachments */
    const char *source_dir;
};
sl_rc sl_testimony_draft_new(struct sl *sl, const struct sl_vault *v, int locker, const char *about,
                             const char *ram_dir, struct sl_testimony_draft *ret,
                             struct sl_err *err);
void sl_testimony_draft_clear(struct sl_testimony_draft *draft);

/* Add a text or any other file to the testimony. "-" is standard input. */
sl_rc sl_testimony_draft_add_input(struct sl_testimony_draft *draft, const char *path,
                                   struct sl_err *err);
/* Append text from memory. If it does not fit or is not text, it becomes an attachment. `name`
 * identifies it in messages. */
sl_rc sl_testimony_draft_add_text(struct sl_testimony_draft *draft, struct sl_view text,
                                  const char *name, struct sl_err *err);
/* Create an attachment in the RAM-only folder. The caller writes to *fd and closes it. */
sl_rc sl_testimony_new_ram_attachment(struct sl_testimony_draft *draft, const char *file_name,
                                      int *fd, struct sl_err *err);

/* Read an attachment to get its length and hash. */
sl_rc sl_testimony_hash_attachment(struct sl_testimony_draft *draft,
                                   struct sl_testimony_attachment *file, struct sl_err *err);

/* Whether the input is encrypted testimony from tell.html, either as an age file or as armored text
 * in a message. */
sl_rc sl_testimony_is_encrypted_file(struct sl *sl, const char *path, bool *ret,
                                     struct sl_err *err);
/* Decrypt such input into the testimony, whose locker becomes the one that decrypted it.
 * SL_E_REFUSED: no locker that is unlocked in this home can decrypt it. */
sl_rc sl_testimony_decrypt_file_into_draft(struct sl_testimony_draft *draft, const char *path,
                                           struct sl_err *err);
/* The same for file number `index` (from 0) of a message. */
sl_rc sl_testimony_decrypt_found_file(struct sl_testimony_draft *draft,
                                      const struct sl_age_scan *mail, size_t index,
                                      struct sl_err *err);
/* Warns if the input is or has an archive or a document, in which a testimony would stay unread. */
void sl_testimony_warn_of_container(struct sl *sl, const char *name, struct sl_view input);

/* Encrypt each attachment to one recipient, so that nobody on this machine can read the copies in
 * the key folder. */
sl_rc sl_testimony_encrypt_attachments(struct sl_testimony_draft *draft,
                                       const struct sl_age_recipient *recipient,
                                       struct sl_err *err);

/* Submit the testimony: first the text, then the attachments. The journal may be NULL. After a
 * failure, *ret describes the steps that succeeded. */
sl_rc sl_testimony_draft_submit(struct sl_testimony_draft *draft, struct sl_production *prod,
                                struct sl_journal *j, struct sl_testimony_added *ret,
                                struct sl_err *err);

/* ---- Reading testimonies ---- */

/* A decrypted testimony entry: a submitted text, an attachment's description, or a review. */
struct sl_testimony_entry {
    const struct sl_journal_entry *entry;
    int locker;
    /* it belongs to a statement, whose "locker" is a key that the trustees unlock */
    bool has_own_key;
    bool key_in_doubt; /* its author's key is blocked or unconfirmed (ASK-5) */
    struct sl_buf body;
    struct sl_testimony content;
    struct sl_view id, about, kind; /* values of its header fields */
    /* Unlike the id, the fingerprint cannot be copied to another text (TELL-10). */
    char fingerprint[SL_TESTIMONY_HEX_TEXT];
};
/* Returns whether a text or a file is trusted, or has the administrator's Yes (ARREST-2). */
bool sl_testimony_entry_is_trusted(const struct sl_testimony_entry *item);
/* Returns whether it is rejected or invalid, so that no consent can confirm it. */
bool sl_testimony_entry_is_blocked(const struct sl_testimony_entry *item);
const char *sl_testimony_entry_author(const struct sl_testimony_entry *item);
struct sl_testimony_entries {
    struct sl_journal_entries journal_entries; /* the journal entries of all testimonies */
    struct sl_testimony_entry *at;
    size_t count, capacity;
    /* unreadable entries by people who may review: one could be a withdrawal */
    uint64_t unreadable;
    uint64_t unreadable_undecided; /* the same, by revoked and unknown keys */
    uint64_t locked_count;         /* number of entries encrypted to others, which `locked` lists */
    const struct sl_journal_entry **locked;
    size_t locked_capacity;
};
/* Read all testimony entries. The caller clears *ret, even after a failure. */
sl_rc sl_testimony_entries_read(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                struct sl_testimony_entries *ret, struct sl_err *err);
void sl_testimony_entries_clear(struct sl_testimony_entries *all);

/* What a trusted reviewer must ask the witness again (ASK-5). Consent is in bits such as
 * SL_CONSENT_COURT. */
struct sl_testimony_doubt {
    const struct sl_testimony_entry *review;     /* one of the doubtful reviews, or NULL */
    unsigned lost;                               /* consent that is recorded, but not in force */
    unsigned withdrawn;                          /* recorded consent that untrusted reviews deny */
    const struct sl_testimony_entry *withdrawal; /* one of these reviews */
    const struct sl_testimony_entry *file;       /* the last file, if it is unconfirmed; or NULL */
};

/* struct sl_testimony_item is one testimony with its attachments and the result of its current
 * reviews. */
struct sl_testimony_item {
    const struct sl_testimony_entry *submission;
    const struct sl_testimony_entry *review; /* the one that is shown, even if doubtful; or NULL */
    const struct sl_testimony_entry *consent_review; /* the one that may be exported, or NULL */
    /* another testimony of the same account that adds to it and has no trusted review; or NULL */
    const struct sl_testimony_item *unreviewed_addition;
    const struct sl_testimony_entry *files[SL_ATTACHMENTS_MAX];
    size_t file_count;
    bool shares_id;            /* any other testimony has its id */
    bool duplicate_id;         /* a trusted one has it, and the reviews do not say which is meant */
    unsigned consent;          /* bits such as SL_CONSENT_COURT: what its author has allowed */
    unsigned recorded_consent; /* the same, if no key were in doubt */
    struct sl_testimony_doubt doubt;
    size_t review_count; /* number of current reviews */
    bool withdrawn;      /* a current review is a withdrawal */
};
/* The testimonies (entries with the field "what=told"), oldest first. */
struct sl_testimony_list {
    struct sl_testimony_item *at;
    size_t count;
};
/* Group the entries into testimonies. The caller clears *ret, even after a failure. */
sl_rc sl_testimony_list_from_entries(const struct sl_testimony_entries *entries,
                                     struct sl_testimony_list *ret, struct sl_err *err);
void sl_testimony_list_clear(struct sl_testimony_list *list);
/* Find a testimony by a prefix of its id, optionally followed by "~" and a prefix of its
 * fingerprint. Untrusted testimonies count only if no trusted one matches. If several match, they
 * are listed. SL_E_MISSING: none matches. SL_E_USAGE: several match. Defined in find_by_id.c. */
sl_rc sl_testimony_find_unique(struct sl *sl, const struct sl_testimony_list *list,
                               const char *name, const struct sl_testimony_item **ret,
                               struct sl_err *err);
/* The same, if only the id matters: *count testimonies have it, and *ret is one of them. */
sl_rc sl_testimony_find_by_id(struct sl *sl, const struct sl_testimony_list *list, const char *name,
                              const struct sl_testimony_item **ret, size_t *count,
                              struct sl_err *err);
/* Return the id digits of such a name. SL_E_USAGE: the name is invalid. */
sl_rc sl_testimony_parse_id_prefix(const char *name, struct sl_view *ret, struct sl_err *err);
/* Returns SL_E_USAGE. */
sl_rc sl_testimony_fail_ambiguous_id(const char *name, size_t count, struct sl_err *err);
/* Get number `nth` (from 0) of the complete rolls with the name that an attachment's entry gives.
 * Returns false if there is none. */
bool sl_testimony_find_attachment_roll(const struct sl_journal *j,
                                       const struct sl_testimony_entry *file, size_t nth,
                                       struct sl_roll *ret);

/* A testimony in the form of safelight.h, with its own NUL-terminated copies of the strings. */
struct sl_testimony_view {
    struct sl_testimony_line line;
    struct sl_attachment *files;
    struct sl_buf strings;
};
struct sl_testimony_record;
sl_rc sl_testimony_convert_to_api_struct(const struct sl_testimony_record *record,
                                         const struct sl_testimony_item *testimony,
                                         struct sl_testimony_view *ret, struct sl_err *err);
void sl_testimony_view_clear(struct sl_testimony_view *view);

/* A home with its testimony record loaded. The caller clears it, even after a failure. */
struct sl_testimony_record {
    struct sl_production prod;
    struct sl_journal *journal;
    struct sl_testimony_entries entries;
    struct sl_testimony_list testimonies;
    struct sl_timestamps_authorities authorities;
    struct sl_timestamp_roots saved_roots;
    struct sl_timestamps timestamps;
};
sl_rc sl_testimony_record_load(struct sl *sl, const struct sl_key_location *at,
                               struct sl_testimony_record *ret, struct sl_err *err);
void sl_testimony_record_clear(struct sl_testimony_record *record);

/* sl_testimony_fetch_attachment() fetches an attachment into `output`, under `name`. SL_E_REFUSED:
 * it is not the file that was submitted. */
struct sl_export_output;
sl_rc sl_testimony_fetch_attachment(struct sl_testimony_record *record,
                                    const struct sl_testimony_entry *file,
                                    struct sl_export_output *output, const char *name,
                                    struct sl_err *err);
/* Fails if this machine cannot make copies without metadata. */
sl_rc sl_testimony_check_can_scrub(struct sl *sl, struct sl_err *err);
/* sl_testimony_export_scrubbed_attachment() writes a copy of an attachment without metadata into a
 * folder of `output`. *ret has the copy's name, which is `number` plus an extension. If no such
 * copy can be made, *ret is empty and a warning is given. The original is held in `ram_dir`
 * meanwhile. */
struct sl_testimony_scrubbed_file {
    char name[SL_ATTACHMENT_NAME_TEXT];
    uint64_t bytes;
};
struct sl_testimony_scrub_args {
    struct sl_export_output *output;
    const char *folder, *ram_dir;
    unsigned number;
};
sl_rc sl_testimony_export_scrubbed_attachment(struct sl_testimony_record *record,
                                              const struct sl_testimony_entry *file,
                                              const struct sl_testimony_scrub_args *args,
                                              struct sl_testimony_scrubbed_file *ret,
                                              struct sl_err *err);
/* Get an attachment's name. Returns false if Safelight would not have generated that name. */
bool sl_testimony_attachment_name(const struct sl_testimony_entry *file,
                                  char ret[SL_ATTACHMENT_NAME_TEXT]);

/* Write one testimony entry in a session of its own (TELL-5). Locker -1 encrypts it to this key
 * folder's owner. `text` may be empty. */
sl_rc sl_testimony_submit_entry(struct sl *sl, struct sl_production *prod,
                                const struct sl_journal *j, int locker,
                                const struct sl_testimony_field *fields, size_t count,
                                struct sl_view text, struct sl_err *err);
/* The same without a text or a journal, for a recipient that need not be in the vault. */
sl_rc sl_testimony_submit_fields(struct sl *sl, struct sl_production *prod,
                                 const struct sl_age_recipient *recipient,
                                 const struct sl_testimony_field *fields, size_t count,
                                 struct sl_err *err);
