/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the stored entries. The source says which of them are copies of each other. A copy that it
 * does not describe counts as an entry of its own, because a kit cannot decrypt it.
 */
#include "packing/entry_listing.h"

#include <stdlib.h>
#include <string.h>

#include "packing/run.h"

#define NONE SL_ENTRY_LISTING_NONE

void sl_entry_listing_clear(struct sl_entry_listing *listing)
{
    free(listing->copies);
    free(listing->entries);
    sl_hash_index_clear(&listing->copies_by_name);
    sl_hash_index_clear(&listing->entries_by_id);
    sl_pager_clear(&listing->pager);
}

/* ---- Finding the copies ---- */

static struct sl_listed_copy *find_copy(const struct sl_entry_listing *listing,
                                        const struct sl_id *keeper,
                                        const uint8_t name[SL_NAME_BYTES])
{
    struct sl_hash_index_lookup lookup =
        sl_hash_index_begin_lookup(&listing->copies_by_name, sl_hash_index_make_key(name));

    for (size_t row = 0; sl_hash_index_next_candidate(&lookup, &row);) {
        struct sl_listed_copy *copy = &listing->copies[row];
        if (sl_id_equal(&copy->keeper, keeper) && memcmp(copy->name.name, name, SL_NAME_BYTES) == 0)
            return copy;
    }
    return NULL;
}

static sl_rc find_or_add_copy(struct sl_entry_listing *listing, const struct sl_id *keeper,
                              const uint8_t name[SL_NAME_BYTES], struct sl_listed_copy **ret,
                              struct sl_err *err)
{
    const uint32_t row = (uint32_t)listing->copy_count;

    *ret = find_copy(listing, keeper, name);
    if (*ret != NULL)
        return SL_OK;
    SL_TRY(
        sl_array_grow((void **)&listing->copies, row, &listing->copy_capacity, sizeof **ret, err));
    *ret = &listing->copies[listing->copy_count++];
    **ret = (struct sl_listed_copy){ .keeper = *keeper,
                                     .name.kind = SL_OBJECT_ENTRY,
                                     .entry = NONE,
                                     .next = row,
                                     .recorded = NONE };
    memcpy((*ret)->name.name, name, SL_NAME_BYTES);
    return sl_hash_index_add(&listing->copies_by_name, sl_hash_index_make_key(name), row, err);
}

struct keeper_scan {
    struct sl_packing *run;
    uint8_t index;
    size_t found, damaged;
};

static sl_rc add_listed_copy(void *ctx, const struct sl_object *name, uint64_t bytes,
                             struct sl_err *err)
{
    struct keeper_scan *scan = ctx;
    struct sl_packing *run = scan->run;
    struct sl_listed_copy *copy = NULL;

    if (bytes != SL_STORED_ENTRY_BYTES) {
        scan->damaged++;
        return SL_OK;
    }
    SL_TRY(find_or_add_copy(&run->listing, &run->prod.vault->keepers[scan->index].id, name->name,
                            &copy, err));
    copy->is_connected = true;
    copy->keeper_index = scan->index;
    scan->found++;
    return sl_check_cancelled(run->sl, err);
}

static void warn_of_damaged_entries(struct sl_packing *run, size_t keeper_index)
{
    const char *alias = run->prod.vault->keepers[keeper_index].alias;

    sl_warn(run->sl, SL_TAG("keeper-damaged", .keeper = sl_printable(alias).text),
            _("keeper '%s' has damaged entries, which cannot be sent"), sl_printable(alias).text);
    run->listing.keepers &= ~(1u << keeper_index);
}

static sl_rc scan_keeper(struct sl_packing *run, size_t index, bool *any_found, struct sl_err *err)
{
    struct keeper_scan scan = { .run = run, .index = (uint8_t)index };
    struct sl_keeper *keeper = sl_source_get_disk_keeper(run->source, index);
    const struct sl_buf *excess = &run->source->excess_names;
    struct sl_err cause = { 0 };

    sl_rc rc = keeper != NULL
                   ? sl_keeper_list(keeper, SL_OBJECT_ENTRY, add_listed_copy, &scan, NULL, &cause)
                   : SL_OK;
    if (rc == SL_OK && keeper != NULL && keeper->list_error.text[0] != '\0')
        rc = sl_fail_from(&cause, SL_E_RETRY, &keeper->list_error);
    if (rc == SL_OK)
        rc = sl_source_list_spooled_entries(run->source, index, add_listed_copy, &scan, &cause);
    SL_TRY(sl_check_cancelled(run->sl, err));
    for (size_t at = 0; at < excess->len; at += SL_NAME_BYTES) {
        struct sl_listed_copy *copy =
            find_copy(&run->listing, &run->prod.vault->keepers[index].id, excess->at + at);
        if (copy != NULL && copy->recorded == NONE)
            copy->is_connected = false;
    }
    if (rc != SL_OK)
        sl_packing_report_omission(run, &cause);
    else if (scan.damaged > 0)
        warn_of_damaged_entries(run, index);
    else if (scan.found > 0)
        run->listing.keepers |= 1u << index;
    *any_found |= keeper != NULL || scan.found > 0;
    return SL_OK;
}

