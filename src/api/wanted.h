/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a restore is to bring: the words of a person as rolls, and as paths in them. wanted.c reads
 * the words; used_in.c leaves of that what a cut names; wanted_settle.c counts it.
 */
#pragma once

#include "api/verbs.h"

struct sl_wanted_path {  /* what is known of one */
    bool file;           /* of `bytes`; else a folder, or nobody knows */
    uint64_t bytes, sum; /* sum: beginning of the hash, where the file may lie in a second offload
                            of its card, too; else 0 */
};
struct sl_wanted_roll {
    size_t roll;           /* its index in the journal */
    bool whole;            /* all of it, and no paths */
    bool named;            /* by a word, not as one of a locker's */
    bool twin;             /* another locker has one of its name: its folder is "camera/A001" */
    uint32_t group;        /* of its paths */
    size_t count;          /* of these; each once, when they are settled */
    size_t only;           /* the row of the path, where that is one */
    uint64_t files, bytes; /* how much that is */
};
struct sl_wanted {
    struct sl_journal *journal;
    struct sl_pager *pager;
    struct sl_roster paths; /* of all rolls: a pattern may fit every frame of a card */
    struct sl_table rolls;  /* sl_wanted_roll: a word may mean every one */
    struct sl_table places; /* until they are settled, by index: where a roll stands there, and 1 */
    bool in_folders;        /* each roll has one, even where there is one roll */
    char coming[400];       /* of a cut: clips whose originals are not there yet; "": none */
    bool proxies; /* the journal has only small copies, under the names of their originals */
};

/* Read the words of the job. *ret is the caller's to clear, after a failure too. SL_E_MISSING: one
 * of them fits nothing, and what is near is named. */
sl_rc sl_wanted_find(struct sl *sl, struct sl_vault_open *o, const struct sl_restore *job,
                     struct sl_wanted *ret, struct sl_err *err);
/* Nothing yet. `pager` outlives it. */
struct sl_wanted sl_wanted_none(struct sl_pager *pager);
void sl_wanted_clear(struct sl_wanted *w);

/* One path more, which is copied, in a roll that may be new. */
sl_rc sl_wanted_add(struct sl_wanted *w, const struct sl_roll *roll, struct sl_view path,
                    const struct sl_wanted_path *is, struct sl_err *err);
/* No more comes: how much is it, and which folder does each roll get? */
sl_rc sl_wanted_settle(struct sl *sl, const struct sl_vault_open *o, struct sl_wanted *w,
                       struct sl_err *err);
/* Number `index` of its rolls, and that roll as the journal has it. */
struct sl_wanted_roll sl_wanted_at(const struct sl_wanted *w, size_t index);
struct sl_roll sl_wanted_roll(const struct sl_wanted *w, size_t index);
sl_rc sl_wanted_sound(const struct sl_wanted *w, struct sl_err *err); /* both their pagers */

struct sl_wanted_one { /* what of a roll is wanted, for the journeys of restore/; it is not moved */
    struct sl_restore_in in; /* `under`: its folder at the destination; NULL: that itself */
    struct sl_roll roll;
    char path[SL_ROSTER_NAME_MAX + 1], under[SL_ALIAS_MAX + 1 + SL_ROLL_NAME_TEXT];
};
sl_rc sl_wanted_one(struct sl *sl, const struct sl_vault_open *o, const struct sl_wanted *w,
                    size_t index, struct sl_wanted_one *ret, struct sl_err *err);

/* Of what is wanted leave only the clips that the texts name. SL_E_MISSING: they name none. */
sl_rc sl_used_in(struct sl *sl, const struct sl_vault_open *o, const struct sl_restore *job,
                 struct sl_wanted *w, struct sl_err *err);
