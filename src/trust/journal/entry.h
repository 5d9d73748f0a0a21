/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An entry of a loaded journal: its kind, the keepers that hold it, and its content. Nearly all
 * entries are parts, verdicts, or the start or end of a session. Their content may be spilled to a
 * temporary file in the home, so reading it can fail with SL_E_SYSTEM, which is never blamed on a
 * keeper. Only the few control entries (about people, keys and keepers) are always in memory.
 */
#pragma once

#include <safelight.h>

#include "format/part.h"
#include "format/setup.h"
#include "format/stored_entry.h"

struct sl_journal;

struct sl_cache_position { /* position of a row in this home's journal cache (cache.h) */
    uint32_t file;         /* cache file number + 1; 0: the entry was read from a keeper */
    uint32_t chunk, offset;
};

struct sl_cache_range { /* a byte range in a chunk of a cache file */
    uint32_t chunk, offset, bytes;
};

struct sl_entry_fields { /* content of entries other than parts */
    uint8_t hash[SL_SHA256_BYTES];
    uint8_t previous[SL_SHA256_BYTES];
    struct sl_cache_position cache_position;
    /* for a request or answer: the request's hash; for a text or its signature: the text's hash */
    uint8_t subject_hash[SL_SHA256_BYTES];
    /* for a grant: the grantee's signing key; a revocation: the revoked key; a key announcement:
     * the declared key; an encrypted locker key: its point C */
    uint8_t subject_key[SL_SIGN_PUBLIC_BYTES];
    struct sl_id locker; /* GRANT, REQUEST, LOCKER, LOCKER_NAME: the locker's id */
    uint32_t row;        /* LOCKER_NAME: its row in the journal's later_lockers.parsed */
    uint32_t epoch;      /* for a key announcement: epoch of the trustee's quorum */
    uint8_t trustee;     /* for a key announcement or a text's signature: the trustee's number */
    /* DECISION: enum sl_decision, on the entry `subject_hash` by the key `subject_key` */
    uint8_t decision;
    uint8_t next_set, closing_stage; /* NEXT_SET: as in format/next_set.h */
    /* TEXT: it is a signers file (VOICE.txt), readable with the journal key */
    bool is_signers_file;
    bool is_statement; /* TESTIMONY: it has a key of its own (TELL-3) */
    struct {           /* the author, copied from the session */
        uint8_t key[SL_SIGN_PUBLIC_BYTES];
        const char *alias;
        enum sl_role role;
        bool revoked;
    } author;
};

struct sl_part_body { /* fields of a part that need the locker's key; zero without it */
    struct sl_id roll;

    uint8_t previous_part[SL_SHA256_BYTES]; /* hash of the previous part's entry */
    uint64_t number, files, bytes;
    bool last;
    char roll_name[SL_ALIAS_MAX + 1];
};

struct sl_part_fields {
    uint8_t hash[SL_SHA256_BYTES];
    uint8_t previous[SL_SHA256_BYTES];
    struct sl_cache_position cache_position;
    struct sl_cache_range cached_body;  /* its encrypted body in the same file; 0 bytes: none */
    uint8_t body_hash[SL_SHA256_BYTES]; /* from its signed record */
    uint64_t first_pack;
    /* range in the journal's table of references to earlier parts */
    size_t first_earlier, earlier_count;
    struct sl_part_body body;
};

/* Like the public enum sl_entry_trust, but zero is not "trusted": a row that could not be read
 * back from its table is all zeros. */
enum sl_trust {
    SL_TRUST_UNKNOWN, /* not evaluated yet, or lost */
    SL_TRUST_YES,
    SL_TRUST_UNKNOWN_AUTHOR,
    SL_TRUST_REVOKED,
    SL_TRUST_NOT_ALLOWED,
    SL_TRUST_CONVICTED,
    SL_TRUST_MALFORMED,
    SL_TRUST_UNKNOWN_KIND, /* or a known kind in a later version */
};