/* ---- Grouping the copies into entries ---- */

static sl_rc add_entry(struct sl_entry_listing *listing, struct sl_listed_copy *copy,
                       struct sl_err *err)
{
    SL_TRY(sl_array_grow((void **)&listing->entries, listing->entry_count, &listing->entry_capacity,
                         sizeof *listing->entries, err));
    copy->entry = (uint32_t)listing->entry_count++;
    listing->entries[copy->entry] =
        (struct sl_listed_entry){ .use = SL_SOURCE_ENTRY_OTHER,
                                  .copy = (uint32_t)(copy - listing->copies),
                                  .last_roll = NONE,
                                  .is_connected = copy->is_connected };
    return SL_OK;
}

static void join_entry(struct sl_packing *run, struct sl_listed_copy *copy, uint32_t index)
{
    struct sl_listed_entry *entry = &run->listing.entries[index];
    struct sl_listed_copy *usual = &run->listing.copies[entry->copy];

    copy->entry = index;
    copy->next = usual->next;
    usual->next = (uint32_t)(copy - run->listing.copies);
    entry->is_connected |= copy->is_connected;
    if (copy->recorded != NONE && usual->recorded != NONE) {
        run->record.entries[usual->recorded].owed_routes |=
            run->record.entries[copy->recorded].owed_routes;
        run->record.entries[copy->recorded].owed_routes = 0;
    } else if (copy->recorded != NONE) {
        entry->copy = usual->next;
    }
}

static sl_rc identify_copy(struct sl_packing *run, struct sl_listed_copy *copy,
                           const struct sl_id *id, struct sl_err *err)
{
    struct sl_entry_listing *listing = &run->listing;
    const struct sl_hash_index_key key = sl_hash_index_make_key(id->bytes);
    struct sl_hash_index_lookup lookup = sl_hash_index_begin_lookup(&listing->entries_by_id, key);

    for (size_t row = 0; sl_hash_index_next_candidate(&lookup, &row);) {
        if (sl_id_equal(&listing->entries[row].id, id)) {
            join_entry(run, copy, (uint32_t)row);
            return SL_OK;
        }
    }
    SL_TRY(add_entry(listing, copy, err));
    listing->entries[copy->entry].id = *id;
    return sl_hash_index_add(&listing->entries_by_id, key, copy->entry, err);
}

static sl_rc apply_description(void *ctx, const struct sl_source_entry *described,
                               struct sl_err *err)
{
    struct sl_packing *run = ctx;
    struct sl_listed_copy *copy = find_copy(&run->listing, &described->keeper, described->name);

    if (copy == NULL)
        return SL_OK;
    if (copy->entry == NONE)
        SL_TRY(identify_copy(run, copy, &described->id, err));
    struct sl_listed_entry *entry = &run->listing.entries[copy->entry];
    if (described->use < entry->use)
        entry->use = described->use;
    if (described->use != SL_SOURCE_ENTRY_OF_ROLL || entry->last_roll == described->roll)
        return SL_OK;
    entry->last_roll = (uint32_t)described->roll;
    return sl_number_list_add(&run->rolls[described->roll].entries, copy->entry, err);
}

/* An entry that stays unreadable must not cause two more parcels in every run. */
static void drop_entry_if_still_unreadable(struct sl_packing *run, struct sl_listed_entry *entry)
{
    const uint8_t *owed = sl_entry_listing_owed_routes(run, entry);
    const struct sl_listed_copy *usual = &run->listing.copies[entry->copy], *copy = usual;

    if (!entry->is_connected || owed == NULL || *owed == 0 ||
        sl_entry_listing_read(run, usual->recorded, false, &copy, NULL) == SL_OK)
        return;
    entry->is_connected = false;
    do {
        if (copy->is_connected && (run->listing.keepers >> copy->keeper_index & 1u) != 0)
            warn_of_damaged_entries(run, copy->keeper_index);
        copy = &run->listing.copies[copy->next];
    } while (copy != usual);
}

/* One keeper's copies usually say everything, so the keepers follow each other. The newest come
 * first, because tonight's may withdraw a consent. The record remembers which are older. */
static sl_rc list_other_entries(struct sl_packing *run, struct sl_err *err)
{
    const struct sl_entry_listing *listing = &run->listing;

    for (size_t keeper = 0; keeper < run->prod.vault->keeper_count; keeper++) {
        for (size_t i = listing->copy_count; i-- > 0;) {
            const struct sl_listed_copy *copy = &listing->copies[i];
            const struct sl_listed_entry *entry = &listing->entries[copy->entry];
            uint32_t recorded = 0;
            if (copy->keeper_index != keeper || entry->copy != i || !entry->is_connected ||
                entry->use != SL_SOURCE_ENTRY_OTHER)
                continue;
            SL_TRY(sl_entry_listing_record(run, entry, &recorded, err));
            SL_TRY(sl_number_list_add(&run->other_entries, copy->entry, err));
        }
    }
    return SL_OK;
}

