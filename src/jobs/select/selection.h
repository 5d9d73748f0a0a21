/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The selection for a restore: the user's arguments, resolved to rolls and to paths in them.
 * selection.c resolves the arguments, cut_match/used_in.c reduces the selection to the clips that
 * an edit uses, and selection_totals.c computes its size.
 */
#pragma once

#include "select/restore_setup.h"

#define SL_SELECTION_FOLDER_TEXT (SL_ALIAS_MAX + 3 + SL_ROLL_NAME_TEXT)

struct sl_selection_path { /* details of one selected path */
    bool is_file;          /* a file of `bytes` bytes; false: a folder, or unknown */
    uint32_t clip;         /* with --used-in: its clip's index in the report, plus 1 */
    /* `hash_prefix` is set only if the file may also be in a second offload of its card; otherwise
     * it is 0. */
    uint64_t bytes, hash_prefix;
};
struct sl_selection_roll {
    size_t roll;    /* its index in the journal */
    bool all_files; /* the whole roll is selected, so it has no paths */
    bool named;     /* named by an argument, not just included through its locker */
    bool numbered;  /* named as NAME~N, so it is delivered even if it is misread */
    /* another locker has a roll with this name, so its folder is "camera/A001" */
    bool name_is_shared;
    bool
        is_left_behind; /* its card has proxy clips in another card's folder, and none in its own */
    uint32_t folder;    /* its row in `folders`, plus 1; 0: the folder has the roll's name */
    uint32_t group;     /* group number of its paths */
    /* number of its paths; without duplicates after sl_selection_finish() */
    size_t count;
    size_t single_row;     /* the row of its path, if there is exactly one */
    uint64_t files, bytes; /* size of the selection */
};
struct sl_selection {
    struct sl_journal *journal;
    struct sl_pager *pager;
    /* for all rolls; paged, because a pattern may match every frame of a card */
    struct sl_name_index paths;
    /* of struct sl_selection_roll; paged, because an argument may match every roll */
    struct sl_table rolls;
    /* by journal index: the roll's position in `rolls`, plus 1; valid until
     * sl_selection_finish() */
    struct sl_table positions;
    struct sl_table folders; /* of SL_SELECTION_FOLDER_TEXT bytes; see saved_folders.h */
    size_t unconfirmed;      /* matching rolls that are left out; set by sl_selection_resolve() */
    /* a roll whose missing part may list more of what the arguments mean; or its name is "" */
    struct sl_roll lacking_roll;
    bool has_bare_name; /* an argument names a roll without a suffix or number */
    bool has_versions;  /* a bare name means several rolls */
    bool in_folders;    /* each roll gets its own folder, even if there is only one */
    bool proxies;       /* the journal has its proxy rolls under the names of their originals */
    struct sl_name_index proxy_rolls;         /* see sl_proxies_rename_rolls_as_originals() */
    struct sl_name_index proxy_versions;      /* see proxy_versions.h */
    const struct sl_restore_renames *renames; /* borrowed; or NULL */
};

/* Resolve the job's arguments. The caller clears *ret, even after a failure. SL_E_MISSING: an
 * argument matches nothing, and the message suggests similar names. The selection is empty if only
 * unconfirmed rolls match. */
sl_rc sl_selection_resolve(struct sl *sl, struct sl_production *prod, const struct sl_restore *job,
                           struct sl_selection *ret, struct sl_err *err);
/* Does the same, without `proxies`, in the journal that the caller has put into *selection. */
sl_rc sl_selection_resolve_in_journal(struct sl *sl, struct sl_production *prod,
                                      const struct sl_restore *job, struct sl_selection *selection,
                                      struct sl_err *err);
/* Return an empty selection. `pager` must outlive it. */
struct sl_selection sl_selection_empty(struct sl_pager *pager);
void sl_selection_clear(struct sl_selection *selection);
/* Empties the selection, but keeps its journal. */
void sl_selection_clear_contents(struct sl_selection *selection);

