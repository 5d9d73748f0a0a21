/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sends control entries that are waiting in this home's spool, and copies entries to keepers that
 * do not have them yet.
 */
#include "entry_writing/forward_entries.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "entry_writing/entry_writer.h"
#include "format/keep_protocol.h"
#include "home/lost_keepers.h"
#include "home/state.h"
#include "journal/answered.h"
#include "journal/disk_sets.h"
#include "journal/entry_copy.h"
#include "production/set_state.h"
#include "transfer/handle_pool.h"
#include "transfer/put.h"
#include "transfer/received_reads.h"

#define NAMES_PER_BATCH        64u
/* One command copies at most this many stored entries. The next command continues. */
#define COPIES_PER_COMMAND_MAX 256u
/* It begins no further copy to a server that has taken this long. */
#define SERVER_NS_MAX          ((uint64_t)10 * 1000 * 1000 * 1000)

struct forwarder {
    const struct sl_vault *vault;
    struct sl_journal *journal;
    struct sl_spool *spool;
    struct sl_put_buffer *buffer;
    size_t sent;
    /* Unfinished offloads in this home depend on what is in the spool. */
    bool has_unfinished_rolls;
};

/* ---- Sending this home's spooled entries ---- */

/* Returns whether a received copy was read. If so, an entry that seems to be at a keeper may be
 * only in that copy (RECEIVED-5). */
static bool has_read_received_copy(const struct forwarder *fwd)
{
    return sl_received_keepers_with_copy_in_use(fwd->vault) != 0;
}

/* The entry stays in the spool for the keeper itself (RECEIVED-5). */
static sl_rc copy_spooled_to_received(struct forwarder *fwd, struct sl_keeper *k,
                                      const struct sl_id *keeper, const struct sl_object *name,
                                      struct sl_err *err)
{
    struct sl_view bytes;
    struct sl_id group;
    bool present = false;

    SL_TRY(sl_keeper_has_object(k, name, &present, err));
    if (present)
        return SL_OK;
    SL_TRY(sl_spool_read_and_verify(fwd->spool, keeper, false, name, fwd->buffer->object, &bytes,
                                    &group, err));
    SL_TRY(sl_keeper_put_in_received(k, name, bytes, err));
    fwd->sent++;
    return SL_OK;
}

/* Uploads the entry and verifies the copy, as for a new entry. Somebody else may have copied the
 * entry to this keeper in the meantime. */
static sl_rc send_spooled_entry(struct forwarder *fwd, size_t keeper_index,
                                const struct sl_object *name, struct sl_err *err)
{
    const struct sl_id *keeper = &fwd->vault->keepers[keeper_index].id;
    struct sl_keeper *k = fwd->journal->keepers[keeper_index].handle;
    const struct sl_id no_group = { { 0 } };
    enum sl_copy_state copy_state;
    bool present = false;

    if (k->is_received && sl_received_settings_of(fwd->vault)->takes_spooled &&
        sl_journal_is_only_from_parcels(fwd->journal))
        return copy_spooled_to_received(fwd, k, keeper, name, err);
    sl_rc rc = sl_put_move_from_spool(fwd->spool, k, keeper, name, fwd->buffer, &copy_state, err);
    if (rc == SL_E_REFUSED && copy_state == SL_COPY_SPOOLED && !fwd->has_unfinished_rolls &&
        fwd->vault->role != SL_ROLE_ADMIN && !has_read_received_copy(fwd) &&
        sl_keeper_has_object(k, name, &present, NULL) == SL_OK && present)
        return sl_spool_dequeue(fwd->spool, SL_COPY_ACCEPTED, &no_group, keeper, name, err);
    fwd->sent += rc == SL_OK && copy_state != SL_COPY_SPOOLED ? 1 : 0;
    return rc;
}

/* Removes this home's entries from one keeper's spool if another keeper holds them: anybody with
 * write access will copy them from there. If a removal fails, the next command tries again. */
