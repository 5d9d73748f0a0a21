/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Searches all the offload states in a key folder, to count them, to find those of a roll or a
 * card, or to discard those of a roll.
 */
#include <assert.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/state.h"
#include "home/state_slot.h"

/* Returns the length of the name before ".state", or 0 if the file is not a state. */
static size_t state_file_stem_length(const struct sl_os_entry *entry)
{
    const char *dot = strrchr(entry->name, '.');

    return dot != NULL && strcmp(dot, ".state") == 0 ? (size_t)(dot - entry->name) : 0;
}

struct matching_states {
    char prefix[NAME_PREFIX_HEX];
    /* file names without ".state" */
    char names[SL_STATE_SLOTS_MAX * 4][NAME_PREFIX_HEX + NAME_HEX + 8];
    unsigned count;
};

static void add_match(struct matching_states *matches, const struct sl_os_entry *entry)
{
    if (matches->count < sizeof matches->names / sizeof *matches->names)
        (void)snprintf(matches->names[matches->count++], sizeof matches->names[0], "%.*s",
                       (int)state_file_stem_length(entry), entry->name);
}

static sl_rc collect_state_name_with_prefix(void *ctx, const struct sl_os_entry *entry,
                                            struct sl_err *)
{
    struct matching_states *matches = ctx;

    if (state_file_stem_length(entry) == NAME_PREFIX_HEX - 1 + NAME_HEX &&
        strncmp(entry->name, matches->prefix, NAME_PREFIX_HEX - 1) == 0)
        add_match(matches, entry);
    return SL_OK;
}

/* A state that another offload is using is kept, and the result is SL_E_RETRY. */
static sl_rc delete_state_if_unused(struct sl_state_slot *slot, const char *name, bool dry_run,
                                    unsigned *deleted, struct sl_err *err)
{
    bool acquired = false;

    (void)snprintf(slot->file, sizeof slot->file, "%s.state", name);
    (void)snprintf(slot->lock_file, sizeof slot->lock_file, "%s.lock", name);
    SL_TRY(sl_state_slot_try_lock(slot, &acquired, err));
    if (!acquired)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("busy"),
                          _("an offload of this roll is running in another Safelight command"));
    sl_rc rc = dry_run ? SL_OK : sl_state_delete(slot, err);
    *deleted += rc == SL_OK ? 1 : 0;
    sl_state_slot_unlock(slot);
    return rc;
}

sl_rc sl_state_delete_by_roll_name(struct sl_home *h, const struct sl_vault *v, const char *roll,
                                   bool dry_run, unsigned *deleted, struct sl_err *err)
{
    SL_AUTO_FREE(state_slot) *slot = NULL;
    struct matching_states matches = { .count = 0 };

    *deleted = 0;
    SL_TRY(sl_state_slot_new(h, v, NULL, &slot, err));
    assert(slot != NULL);
    sl_state_derive_name_prefix(&v->state_key, roll, matches.prefix);
    SL_TRY(sl_filestore_list(slot->store, "", collect_state_name_with_prefix, &matches, err));
    for (unsigned i = 0; i < matches.count; i++)
        SL_TRY(delete_state_if_unused(slot, matches.names[i], dry_run, deleted, err));
    return SL_OK;
}

/* The state of a scan that separates the state files of known rolls from those of unknown rolls. */
struct roll_scan {
    struct sl_state_slot *slot;
    /* Only files with this prefix are examined. It is "" for all files. */
    char prefix[NAME_PREFIX_HEX];
    const struct sl_id *known_roll;     /* one known roll, or NULL */
    const struct sl_known_rolls *known; /* more known rolls, or NULL */
    unsigned unknown_count; /* number of states that belong to none of the known rolls */
    /* file name of the last state of a known roll, without ".state" */
    char found[NAME_PREFIX_HEX + NAME_HEX + 8];
};

static bool header_matches_roll(const struct roll_scan *scan, const struct sl_id *roll,
                                const uint8_t header[HEADER_BYTES])
{
    uint8_t tag[ROLL_TAG_BYTES];

    sl_state_derive_roll_tag(&scan->slot->key, roll, tag);
    return memcmp(tag, header + HEADER_BYTES - ROLL_TAG_BYTES, sizeof tag) == 0;
}

static bool header_matches_known_roll(const struct roll_scan *scan,
                                      const uint8_t header[HEADER_BYTES])
{
    bool known = scan->known_roll != NULL && header_matches_roll(scan, scan->known_roll, header);

    for (size_t i = 0; !known && scan->known != NULL && i < scan->known->count; i++) {
        const struct sl_id roll = scan->known->roll_at(scan->known->ctx, i);
        known = header_matches_roll(scan, &roll, header);
    }
    return known;
}