sl_rc sl_entry_listing_scan_keepers(struct sl_packing *run, struct sl_err *err)
{
    struct sl_entry_listing *listing = &run->listing;

    listing->copies_by_name = sl_hash_index_new(&listing->pager);
    listing->entries_by_id = sl_hash_index_new(&listing->pager);
    for (uint32_t i = 0; i < run->record.entry_count; i++) {
        const struct sl_recorded_entry *row = &run->record.entries[i];
        struct sl_listed_copy *copy = NULL;
        SL_TRY(find_or_add_copy(listing, &row->keeper, row->name, &copy, err));
        copy->recorded = i;
    }
    for (size_t i = 0; i < run->prod.vault->keeper_count; i++)
        SL_TRY(scan_keeper(run, i, &listing->has_source, err));
    SL_TRY(run->source->kind->describe_entries(run->source, apply_description, run, err));
    for (size_t i = 0; i < listing->copy_count; i++)
        if (listing->copies[i].entry == NONE)
            SL_TRY(add_entry(listing, &listing->copies[i], err));
    for (uint32_t i = 0; i < listing->entry_count; i++) {
        drop_entry_if_still_unreadable(run, &listing->entries[i]);
        if (listing->entries[i].use == SL_SOURCE_ENTRY_URGENT)
            SL_TRY(sl_number_list_add(&run->urgent_entries, i, err));
    }
    return list_other_entries(run, err);
}

/* ---- Entries in the record ---- */

static const struct sl_listed_copy *find_recorded_copy(const struct sl_packing *run,
                                                       uint32_t recorded)
{
    const struct sl_recorded_entry *row = &run->record.entries[recorded];

    return find_copy(&run->listing, &row->keeper, row->name);
}

struct sl_listed_entry *sl_entry_listing_find_recorded(const struct sl_packing *run,
                                                       uint32_t recorded)
{
    return &run->listing.entries[find_recorded_copy(run, recorded)->entry];
}

sl_rc sl_entry_listing_record(struct sl_packing *run, const struct sl_listed_entry *entry,
                              uint32_t *ret, struct sl_err *err)
{
    struct sl_listed_copy *copy = &run->listing.copies[entry->copy];
    struct sl_recorded_entry row = { .keeper = copy->keeper, .first_run = run->first };

    if (copy->recorded == NONE) {
        memcpy(row.name, copy->name.name, SL_NAME_BYTES);
        SL_TRY(sl_parcel_record_add_entry(&run->record, &row, err));
        copy->recorded = (uint32_t)run->record.entry_count - 1;
    }
    *ret = copy->recorded;
    return SL_OK;
}

uint8_t *sl_entry_listing_owed_routes(const struct sl_packing *run,
                                      const struct sl_listed_entry *entry)
{
    const uint32_t recorded = run->listing.copies[entry->copy].recorded;

    return recorded != NONE ? &run->record.entries[recorded].owed_routes : NULL;
}

/* ---- Reading ---- */

static sl_rc read_copy_from_disk(struct sl_packing *run, const struct sl_listed_copy *copy,
                                 struct sl_err *err)
{
    const struct sl_vault *v = run->prod.vault;

    for (size_t i = 0; i < v->keeper_count; i++) {
        if (!sl_id_equal(&v->keepers[i].id, &copy->keeper))
            continue;
        struct sl_keeper *keeper = sl_source_get_disk_keeper(run->source, i);
        if (keeper != NULL)
            return sl_keeper_get(keeper, &copy->name, 0, SL_STORED_ENTRY_BYTES, run->entry_buffer,
                                 err);
        return sl_fail_as(
            err, SL_E_RETRY,
            SL_TAG("keepers-not-packed", .keepers = sl_printable(v->keepers[i].alias).text),
            _("the entries of keeper '%s' cannot be packed\n"
              "  plug in its disk, and run the command again"),
            sl_printable(v->keepers[i].alias).text);
    }
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("not-all-packed"),
                      _("some entries are at a keeper that is no longer known here"));
}

sl_rc sl_entry_listing_read(struct sl_packing *run, uint32_t recorded, bool prefers_other,
                            const struct sl_listed_copy **ret, struct sl_err *err)
{
    const struct sl_listed_copy *copies = run->listing.copies;
    const struct sl_listed_copy *first = find_recorded_copy(run, recorded);
    struct sl_err cause = { 0 };
    sl_rc rc = SL_OK;

    while (run->listing.entries[first->entry].is_connected && !first->is_connected)
        first = &copies[first->next];
    if (prefers_other)
        first = &copies[first->next];
    const struct sl_listed_copy *copy = first;
    do {
        rc = read_copy_from_disk(run, copy, &cause);
        if (rc == SL_OK || sl_source_read_spooled_entry(run->source, &copy->keeper, &copy->name,
                                                        run->entry_buffer)) {
            *ret = copy;
            return SL_OK;
        }
        if (copy->is_connected && rc != SL_E_CANCELLED && &copies[copy->next] != first)
            sl_source_warn_of_damaged_keeper(run->source, copy->keeper_index);
        copy = &copies[copy->next];
    } while (copy != first);
    return sl_fail_from(err, rc, &cause);
}