static void unspool_entries_held_elsewhere(struct forwarder *fwd, size_t keeper_index)
{
    const struct sl_id *keeper = &fwd->vault->keepers[keeper_index].id;
    const struct sl_id no_group = { { 0 } };
    const uint32_t resting = sl_set_state_resting_disks(fwd->vault);
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&fwd->vault->sign_key, own_key);
    for (size_t i = 0; i < fwd->journal->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(fwd->journal, i);
        const struct sl_journal_session s = sl_journal_session_at(fwd->journal, e.session);
        struct sl_object name;
        if ((e.held_by & ~resting) == 0 || memcmp(s.summary.author, own_key, sizeof own_key) != 0)
            continue;
        if ((resting >> keeper_index & 1) != 0
                ? sl_disk_sets_session_has_roll(fwd->journal, e.session)
                : !s.needs_replication)
            continue;
        sl_object_derive_name_wrapped(&s.name_key, SL_OBJECT_ENTRY, keeper, e.number, 0, 0, &name);
        if (sl_spool_has(fwd->spool, keeper, false, &name))
            (void)sl_spool_dequeue(fwd->spool, SL_COPY_MISSING, &no_group, keeper, &name, NULL);
    }
}

/* Sends nothing if shards are spooled for this keeper. The entries of their roll are then spooled
 * too, and `safelight send` must send both together. */
static sl_rc send_spooled_to_keeper(struct forwarder *fwd, size_t keeper_index, struct sl_err *err)
{
    const struct sl_id *keeper = &fwd->vault->keepers[keeper_index].id;
    struct sl_object names[NAMES_PER_BATCH], last;
    size_t count = NAMES_PER_BATCH;

    for (bool first = true; count == NAMES_PER_BATCH; first = false) {
        SL_TRY(sl_spool_list_names(fwd->spool, keeper, false, first ? NULL : &last, names,
                                   NAMES_PER_BATCH, &count, err));
        if (count > 0 && names[0].kind != SL_OBJECT_ENTRY)
            return SL_OK;
        for (size_t i = 0; i < count; i++)
            SL_TRY(send_spooled_entry(fwd, keeper_index, &names[i], err));
        if (count > 0)
            last = names[count - 1];
    }
    return SL_OK;
}

/* Warns if an upload timed out although the keeper answered a moment ago. The warning appears at
 * once, because each timeout makes the user wait a long time. */
static void note_if_keeper_stalled(struct sl *sl, const struct forwarder *fwd, size_t keeper_index,
                                   uint64_t elapsed_ns, const struct sl_err *cause)
{
    if (!sl_connector_counts_as_timeout(&fwd->journal->handle_pool->connector, elapsed_ns))
        return;
    sl_production_mark_stalled(sl, keeper_index);
    sl_entry_writer_warn_unreachable(sl, fwd->vault, keeper_index, cause);
}

static void send_spooled_to_all(struct sl *sl, struct forwarder *fwd)
{
    const struct sl_os *os = sl_context_os(sl);

    for (size_t i = 0; i < fwd->vault->keeper_count && sl_check_cancelled(sl, NULL) == SL_OK; i++) {
        struct sl_err cause = { 0 };
        uint64_t start_ns = os->monotonic_ns(os->self);
        struct sl_keeper *k = fwd->journal->keepers[i].handle;
        if (k == NULL && (sl_set_state_resting_disks(fwd->vault) >> i & 1) != 0 &&
            !has_read_received_copy(fwd))
            unspool_entries_held_elsewhere(fwd, i);
        if (k == NULL || sl_vault_keeper_is_cancelled(fwd->vault, i))
            continue;
        k->may_use_entry_token = true;
        /* A failure needs no message here: `safelight status` counts what stays in the spool, and
         * `safelight send` reports why. */
        sl_rc rc = send_spooled_to_keeper(fwd, i, &cause);
        k->may_use_entry_token = false;
        if (rc == SL_E_RETRY)
            note_if_keeper_stalled(sl, fwd, i, os->monotonic_ns(os->self) - start_ns, &cause);
        else if (rc != SL_OK && !has_read_received_copy(fwd))
            unspool_entries_held_elsewhere(fwd, i);
    }
}