static sl_rc scan_state_file(void *ctx, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct roll_scan *scan = ctx;
    size_t stem_len = state_file_stem_length(entry);
    uint8_t header[HEADER_BYTES];

    if (stem_len == 0 || strncmp(entry->name, scan->prefix, strlen(scan->prefix)) != 0)
        return SL_OK;
    (void)snprintf(scan->slot->file, sizeof scan->slot->file, "%.*s",
                   (int)sizeof scan->slot->file - 1, entry->name);
    SL_TRY(sl_state_read_header(scan->slot, header, err));
    if (header_matches_known_roll(scan, header))
        (void)snprintf(scan->found, sizeof scan->found, "%.*s", (int)stem_len, entry->name);
    else
        /* A header of zeros means that the file has just been removed, so it is not counted. */
        scan->unknown_count += header[0] != 0 ? 1 : 0;
    return SL_OK;
}

static sl_rc match_state_files_to_known_rolls(struct sl_home *h, const struct sl_vault *v,
                                              const char *roll, struct roll_scan *scan,
                                              struct sl_state_slot **ret, struct sl_err *err)
{
    SL_AUTO_FREE(state_slot) *slot = NULL;

    SL_TRY(sl_state_slot_new(h, v, NULL, &slot, err));
    assert(slot != NULL);
    if (roll != NULL)
        sl_state_derive_name_prefix(&v->state_key, roll, scan->prefix);
    scan->slot = slot;
    SL_TRY(sl_filestore_list(slot->store, "", scan_state_file, scan, err));
    *ret = SL_TAKE(slot);
    return SL_OK;
}

sl_rc sl_state_count_unknown_rolls(struct sl_home *h, const struct sl_vault *v, const char *roll,
                                   const struct sl_id *known_roll,
                                   const struct sl_known_rolls *known, unsigned *ret,
                                   struct sl_err *err)
{
    SL_AUTO_FREE(state_slot) *slot = NULL;
    struct roll_scan scan = { .known_roll = known_roll, .known = known };

    *ret = 0;
    SL_TRY(match_state_files_to_known_rolls(h, v, roll, &scan, &slot, err));
    *ret = scan.unknown_count;
    return SL_OK;
}

/* The state of a search for the roll names under which offloads of one card were begun. */
struct card_search {
    struct sl_state_slot *slot;
    const char *roll;
    bool found_same_name; /* The card has a state under the name `roll`. */
    char *other_name;     /* another roll name under which the card has a state, or "" */
};

/* A state that cannot be decrypted belongs to another card, and is skipped. */
static sl_rc note_roll_name_if_state_of_card(void *ctx, const struct sl_os_entry *entry,
                                             struct sl_err *)
{
    struct card_search *search = ctx;
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_BYTES_MAX);
    struct sl_state_pending_entry pending[SL_KEEPERS_MAX];
    struct sl_roll_state state = { 0 };
    size_t count = 0;

    if (search->found_same_name || state_file_stem_length(entry) == 0)
        return SL_OK;
    (void)snprintf(search->slot->file, sizeof search->slot->file, "%.*s",
                   (int)sizeof search->slot->file - 1, entry->name);
    if (sl_state_load(search->slot, &state, &file, pending, &count, NULL) == SL_OK) {
        search->found_same_name = strcmp(state.name, search->roll) == 0;
        memcpy(search->other_name, search->found_same_name ? "" : state.name,
               search->found_same_name ? 1 : sizeof state.name);
    }
    sl_secret_free(state.sessions);
    return SL_OK;
}

sl_rc sl_state_find_other_roll_name(struct sl_home *h, const struct sl_vault *v,
                                    const uint8_t card[SL_SHA256_BYTES], const char *roll,
                                    char ret[SL_ALIAS_MAX + 1], struct sl_err *err)
{
    SL_AUTO_FREE(state_slot) *slot = NULL;

    ret[0] = '\0';
    SL_TRY(sl_state_slot_new(h, v, card, &slot, err));
    assert(slot != NULL);
    struct card_search search = { .slot = slot, .roll = roll, .other_name = ret };
    return sl_filestore_list(slot->store, "", note_roll_name_if_state_of_card, &search, err);
}

sl_rc sl_state_exists_for_roll(struct sl_home *h, const struct sl_vault *v,
                               const struct sl_id *roll, bool *ret, struct sl_err *err)
{
    SL_AUTO_FREE(state_slot) *slot = NULL;
    struct roll_scan scan = { .known_roll = roll };

    SL_TRY(match_state_files_to_known_rolls(h, v, NULL, &scan, &slot, err));
    *ret = scan.found[0] != '\0';
    return SL_OK;
}