/* What became of an entry that is untrusted only because its key is revoked or unknown. */
enum sl_decision_outcome {
    SL_NOTHING_TO_DECIDE, /* the entry is trusted, or untrusted for another reason */
    SL_UNDECIDED,
    SL_ACCEPTED, /* only for SL_ENTRY_TESTIMONY: a Yes makes any other kind trusted */
    SL_REJECTED, /* also if it was cancelled, or if its key could never write this kind */
};

struct sl_journal_entry {
    uint64_t number;
    int64_t claimed_time;
    /* NULL unless the entry belongs to a `struct sl_journal_entries` */
    const struct sl_entry_fields *fields;
    uint64_t row_offset : 46, row_bytes : 16; /* location of the entry's content */
    uint64_t newer : 1;  /* malformed only because it has a later version (newer_entries.h) */
    uint64_t stray : 1;  /* a trusted part after a gap that is not in its roll's chain */
    uint32_t index;      /* index of this entry */
    uint32_t pack_count; /* for a part */
    uint32_t session;    /* index of the session */
    uint32_t kind;
    uint32_t held_by;     /* bit i: keeper i holds this entry (listed or decrypted) */
    uint32_t altered_by;  /* bit i: keeper i holds wrong bytes under this name */
    uint32_t behind;      /* bit i: not yet copied to keeper i, which is not a fault */
    int16_t locker;       /* PART, REQUEST, GRANT: index of the locker; -1: unknown */
    uint8_t trust;        /* enum sl_trust */
    uint8_t decision : 2; /* enum sl_decision_outcome */
    bool has_body : 1;
    bool malformed : 1; /* its author wrote invalid content; it has no effect */
    bool is_setup : 1;  /* the hash of its journal body is the production id */
    bool unread : 1;    /* known only by its name: see load_control.c */
    bool readable : 1;  /* a part whose body this home decrypted */
};

/* Reads the content of an SL_ENTRY_PART entry. */
sl_rc sl_journal_part_fields(const struct sl_journal *j, const struct sl_journal_entry *e,
                             struct sl_part_fields *ret, struct sl_err *err);
/* Reads the hash of an entry of any kind. */
sl_rc sl_journal_entry_hash(const struct sl_journal *j, const struct sl_journal_entry *e,
                            uint8_t ret[SL_SHA256_BYTES], struct sl_err *err);

/* ---- control entries (control_entries.c) ---- */

/* Kinds whose number grows with every card, day or testimony. Entries of all other known kinds are
 * in the journal's `control`. */
#define SL_KINDS_MANY                                                                              \
    (SL_KIND(OPENED) | SL_KIND(CLOSED) | SL_KIND(PART) | SL_KIND(VERDICT) | SL_KIND(CHECKPOINT) |  \
     SL_KIND(CHECK_IN) | SL_KIND(TESTIMONY) | SL_KIND(TIMESTAMP) | SL_KIND(QUALIFICATION) |        \
     SL_KIND(BUNDLE) | SL_KIND(MISREAD))

/* Entries that were read, trusted or not, held in memory with their fields. */
struct sl_journal_entries {
    struct sl_journal_entry *at;
    struct sl_entry_fields *fields;
    size_t count;
};
/* Loads the entries of these kinds, in journal order. The caller clears *ret, even after a
 * failure. */
sl_rc sl_journal_entries_load(const struct sl_journal *j, sl_kind_set kinds,
                              struct sl_journal_entries *ret, struct sl_err *err);
void sl_journal_entries_clear(struct sl_journal_entries *list);
/* Returns whether `e` has a smaller hash than `best`, or `best` is NULL. Both must belong to a
 * `struct sl_journal_entries`. Use it to choose among equal entries: their order in the journal is
 * the order of reading, which a writer controls. */
bool sl_entry_has_lower_hash(const struct sl_journal_entry *e, const struct sl_journal_entry *best);