static void warn_of_unsent_entries(struct sl *sl, const struct sl_err *cause)
{
    sl_warn(sl, SL_TAG("data-waiting", .cause = cause),
            _("journal entries that were written on this machine earlier cannot be sent to the "
              "keepers yet: %s"),
            cause->text);
}

static bool has_spooled_objects(struct sl *sl, const struct sl_vault *v, struct sl_spool *spool)
{
    struct sl_err cause = { 0 };
    struct sl_object first;
    size_t count = 0;

    for (size_t i = 0; i < v->keeper_count && count == 0; i++)
        if (sl_spool_list_names(spool, &v->keepers[i].id, false, NULL, &first, 1, &count, &cause) !=
            SL_OK)
            warn_of_unsent_entries(sl, &cause);
    return count > 0;
}

bool sl_forward_spooled_entries(struct sl *sl, struct sl_production *prod, struct sl_journal *j)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    struct forwarder fwd = { .vault = prod->vault, .journal = j };
    struct sl_err cause = { 0 };
    unsigned unfinished = 0;

    if (sl_context_is_dry_run(sl))
        return false;
    if (sl_spool_open(prod->home, prod->vault, &spool, NULL) != SL_OK) {
        if (sl_spool_open_for_reading(prod->home, prod->vault, &spool, &cause) != SL_OK)
            warn_of_unsent_entries(sl, &cause);
        return false;
    }
    if (sl_spool_queue_leftover_batches(spool, &cause) != SL_OK)
        warn_of_unsent_entries(sl, &cause);
    if (!has_spooled_objects(sl, prod->vault, spool))
        return false;
    fwd.spool = spool;
    fwd.has_unfinished_rolls =
        sl_state_count_resume_files(prod->home, prod->vault, &unfinished, NULL) != SL_OK ||
        unfinished > 0;
    fwd.buffer = sl_put_buffer_new();
    if (fwd.buffer == NULL)
        return false;
    sl_connector_set_timeout(&j->handle_pool->connector, SL_TIMEOUT_INTERACTIVE);
    send_spooled_to_all(sl, &fwd);
    sl_connector_set_timeout(&j->handle_pool->connector, SL_TIMEOUT_TRANSFER);
    free(fwd.buffer);
    prod->sent += fwd.sent;
    return fwd.sent > 0;
}

/* ---- Copying entries to keepers that lack them ---- */

/* A withdrawal must not wait behind the thousands of entries of the rolls (AWAY-4). */
enum urgency { URGENT, ORDINARY, OF_A_ROLL };

struct copy_target {
    bool stopped;
    uint64_t spent_ns;
    uint64_t token_copies; /* how many more may use the entry token */
};

struct copier {
    struct sl *sl;
    struct sl_journal *journal;
    size_t copied;
    struct copy_target targets[SL_KEEPERS_MAX];
};

/* A withdrawal of consent is encrypted, and looks like any other entry about a testimony. */
static enum urgency urgency_of(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    if (e->kind == SL_ENTRY_TESTIMONY || e->kind == SL_ENTRY_REVOKED ||
        e->kind == SL_ENTRY_CHECK_IN)
        return URGENT;
    return e->kind == SL_ENTRY_PART || sl_disk_sets_session_has_roll(j, e->session) ? OF_A_ROLL
                                                                                    : ORDINARY;
}

/* An entry token's allowance is never renewed (KEEP-23), so half of it is left for people's own
 * entries. A server reports neither that allowance nor its use. Its quota is at least the free
 * space and the entries, and its listing shows what all key folders together have copied. */
static uint64_t count_allowed_token_copies(const struct sl_journal *j, size_t keeper_index)
{
    const uint64_t most = SL_KEEP_ENTRY_BYTES_MAX / SL_STORED_ENTRY_BYTES;
    struct sl_keeper *k = j->keepers[keeper_index].handle;
    uint64_t free_bytes = 0;

    if (k->kind->enable_entry_token == NULL ||
        sl_keeper_get_free_space(k, &free_bytes, NULL) != SL_OK)
        return 0;
    const uint64_t allowance =
        (free_bytes / SL_STORED_ENTRY_BYTES + sl_journal_count_listed_entries(j, keeper_index)) /
        SL_KEEP_ENTRY_QUOTA_DIVISOR;
    const uint64_t half = (allowance < most ? allowance : most) / 2;
    const uint64_t used = sl_entry_copy_count_later_names(j, keeper_index);
    return used < half ? half - used : 0;
}