sl_rc sl_state_delete_by_roll_id(struct sl_home *h, const struct sl_vault *v,
                                 const struct sl_id *roll, struct sl_err *err)
{
    SL_AUTO_FREE(state_slot) *slot = NULL;
    struct roll_scan scan = { .known_roll = roll };
    unsigned deleted = 0;

    SL_TRY(match_state_files_to_known_rolls(h, v, NULL, &scan, &slot, err));
    return scan.found[0] == '\0' ? SL_OK
                                 : delete_state_if_unused(slot, scan.found, false, &deleted, err);
}

static sl_rc count_if_resume_state_file(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    unsigned *count = ctx;

    *count += state_file_stem_length(entry) > 0 ? 1 : 0;
    return SL_OK;
}

sl_rc sl_state_count_resume_files(struct sl_home *h, const struct sl_vault *v, unsigned *ret,
                                  struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *store = NULL;

    *ret = 0;
    SL_TRY(sl_state_open_folder(h, v, &store, err));
    return sl_filestore_list(store, "", count_if_resume_state_file, ret, err);
}

/* ---- finding states by their dates ---- */

static int64_t get_time_of_state(const struct sl_filestore *store, const char *file)
{
    const int64_t time = sl_filestore_modified_at(store, file);

    return time > 0 ? time : 0;
}

struct state_times {
    const struct sl_filestore *store;
    struct sl_buf times;
};

static sl_rc append_time_of_state(void *ctx, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct state_times *found = ctx;

    if (state_file_stem_length(entry) == 0)
        return SL_OK;
    const int64_t time = get_time_of_state(found->store, entry->name);
    return sl_buf_put(&found->times, (struct sl_view){ (const uint8_t *)&time, sizeof time }, err);
}

static int compare_times(const void *a, const void *b)
{
    const int64_t *x = a, *y = b;

    return (*x > *y) - (*x < *y);
}

static sl_rc copy_sorted_times(struct sl_view times, int64_t **ret, unsigned *count,
                               struct sl_err *err)
{
    int64_t *sorted = NULL;

    if (times.len > 0) {
        sorted = malloc(times.len);
        SL_TRY(sl_check_alloc(sorted, err));
        memcpy(sorted, times.at, times.len);
        qsort(sorted, times.len / sizeof *sorted, sizeof *sorted, compare_times);
    }
    *ret = sorted;
    *count = (unsigned)(times.len / sizeof *sorted);
    return SL_OK;
}

sl_rc sl_state_list_times(struct sl_home *h, const struct sl_vault *v, int64_t **ret,
                          unsigned *count, struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *store = NULL;

    SL_TRY(sl_state_open_folder(h, v, &store, err));
    struct state_times found = { store, sl_buf_upto(UINT_MAX) };
    sl_rc rc = sl_filestore_list(store, "", append_time_of_state, &found, err);
    if (rc == SL_OK)
        rc = copy_sorted_times(sl_buf_view(&found.times), ret, count, err);
    sl_buf_clear(&found.times);
    return rc;
}

struct dated_search {
    const struct sl_filestore *store;
    int64_t time;
    struct matching_states matches; /* An empty prefix stands for every roll. */
};

static sl_rc collect_state_name_with_time(void *ctx, const struct sl_os_entry *entry,
                                          struct sl_err *)
{
    struct dated_search *search = ctx;

    if (state_file_stem_length(entry) > 0 &&
        strncmp(entry->name, search->matches.prefix, strlen(search->matches.prefix)) == 0 &&
        get_time_of_state(search->store, entry->name) == search->time)
        add_match(&search->matches, entry);
    return SL_OK;
}

sl_rc sl_state_delete_by_time(struct sl_home *h, const struct sl_vault *v, int64_t time,
                              const char *roll, bool dry_run, unsigned *deleted, struct sl_err *err)
{
    SL_AUTO_FREE(state_slot) *slot = NULL;
    sl_rc rc = SL_OK;

    *deleted = 0;
    SL_TRY(sl_state_slot_new(h, v, NULL, &slot, err));
    assert(slot != NULL);
    struct dated_search search = { .store = slot->store, .time = time };
    if (roll != NULL)
        sl_state_derive_name_prefix(&v->state_key, roll, search.matches.prefix);
    SL_TRY(sl_filestore_list(slot->store, "", collect_state_name_with_time, &search, err));
    for (unsigned i = 0; i < search.matches.count && *deleted == 0; i++)
        rc = delete_state_if_unused(slot, search.matches.names[i], dry_run, deleted, err);
    return rc;
}
