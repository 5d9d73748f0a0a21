/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads again, at every keeper that lists them, the entries that a command depends on: a roll's
 * parts and the earlier parts that they refer to. The cache only locates entries and proves
 * nothing. A short journal is read completely, which is cheap and exposes a keeper that altered any
 * entry. In a longer journal, one more entry is chosen at random each time.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

/* A journal of up to this many entries is read completely: 16 MiB from each keeper. */
#define SHORT_JOURNAL_ENTRIES 256u

/* Adds the indices of all entries of a short journal to `chosen`, or of one random entry of a
 * longer one. `chosen` is unsorted and may contain duplicates. */
static sl_rc choose_spot_check_entries(const struct sl_journal *j, struct sl_table *chosen,
                                       struct sl_err *err)
{
    uint64_t random_value = 0;

    for (size_t i = 0; j->entry_count <= SHORT_JOURNAL_ENTRIES && i < j->entry_count; i++)
        SL_TRY(sl_table_add_number(chosen, i, err));
    if (j->entry_count <= SHORT_JOURNAL_ENTRIES)
        return SL_OK;
    sl_random_bytes(&random_value, sizeof random_value);
    return sl_table_add_number(chosen, random_value % j->entry_count, err);
}

static sl_rc add_part_to_chosen(void *chosen, const struct sl_journal *j,
                                const struct sl_journal_entry *part, struct sl_err *err)
{
    (void)j;
    return sl_table_add_number(chosen, part->index, err);
}

/* Adds the roll's parts to `chosen`, and the parts of earlier rolls that they refer to. */
static sl_rc choose_parts_of_roll(const struct sl_journal *j, const struct sl_roll *roll,
                                  struct sl_table *chosen, struct sl_err *err)
{
    for (size_t n = 0; n < roll->part_count; n++) {
        const struct sl_journal_entry part = sl_journal_roll_part(j, roll, n);
        SL_TRY(add_part_to_chosen(chosen, j, &part, err));
        SL_TRY(sl_journal_each_referenced_part(j, &part, add_part_to_chosen, chosen, NULL, err));
    }
    return SL_OK;
}

/* Fills `ret` with requests for every keeper's copy of the chosen entries from *next onwards,
 * alternating between the keepers. Returns the number of requests, and advances *next. */
static size_t build_request_batch(struct sl_journal *j, const struct sl_table *chosen, size_t *next,
                                  struct entry_request *ret)
{
    size_t count = 0;

    for (; *next < chosen->count && count < REQUEST_BATCH; ++*next) {
        const struct sl_journal_entry e =
            sl_journal_entry_at(j, sl_table_get_number(chosen, *next));
        for (size_t k = 0; k < j->keeper_count; k++)
            if (!j->keepers[k].unreachable &&
                sl_journal_find_in_listing(j, &j->keepers[k], &e, NULL, &ret[count]) &&
                ret[count].listed.state == LISTED_VERIFIED)
                count++;
    }
    return count;
}

static sl_rc matches_known_entry(const struct sl_journal *j, const struct entry_request *request,
                                 const struct decrypted_entry *decrypted, bool *ret,
                                 struct sl_err *err)
{
    const size_t session =
        sl_journal_session_by_block(j, decrypted->session.session, decrypted->block_hash);
    size_t at = sl_journal_find_entry(j, session, decrypted->record.number);

    SL_TRY(sl_journal_entry_has_hash(j, at, decrypted->hash, ret, err));
    if (!*ret)
        return SL_OK;
    const struct sl_journal_entry known = sl_journal_entry_at(j, at);
    *ret = sl_journal_is_fetch_request_for_entry(j, request, &known);
    return sl_journal_io_status(j, err);
}

static sl_rc mark_fetched_copy_if_wrong(struct sl_journal *j, const struct entry_request *request,
                                        const uint8_t *stored, const struct sl_err *fetch_error,
                                        struct sl_err *err)
{
    AUTO_DECRYPTED decrypted = { 0 };
    struct sl_err cause = *fetch_error;
    bool known = false;

    if (cause.rc == SL_OK && sl_journal_decrypt_verified_entry(j, stored, &j->buffers.plain,
                                                               &decrypted, &cause) == SL_OK)
        (void)matches_known_entry(j, request, &decrypted, &known, &cause);
    sl_journal_wipe_plaintext(&j->buffers);
    if (fetch_error->rc == SL_OK && cause.rc == SL_E_SYSTEM)
        return sl_fail_from(err, cause.rc, &cause);
    if (!known)
        sl_journal_mark_copy_wrong(request);
    return SL_OK;
}

static sl_rc reverify_all_copies(struct sl_journal *j, const struct sl_table *chosen,
                                 const struct sl_reporter *reporter, bool *all_match,
                                 struct sl_err *err)
{
    struct entry_request *requests = calloc(REQUEST_BATCH + SL_KEEPERS_MAX, sizeof *requests);
    sl_rc rc = SL_OK;

    SL_TRY(sl_check_alloc(requests, err));
    for (size_t next = 0; rc == SL_OK && next < chosen->count;) {
        size_t count = build_request_batch(j, chosen, &next, requests);
        if (count > 0)
            rc = sl_journal_fetch_batch(j, requests, count, mark_fetched_copy_if_wrong, reporter,
                                        NULL, err);
        for (size_t i = 0; i < count; i++)
            *all_match &= sl_listing_get_state(requests[i].keeper->listing, &requests[i].listed) !=
                          LISTED_WRONG;
    }
    free(requests);
    return rc;
}

sl_rc sl_journal_reverify_parts(struct sl_journal *j, int locker, const struct sl_roll *roll,
                                const struct sl_reporter *reporter, bool *all_match,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(table) rolls = sl_table_new_numbers(j->pager);

    if (roll != NULL)
        SL_TRY(sl_table_add_number(&rolls, roll->index, err));
    for (size_t i = 0; roll == NULL && i < sl_journal_total_roll_count(j); i++)
        if (sl_journal_roll_at(j, i).locker == locker)
            SL_TRY(sl_table_add_number(&rolls, i, err));
    return sl_journal_reverify_rolls(j, &rolls, reporter, all_match, err);
}

sl_rc sl_journal_reverify_rolls(struct sl_journal *j, const struct sl_table *rolls,
                                const struct sl_reporter *reporter, bool *all_match,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(table) chosen = sl_table_new_numbers(j->pager);

    for (size_t i = 0; i < rolls->count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, sl_table_get_number(rolls, i));
        SL_TRY(choose_parts_of_roll(j, &roll, &chosen, err));
    }
    SL_TRY(choose_spot_check_entries(j, &chosen, err));
    SL_TRY(sl_table_sort_unique_numbers(&chosen, err));
    *all_match = true;
    /* Use the same timeout as for loading the journal. */
    sl_connector_set_timeout(&j->handle_pool->connector, SL_TIMEOUT_INTERACTIVE);
    sl_rc rc = reverify_all_copies(j, &chosen, reporter, all_match, err);
    sl_connector_set_timeout(&j->handle_pool->connector, SL_TIMEOUT_TRANSFER);
    return sl_journal_final_status(j, rc, err);
}
