/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the stored entries of the connected keepers. A kit cannot decrypt them, and disks that were
 * apart hold different ones, so each keeper's copy counts as an entry of its own.
 */
#include "packing/entry_listing.h"

#include <stdlib.h>
#include <string.h>

struct listed_name {
    uint8_t name[SL_NAME_BYTES];
    bool is_skipped;
};

struct keeper_names {
    struct sl *sl;
    struct listed_name *at;
    size_t count, capacity, damaged;
};

static void keeper_names_clear(struct keeper_names *names)
{
    free(names->at);
}

static int compare_names(const void *a, const void *b)
{
    return memcmp(a, b, SL_NAME_BYTES);
}

static sl_rc collect_stored_entry_name(void *ctx, const struct sl_object *name, uint64_t bytes,
                                       struct sl_err *err)
{
    struct keeper_names *names = ctx;

    if (bytes != SL_STORED_ENTRY_BYTES) {
        names->damaged++;
        return SL_OK;
    }
    SL_TRY(
        sl_array_grow((void **)&names->at, names->count, &names->capacity, sizeof *names->at, err));
    names->at[names->count].is_skipped = false;
    memcpy(names->at[names->count++].name, name->name, SL_NAME_BYTES);
    return sl_check_cancelled(names->sl, err);
}

/* Keeps a name from being added to the record. Returns false if the keeper does not list it. */
static bool skip_name(struct keeper_names *names, const uint8_t name[SL_NAME_BYTES])
{
    struct listed_name *found =
        bsearch(name, names->at, names->count, sizeof *found, compare_names);

    if (found == NULL)
        return false;
    /* A name is listed twice if two copies of the keeper are connected. */
    while (found > names->at && compare_names(found - 1, found) == 0)
        found--;
    found->is_skipped = true;
    return true;
}

static sl_rc merge_entry_names_into_parcel_record(struct sl_packing *run,
                                                  const struct sl_id *keeper,
                                                  struct keeper_names *names,
                                                  struct sl_entry_listing *listing,
                                                  struct sl_err *err)
{
    qsort(names->at, names->count, sizeof *names->at, compare_names);
    for (size_t i = 0; i < listing->known_count; i++) {
        const struct sl_recorded_entry *entry = &run->record.entries[i];
        if (!sl_id_equal(&entry->keeper, keeper))
            continue;
        if (!skip_name(names, entry->name))
            continue;
        /* An entry that stays unreadable must not cause two more parcels in every run. */
        if (entry->is_owed && sl_packing_read_entry(run, entry, NULL) != SL_OK)
            names->damaged++;
        else
            listing->entries[i].is_connected = true;
    }
    for (size_t at = 0; at < run->source->excess_names.len; at += SL_NAME_BYTES)
        (void)skip_name(names, run->source->excess_names.at + at);
    for (size_t i = 0; i < names->count; i++) {
        struct sl_recorded_entry entry = { .keeper = *keeper, .first_run = run->first };
        if (names->at[i].is_skipped ||
            (i > 0 && compare_names(&names->at[i - 1], &names->at[i]) == 0))
            continue;
        memcpy(entry.name, names->at[i].name, SL_NAME_BYTES);
        SL_TRY(sl_parcel_record_add_entry(&run->record, &entry, err));
    }
    return SL_OK;
}

static sl_rc record_entries_at_keeper(struct sl_packing *run, size_t index,
                                      struct sl_entry_listing *listing, struct sl_err *err)
{
    __attribute__((cleanup(keeper_names_clear))) struct keeper_names names = { .sl = run->sl };
    const struct sl_keeper_info *info = &run->prod.vault->keepers[index];
    struct sl_keeper *keeper = sl_source_get_disk_keeper(run->source, index);
    struct sl_err cause = { 0 };

    sl_rc rc =
        sl_keeper_list(keeper, SL_OBJECT_ENTRY, collect_stored_entry_name, &names, NULL, &cause);
    SL_TRY(sl_check_cancelled(run->sl, err));
    if (rc == SL_OK && keeper->list_error.text[0] != '\0')
        rc = sl_fail_from(&cause, SL_E_RETRY, &keeper->list_error);
    if (names.count > 0)
        SL_TRY(merge_entry_names_into_parcel_record(run, &info->id, &names, listing, err));
    if (rc != SL_OK)
        sl_packing_report_omission(run, &cause);
    else if (names.damaged > 0)
        sl_warn(run->sl, SL_TAG("keeper-damaged", .keeper = sl_printable(info->alias).text),
                _("keeper '%s' has damaged entries, which cannot be sent"),
                sl_printable(info->alias).text);
    else if (names.count > 0)
        listing->keepers |= 1u << index;
    return SL_OK;
}

sl_rc sl_entry_listing_scan_keepers(struct sl_packing *run, struct sl_entry_listing *ret,
                                    struct sl_err *err)
{
    size_t connected = 0;

    ret->known_count = run->record.entry_count;
    ret->entries = calloc(ret->known_count + 1, sizeof *ret->entries);
    if (ret->entries == NULL)
        return sl_fail_memory(err);
    for (size_t i = 0; i < run->prod.vault->keeper_count; i++) {
        if (sl_source_get_disk_keeper(run->source, i) == NULL)
            continue;
        SL_TRY(record_entries_at_keeper(run, i, ret, err));
        connected++;
    }
    if (connected == 0)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-keeper-reachable", .code = "no-keeper"),
                          _("no keeper's disk is connected: parcels are made from the disks\n"
                            "  plug them in, and run the command again"));
    struct sl_listed_entry *all =
        realloc(ret->entries, (run->record.entry_count + 1) * sizeof *all);
    if (all == NULL)
        return sl_fail_memory(err);
    ret->entries = all;
    for (size_t i = ret->known_count; i < run->record.entry_count; i++)
        all[i] = (struct sl_listed_entry){ .is_connected = true };
    return SL_OK;
}

void sl_entry_listing_clear(struct sl_entry_listing *listing)
{
    free(listing->entries);
}
