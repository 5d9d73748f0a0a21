/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The selection for a restore: the user's arguments, resolved to rolls and to paths in them.
 * selection.c resolves the arguments, used_in.c reduces the selection to the clips that an
 * edit uses, and selection_totals.c computes its size.
 */
#pragma once

#include "select/restore_setup.h"

struct sl_wanted_path { /* details of one selected path */
    bool file;          /* a file of `bytes` bytes; false: a folder, or unknown */
    uint32_t clip;      /* with --used-in: its clip's index in the report, plus 1 */
    /* sum: prefix of the hash, if the file may also be in a second offload of its card; otherwise
     * 0 */
    uint64_t bytes, sum;
};
struct sl_wanted_roll {
    size_t roll;    /* its index in the journal */
    bool whole;     /* the whole roll is selected, so it has no paths */
    bool named;     /* named by an argument, not just included through its locker */
    bool numbered;  /* named as NAME~N, so it is delivered even if it is misread */
    bool twin;      /* another locker has a roll with this name, so its folder is "camera/A001" */
    uint32_t group; /* group number of its paths */
    size_t count;   /* number of its paths; without duplicates after sl_wanted_settle() */
    size_t only;    /* the row of its path, if there is exactly one */
    uint64_t files, bytes; /* size of the selection */
};
struct sl_wanted {
    struct sl_journal *journal;
    struct sl_pager *pager;
    /* for all rolls; paged, because a pattern may match every frame of a card */
    struct sl_roster paths;
    struct sl_table rolls; /* of sl_wanted_roll; paged, because an argument may match every roll */
    /* by journal index: the roll's position in `rolls`, plus 1; valid until sl_wanted_settle() */
    struct sl_table places;
    bool in_folders; /* each roll gets its own folder, even if there is only one */
    bool proxies;    /* the journal has its proxy rolls under the names of their originals */
    struct sl_roster proxy_rolls;             /* see sl_proxies_merge() */
    const struct sl_restore_renames *renames; /* borrowed; or NULL */
};

/* Resolve the job's arguments. The caller clears *ret, even after a failure. SL_E_MISSING: an
 * argument matches nothing, and the message suggests similar names. */
sl_rc sl_wanted_find(struct sl *sl, struct sl_vault_open *o, const struct sl_restore *job,
                     struct sl_wanted *ret, struct sl_err *err);
/* Return an empty selection. `pager` must outlive it. */
struct sl_wanted sl_wanted_none(struct sl_pager *pager);
void sl_wanted_clear(struct sl_wanted *w);

/* Add a copy of `path` to the selection, and add its roll if that is new. */
sl_rc sl_wanted_add(struct sl_wanted *w, const struct sl_roll *roll, struct sl_view path,
                    const struct sl_wanted_path *is, struct sl_err *err);
/* Add a whole roll to the selection. */
sl_rc sl_wanted_add_roll(struct sl_wanted *w, const struct sl_roll *roll, struct sl_err *err);
/* Removes each misread roll whose files are also selected from its good roll, and sets `withheld`
 * in the others, unless they are `numbered` (selection_misread.c). */
sl_rc sl_wanted_drop_misread(struct sl *sl, const struct sl_vault_open *o, bool for_cut,
                             struct sl_wanted *w, struct sl_err *err);
/* Finish the selection: compute its size, and choose each roll's folder. */
sl_rc sl_wanted_settle(struct sl *sl, const struct sl_vault_open *o, struct sl_wanted *w,
                       struct sl_err *err);
/* Return the selection's roll number `index`, as its selection record or as the journal has it. */
struct sl_wanted_roll sl_wanted_at(const struct sl_wanted *w, size_t index);
struct sl_roll sl_wanted_roll(const struct sl_wanted *w, size_t index);
/* checks its pager and the journal's for errors */
sl_rc sl_wanted_sound(const struct sl_wanted *w, struct sl_err *err);

struct sl_wanted_one { /* the selected part of one roll, as input for restore/; must not be moved */
    /* `under`: its folder inside the destination; NULL: the destination itself */
    struct sl_restore_in in;
    struct sl_roll roll;
    char path[SL_ROSTER_NAME_MAX + 1], under[SL_ALIAS_MAX + 3 + SL_ROLL_NAME_TEXT];
};
sl_rc sl_wanted_one(struct sl *sl, const struct sl_vault_open *o, const struct sl_wanted *w,
                    size_t index, struct sl_wanted_one *ret, struct sl_err *err);