/* Add a copy of `path` to the selection, and add its roll if that is new. */
sl_rc sl_selection_add_path(struct sl_selection *selection, const struct sl_roll *roll,
                            struct sl_view path, const struct sl_selection_path *info,
                            struct sl_err *err);
/* Add a whole roll to the selection. */
sl_rc sl_selection_add_roll(struct sl_selection *selection, const struct sl_roll *roll,
                            struct sl_err *err);
/* Sets `named` of this roll, and adds it without any files if it is new. */
sl_rc sl_selection_mark_named(struct sl_selection *selection, const struct sl_roll *roll,
                              bool is_numbered, struct sl_err *err);
/* Removes each misread roll whose files are also selected from its good roll, and sets `withheld`
 * in the others, unless they are `numbered` (selection_misread.c). */
sl_rc sl_selection_resolve_misread(struct sl *sl, const struct sl_production *prod, bool for_cut,
                                   struct sl_selection *selection, struct sl_err *err);
/* Finish the selection: compute its size, and choose each roll's folder. */
sl_rc sl_selection_finish(struct sl *sl, const struct sl_production *prod,
                          struct sl_selection *selection, struct sl_err *err);
/* Return the selection's roll number `index`, as its selection record or as the journal has it. */
struct sl_selection_roll sl_selection_roll_at(const struct sl_selection *selection, size_t index);
struct sl_roll sl_selection_journal_roll(const struct sl_selection *selection, size_t index);
/* Checks the selection's pager and the journal's for I/O errors. */
sl_rc sl_selection_io_status(const struct sl_selection *selection, struct sl_err *err);

/* selection_gaps.c */
/* Returns whether the roll is unfinished, and only a restore that names it fails for that: it was
 * given up, or it has proxy clips of a complete roll. */
bool sl_selection_accepts_unfinished(const struct sl_journal *j, const struct sl_roll *roll);
/* Returns whether that covers this SL_E_BROKEN from restoring the roll. */
bool sl_selection_accepts_failure(const struct sl_journal *j, const struct sl_roll *roll,
                                  const struct sl_err *failure);
/* If the roll is unfinished and trusted, adds the ways to end that to the failure. */
void sl_selection_advise_on_unfinished(const struct sl_roll *roll, struct sl_err *failure);
/* Sets `lacking_roll` to this roll, unless the user has given it up. */
void sl_selection_note_roll_with_gap(struct sl_selection *selection, const struct sl_roll *roll);
struct sl_find_term;
/* Sets *ret if the roll is unfinished or given up, and the term is searched for in a later roll
 * that has all its files. */
sl_rc sl_selection_is_replaced_for_term(struct sl *sl, const struct sl_production *prod,
                                        const struct sl_selection *selection,
                                        const struct sl_find_term *term, const struct sl_roll *roll,
                                        bool *ret, struct sl_err *err);
/* Sets `lacking_roll` if this pattern or folder may match in an incomplete roll. */
sl_rc sl_selection_note_missing_parts(struct sl *sl, const struct sl_production *prod,
                                      struct sl_selection *selection,
                                      const struct sl_find_term *term, struct sl_err *err);
/* Returns SL_E_BROKEN if a missing part may list a requested file (PART-28). Call it after the
 * available files were delivered. */
sl_rc sl_selection_require_all_parts(const struct sl_selection *selection, struct sl_err *err);

/* the selected part of one roll, as input for restore/; must not be moved */
struct sl_selection_item {
    /* `subfolder` is the roll's folder inside the destination; NULL: the destination itself. */
    struct sl_restore_args args;
    struct sl_roll roll;
    char path[SL_NAME_INDEX_NAME_MAX + 1], subfolder[SL_SELECTION_FOLDER_TEXT];
};
sl_rc sl_selection_get_restore_args(struct sl *sl, const struct sl_production *prod,
                                    const struct sl_selection *selection, size_t index,
                                    struct sl_selection_item *ret, struct sl_err *err);