static struct copy_target prepare_target(const struct copier *c, size_t keeper_index)
{
    const struct sl_journal_keeper *k = &c->journal->keepers[keeper_index];

    if (k->handle == NULL || k->behind == 0 || sl_production_stalled_recently(c->sl, keeper_index))
        return (struct copy_target){ .stopped = true };
    const uint64_t token_copies = count_allowed_token_copies(c->journal, keeper_index);
    return (struct copy_target){ .stopped = k->handle->read_only && token_copies == 0,
                                 .token_copies = token_copies };
}

/* The copying stops after a keeper's first failure. Another home may have write access there. */
static void copy_entry(struct copier *c, size_t keeper_index, struct sl_journal_entry *e)
{
    const struct sl_os *os = sl_context_os(c->sl);
    const struct sl_journal_keeper *k = &c->journal->keepers[keeper_index];
    struct copy_target *t = &c->targets[keeper_index];
    const uint64_t start_ns = os->monotonic_ns(os->self);

    k->handle->may_use_entry_token = t->token_copies > 0;
    const sl_rc rc = sl_journal_replicate_entry(c->journal, keeper_index, e, NULL);
    k->handle->may_use_entry_token = false;
    c->copied += rc == SL_OK ? 1 : 0;
    t->token_copies -= t->token_copies > 0 ? 1 : 0;
    t->spent_ns += os->monotonic_ns(os->self) - start_ns;
    t->stopped = rc != SL_OK || k->behind == 0 || (k->handle->read_only && t->token_copies == 0) ||
                 (sl_keeper_is_server_url(k->info->url) && t->spent_ns >= SERVER_NS_MAX);
}

static void copy_missing_entries(struct copier *c, enum urgency urgency)
{
    const struct sl_journal *j = c->journal;

    for (size_t keeper_index = 0; keeper_index < j->keeper_count; keeper_index++)
        for (size_t i = 0; i < j->entry_count && !c->targets[keeper_index].stopped; i++) {
            struct sl_journal_entry e = sl_journal_entry_at(j, i);
            if ((e.behind >> keeper_index & 1) == 0 || urgency_of(j, &e) != urgency)
                continue;
            if (c->copied == COPIES_PER_COMMAND_MAX || sl_check_cancelled(c->sl, NULL) != SL_OK)
                return;
            copy_entry(c, keeper_index, &e);
        }
}

bool sl_forward_to_keepers(struct sl *sl, struct sl_journal *j, uint32_t keepers)
{
    struct copier c = { .sl = sl, .journal = j };

    if (sl_context_is_dry_run(sl))
        return false;
    sl_connector_set_timeout(&j->handle_pool->connector, SL_TIMEOUT_INTERACTIVE);
    for (size_t i = 0; i < j->keeper_count; i++)
        c.targets[i] = (keepers >> i & 1) != 0 ? prepare_target(&c, i)
                                               : (struct copy_target){ .stopped = true };
    copy_missing_entries(&c, URGENT);
    copy_missing_entries(&c, ORDINARY);
    copy_missing_entries(&c, OF_A_ROLL);
    sl_connector_set_timeout(&j->handle_pool->connector, SL_TIMEOUT_TRANSFER);
    return c.copied > 0;
}

/* ---- Advice for an entry that reached no keeper ---- */

sl_rc sl_forward_append_advice_to_retry_error(sl_rc rc, const char *advice, struct sl_err *err)
{
    if (rc != SL_E_RETRY || err == NULL || strcmp(err->kind, "mail-reply-due") == 0)
        return rc;
    struct sl_err original = *err;
    return sl_fail_as(err, rc, SL_CAUSE(&original), _("%s\n  %s"), original.text, advice);
}
