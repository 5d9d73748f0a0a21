/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A folder that the user names as a keeper's. It is recognised by its content, even if the home has
 * never heard of that keeper, and its journal leads to the other keepers (DEED-27).
 */
#pragma once

#include "production/production.h"

struct sl_journal_buffers;

struct sl_named_folder {
    char root[SL_KEEPER_URL_MAX + 1]; /* the absolute path that contains the keepers' folders */
    struct sl_id ids[SL_KEEPERS_MAX]; /* of this production's keepers in it */
    size_t count;
    struct sl_id received[SL_KEEPERS_MAX]; /* of its received copies, which are not in `ids` */
    size_t received_count;
    size_t others; /* keepers' folders that are empty, forged, or of another production */
    struct sl_err read_error; /* why one of those could not be read, or zero */
};

/* Returns whether this is the name of some keeper's folder. */
bool sl_named_folder_parse_name(const char *name, struct sl_id *ret);
/* Returns whether `buffers->stored` was written for this keeper, under this name. It needs the
 * journal key. */
bool sl_named_folder_is_entry_of_keeper(const struct sl_vault *v, const struct sl_id *keeper,
                                        const struct sl_object *name,
                                        struct sl_journal_buffers *buffers);

/* Examines `path`, which is one keeper's folder or contains such folders. */
sl_rc sl_named_folder_find_keepers(struct sl *sl, const struct sl_vault *v, const char *path,
                                   struct sl_named_folder *ret, struct sl_err *err);

/* Makes the home use keeper `id` in `root`, and saves that. Without `force`, a keeper that answers
 * at its known address keeps it. An unknown keeper is taken from the journal, with any others that
 * the journal names. SL_E_MISSING: no trusted entry adds it. SL_E_RETRY: it is a new server. */
sl_rc sl_named_folder_save_as_keeper_path(struct sl *sl, struct sl_production *prod,
                                          const char *root, const struct sl_id *id, bool force,
                                          struct sl_err *err);
/* Calls sl_named_folder_save_as_keeper_path() for each keeper in the folder, without `force`.
 * Unusable ones get a warning. */
sl_rc sl_named_folder_adopt_all_keepers(struct sl *sl, struct sl_production *prod,
                                        const struct sl_named_folder *f, struct sl_err *err);

/* Looks for keepers that the home has never heard of, at the paths of its own and on the connected
 * disks, and uses them (AWAY-1). If *found is true, load the journal again. */
sl_rc sl_named_folder_adopt_new_keepers_on_disks(struct sl *sl, struct sl_production *prod,
                                                 bool *found, struct sl_err *err);

/* Borrows a slot of the vault for keeper `id` in `root`, so that a journal can be loaded from
 * there. Do not save the vault, or write to its keepers, before the slot is restored. */
struct sl_named_folder_slot {
    size_t keeper_index, keeper_count;
    struct sl_keeper_info previous;
};
void sl_named_folder_set_temporary_keeper(struct sl *sl, struct sl_vault *v, const char *root,
                                          const struct sl_id *id, struct sl_named_folder_slot *ret);
void sl_named_folder_undo_temporary_keeper(struct sl *sl, struct sl_vault *v,
                                           const struct sl_named_folder_slot *slot);

/* Call it before another folder becomes this keeper. The health is then not good until `repair` has
 * read that folder. */
sl_rc sl_named_folder_reset_repair_round(struct sl_production *prod, size_t keeper_index,
                                         struct sl_err *err);
