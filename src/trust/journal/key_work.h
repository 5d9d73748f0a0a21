/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Divides the work of keys into the items that the administrator can accept or reject
 * (ARREST-1). An item is a roll, or the acts of one session. Entries that protect and endanger
 * nobody, such as check-ins, are not acts.
 */
#pragma once

#include <safelight.h>

#include "format/testimony.h"
#include "journal/decisions.h"
#include "journal/roles.h"
#include "journal/succession.h"

struct sl_key_act {
    struct sl_journal_entry entry; /* for a roll, the part that identifies it */
    struct sl_entry_fields fields; /* for a roll, only `hash` */
    enum sl_work_kind kind;
    size_t roll; /* SL_WORK_ROLL: its index; SIZE_MAX if the part identifies no roll */
    /* The rest comes from a testimony entry that this key folder can read. */
    char id[SL_TESTIMONY_ID_TEXT];
    char about[SL_TESTIMONY_ID_TEXT];  /* a review's testimony: its id, or a prefix of that */
    char files_roll[SL_ALIAS_MAX + 1]; /* for an attached file */
    unsigned consent;                  /* what a review allows */
    bool void_review;                  /* a kit wrote it, or a trusted review has replaced it */
};

struct sl_key_work_item {
    const struct sl_key_act *acts, *last; /* the hash of the last act is the item's ID */
    enum sl_work_kind kind;
    int64_t seen_since; /* see roles.h; 0 after a revocation */
    uint32_t citations; /* zero after a revocation */
    unsigned group;     /* the list is sorted by this first */
};

struct sl_key_work {
    struct sl_key_work_item *items;
    struct sl_key_act *acts;
    size_t count, act_count, act_capacity;
};
void sl_key_work_clear(struct sl_key_work *work);

/* The caller of each of these functions clears *ret, even after a failure. */
sl_rc sl_key_work_list_undecided(struct sl_journal *j, struct sl_key_work *ret, struct sl_err *err);
sl_rc sl_key_work_list_rejected(struct sl_journal *j, struct sl_key_work *ret, struct sl_err *err);

struct sl_key_set { /* one member or kit, or some administrators */
    uint8_t at[SL_ADMINS_MAX][SL_SIGN_PUBLIC_BYTES];
    size_t count;
};
bool sl_key_set_contains(const struct sl_key_set *keys, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Lists the trusted work of these keys, with the likeliest to be a thief's first. It requires a
 * thorough load. */
sl_rc sl_key_work_list_trusted(struct sl_journal *j, const struct sl_key_set *keys,
                               struct sl_key_work *ret, struct sl_err *err);

/* Lists the undecided or rejected items that end with these entries, which must be different acts.
 */
sl_rc sl_key_work_list_by_entries(struct sl_journal *j, const struct sl_table *entries,
                                  struct sl_key_work *ret, struct sl_err *err);

/* Returns whether the act is a Yes to work of a former administrator, which may give access. */
bool sl_key_work_accepts_admins_work(const struct sl_journal *j, const struct sl_key_act *act);
/* Appends the item's acts to work->acts, and makes no items. In place of a trusted Yes of that
 * kind, it appends the acts that the Yes covers, so that the same question is asked again. */
sl_rc sl_key_work_add_effective_acts(struct sl_journal *j, const struct sl_key_work_item *item,
                                     struct sl_key_work *work, struct sl_err *err);

/* Returns whether the entry would be an act, or a part of a roll, if its key were in doubt. */
bool sl_key_work_is_act(const struct sl_journal *j, const struct sl_journal_entry *e);

struct sl_flooding_key {
    bool exists;
    bool can_close; /* false if no act of the key was kept, so that no ID names it */
    char id[SL_DECISION_ID_DIGITS + 1]; /* of an act; "" for all unknown keys */
};
/* Looks for a revoked or unknown key that is not closed, and lost sessions to the flood limit. */
sl_rc sl_key_work_find_flooding_key(const struct sl_journal *j, bool with_kits,
                                    struct sl_flooding_key *ret, struct sl_err *err);

/* ---- which work raises a question (key_work_access.c) ---- */

/* Returns whether the act adds or moves a keeper, or adds or revokes a key, to any effect. */
bool sl_key_work_changes_access(const struct sl_journal *j, const struct sl_key_act *act);
/* Returns whether an undecided item is a roll, or has such an act (ASK-1). */
bool sl_key_work_needs_answer(const struct sl_journal *j, const struct sl_key_work_item *item);

struct sl_key_invitation {
    const struct sl_author_body *author; /* NULL: no entry adds the key */
    bool undecided;                      /* the key is unknown until that entry gets a Yes */
    bool has_namesake;                   /* another key, which is not blocked, has its name */
};
/* Also finds an entry that is not trusted, whose name may be a thief's choice. */
struct sl_key_invitation sl_key_work_find_invitation(const struct sl_journal *j,
                                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES]);

/* Returns whether an undecided entry adds a key with this name. */
bool sl_key_work_is_name_unconfirmed(const struct sl_journal *j, const char *name);

/* ---- for key_work.c (key_work_testimony.c) ---- */

/* Fills in the kind and the last members of an act that has a testimony entry. */
sl_rc sl_key_work_read_testimony(struct sl_journal *j, struct sl_key_act *act, struct sl_err *err);
/* Compares untrusted reviews with the trusted ones, to find those that withdraw some consent. */
sl_rc sl_key_work_find_withdrawals(struct sl_journal *j, struct sl_key_work *work,
                                   struct sl_err *err);
