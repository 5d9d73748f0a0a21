/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a short session of control entries, commits it to the spool in one step, and sends it to
 * the keepers.
 */
#include "entry_writing/entry_writer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "entry_writing/access_copies.h"
#include "format/control_bodies.h"
#include "home/entry_names.h"
#include "home/lost_keepers.h"
#include "journal/bundle.h"
#include "journal/mail.h"
#include "journal/news_count.h"
#include "journal/remembered.h"
#include "keeper/received.h"
#include "production/set_state.h"
#include "transfer/connector.h"
#include "transfer/put.h"
#include "transfer/received_reads.h"

/* Maximum number of stored entries in memory (16 MiB). A longer session is committed in several
 * steps, each with all copies of its entries. */
#define COMMIT_BATCH_MAX 256u

/* One entry, with its object name and its copy for each keeper. */
struct queued_entry {
    struct sl_object names[SL_KEEPERS_MAX];
    struct sl_id group;
    uint8_t *stored_entries; /* one copy per keeper; NULL once they are committed to the spool */
    uint32_t absent;         /* bit mask of the keepers for which a forwarded entry has no copy */
};

struct sl_entry_writer {
    struct sl *sl;
    struct sl_home *home;         /* the key folder; borrowed from the caller */
    const struct sl_vault *vault; /* the production's keys and keepers; borrowed from the caller */
    struct sl_connector connector;
    struct sl_spool *spool;
    struct sl_session_writer *session_writer;
    struct queued_entry *entries;
    size_t count, capacity;
    size_t committed; /* number of entries that are already durable in the spool */
    /* Bit mask of the keepers where this person may not write. Other people's commands copy the
     * entries there. */
    uint32_t refused;
    struct sl_err refusal;
    uint32_t not_awaited; /* disks of full or spare sets that did not take the entries */
    uint32_t in_received; /* bit mask of the keepers whose received copy has all entries */
    uint32_t stored;      /* bit mask of the keepers that took all entries */
    uint32_t access_kind; /* of a recovery record, a revocation, or a grant to another person */
    bool adds_keeper;     /* the older disks must learn of it (ARREST-7) */
    bool by_mail;         /* no keeper is reachable, and the entries go into a reply file */
    struct sl_entry_set written; /* entries that the home will remember once a keeper has them */
    struct sl_buf bundle; /* the author's bundle, stored with a testimony or a recovery record */
    struct sl_view bundle_rest; /* the part of `bundle` that is not written yet */
};

void sl_entry_writer_free(struct sl_entry_writer *writer)
{
    if (writer == NULL)
        return;
    sl_spool_free(writer->spool);
    sl_session_writer_free(writer->session_writer);
    for (size_t i = writer->committed; i < writer->count; i++)
        free(writer->entries[i].stored_entries);
    free(writer->entries);
    sl_entry_set_clear(&writer->written);
    sl_buf_clear(&writer->bundle);
    free(writer);
}

void sl_entry_writer_session_key(const struct sl_entry_writer *writer,
                                 uint8_t ret[SL_SIGN_PUBLIC_BYTES])
{
    memcpy(ret, writer->session_writer->session.session, SL_SIGN_PUBLIC_BYTES);
}

const struct sl_entry_set *sl_entry_writer_get_written(const struct sl_entry_writer *writer)
{
    return &writer->written;
}

/* Adds an entry that has only a journal body, which every member can read. */
static sl_rc add_journal_body_entry(struct sl_entry_writer *writer, uint32_t kind,
                                    const struct sl_buf *body, struct sl_err *err)
{
    const struct sl_entry_content content = { .kind = kind, .journal_body = sl_buf_view(body) };

    return sl_entry_writer_add(writer, &content, err);
}

static sl_rc add_session_start_entry(struct sl_entry_writer *writer, enum sl_role role,
                                     struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_session_start_body opened = { .role = role };

    SL_TRY(sl_session_start_body_write(&opened, &body, err));
    return add_journal_body_entry(writer, SL_ENTRY_OPENED, &body, err);
}

/* A session that writes a testimony or a recovery record must store its author's bundle. The first
 * piece goes into the OPENED entry (BUNDLE-4). */
static sl_rc add_session_start_with_bundle(struct sl_entry_writer *writer, bool for_vote,
                                           struct sl_err *err)
{
    const struct sl_vault *v = writer->vault;
    const struct sl_reporter reporter = sl_context_reporter(writer->sl);
    const struct sl_bundle_args bundle_args = { writer->home,
                                                v,
                                                &reporter,
                                                .lockers = v->lockers,
                                                .locker_count = for_vote ? 0 : v->locker_count,
                                                .for_vote = for_vote };

    writer->bundle = sl_buf_upto(SL_BUNDLE_BYTES_MAX);
    SL_TRY(sl_bundle_append_encrypted_for_own_key(&bundle_args, &writer->bundle, err));
    writer->bundle_rest = sl_buf_view(&writer->bundle);
    return add_session_start_entry(writer, v->role, err);
}

static sl_rc begin_session(struct sl_entry_writer *writer, const struct sl_journal *j,
                           const struct sl_name_key *name_key, struct sl_err *err)
{
    struct sl_session_head heads[SL_HEADS_MAX];
    size_t count = 0;

    sl_session_writer_free(SL_TAKE(writer->session_writer));
    SL_TRY(sl_session_writer_new_with_name_key(sl_context_os(writer->sl), writer->vault, name_key,
                                               &writer->session_writer, err));
    if (j == NULL)
        return SL_OK;
    SL_TRY(sl_journal_list_heads(j, heads, &count, err));
    return sl_session_writer_set_heads(writer->session_writer, heads, count, err);
}

static sl_rc create_entry_writer(struct sl *sl, struct sl_home *home, const struct sl_vault *v,
                                 const struct sl_journal *j, const struct sl_name_key *name_key,
                                 struct sl_entry_writer **ret, struct sl_err *err)
{
    SL_AUTO_FREE(entry_writer) *writer = calloc(1, sizeof *writer);

    SL_TRY(sl_check_alloc(writer, err));
    if (j != NULL && v->role == SL_ROLE_ADMIN && sl_production_is_own_key_revoked(v, j))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("key-revoked"),
                          _("the trustees have appointed a new administrator, who revoked this key "
                            "folder's key: nobody would trust its entries"));
    writer->sl = sl;
    writer->home = home;
    writer->vault = v;
    writer->by_mail = j != NULL && sl_journal_is_from_mail(j);
    SL_TRY(sl_spool_open(home, v, &writer->spool, err));
    SL_TRY(begin_session(writer, j, name_key, err));
    *ret = SL_TAKE(writer);
    return SL_OK;
}

sl_rc sl_entry_writer_open(struct sl *sl, struct sl_home *home, const struct sl_vault *v,
                           const struct sl_journal *j, bool is_setup, struct sl_entry_writer **ret,
                           struct sl_err *err)
{
    SL_AUTO_FREE(entry_writer) *writer = NULL;

    SL_TRY(create_entry_writer(sl, home, v, j, NULL, &writer, err));
    if (!is_setup)
        SL_TRY(add_session_start_entry(writer, v->role, err));
    *ret = SL_TAKE(writer);
    return SL_OK;
}

sl_rc sl_entry_writer_open_with_name_key(struct sl *sl, struct sl_home *home,
                                         const struct sl_vault *v, const struct sl_journal *j,
                                         const struct sl_name_key *name_key,
                                         struct sl_entry_writer **ret, struct sl_err *err)
{
    SL_AUTO_FREE(entry_writer) *writer = NULL;

    SL_TRY(create_entry_writer(sl, home, v, j, name_key, &writer, err));
    SL_TRY(add_session_start_with_bundle(writer, false, err));
    *ret = SL_TAKE(writer);
    return SL_OK;
}

sl_rc sl_entry_writer_open_date_only(struct sl *sl, struct sl_home *home, const struct sl_vault *v,
                                     const struct sl_journal *j, struct sl_entry_writer **ret,
                                     struct sl_err *err)
{
    SL_AUTO_FREE(entry_writer) *writer = NULL;

    SL_TRY(create_entry_writer(sl, home, v, j, NULL, &writer, err));
    writer->session_writer->round_to_day = true;
    SL_TRY(add_session_start_with_bundle(writer, false, err));
    *ret = SL_TAKE(writer);
    return SL_OK;
}

/* Stores all entries that were added since the last commit in the spool, in one atomic step. */
static sl_rc commit_to_spool(struct sl_entry_writer *writer, struct sl_err *err)
{
    size_t keepers = writer->vault->keeper_count, count = 0;
    struct sl_spool_entry *entries =
        calloc((writer->count - writer->committed) * keepers + 1, sizeof *entries);

    SL_TRY(sl_check_alloc(entries, err));
    for (size_t i = writer->committed; i < writer->count; i++)
        for (size_t k = 0; k < keepers; k++)
            if (!sl_vault_keeper_is_lost(writer->vault, k) &&
                (writer->entries[i].absent >> k & 1) == 0)
                entries[count++] =
                    (struct sl_spool_entry){ writer->vault->keepers[k].id, writer->entries[i].group,
                                             writer->entries[i].names[k],
                                             writer->entries[i].stored_entries +
                                                 k * SL_STORED_ENTRY_BYTES };
    sl_rc rc = sl_spool_put_batch(writer->spool, entries, count, err);
    free(entries);
    for (; rc == SL_OK && writer->committed < writer->count; writer->committed++)
        free(SL_TAKE(writer->entries[writer->committed].stored_entries));
    return rc;
}

sl_rc sl_entry_writer_queue_forwarded(struct sl_entry_writer *writer,
                                      struct sl_encrypted_entry *entry, uint32_t skipped_keepers,
                                      struct sl_err *err)
{
    void *at = writer->entries;

    SL_TRY(sl_array_grow(&at, writer->count, &writer->capacity, sizeof *writer->entries, err));
    writer->entries = at;
    struct queued_entry *queued = &writer->entries[writer->count++];
    memcpy(queued->names, entry->names, sizeof queued->names);
    sl_id_generate(&queued->group);
    queued->stored_entries = SL_TAKE(entry->copies);
    queued->absent = skipped_keepers;
    return (writer->count - writer->committed) * entry->count < COMMIT_BATCH_MAX
               ? SL_OK
               : commit_to_spool(writer, err);
}

sl_rc sl_entry_writer_commit_to_spool(struct sl_entry_writer *writer, struct sl_err *err)
{
    return writer->committed < writer->count ? commit_to_spool(writer, err) : SL_OK;
}

static sl_rc queue_entry(struct sl_entry_writer *writer, const struct sl_entry_args *args,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(encrypted_entry) out = { 0 };

    SL_TRY(sl_session_writer_make_entry(writer->session_writer, args, &out, err));
    if (writer->vault->journal_identity != NULL)
        SL_TRY(sl_remembered_decrypt_into_set(writer->vault, out.copies, &writer->written, err));
    return sl_entry_writer_queue_forwarded(writer, &out, 0, err);
}

sl_rc sl_entry_writer_add_salted(struct sl_entry_writer *writer, uint32_t kind,
                                 struct sl_view salted, const uint8_t hash[SL_SHA256_BYTES],
                                 struct sl_err *err)
{
    struct sl_entry_args args = { .kind = kind, .journal_body = salted };

    memcpy(args.journal_body_hash, hash, sizeof args.journal_body_hash);
    return queue_entry(writer, &args, err);
}

static bool is_grant_to_other_person(const struct sl_vault *v,
                                     const struct sl_entry_content *content)
{
    struct sl_grant_journal_body grant;
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&v->sign_key, own_key);
    return content->kind == SL_ENTRY_GRANT &&
           sl_grant_journal_body_read(content->journal_body, &grant, NULL) == SL_OK &&
           memcmp(grant.grantee, own_key, sizeof own_key) != 0;
}

sl_rc sl_entry_writer_add(struct sl_entry_writer *writer, const struct sl_entry_content *content,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encrypted = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       salted = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_entry_args args = { .kind = content->kind, .file_key = content->file_key };

    writer->adds_keeper |= content->kind == SL_ENTRY_KEEPER;
    if (content->kind == SL_ENTRY_RECOVERY_RECORD || content->kind == SL_ENTRY_REVOKED ||
        is_grant_to_other_person(writer->vault, content))
        writer->access_kind = content->kind;
    if (content->kind == SL_ENTRY_OPENED)
        (void)sl_bundle_attach_next_piece(&writer->bundle_rest, &args);
    if (content->body.len > 0) {
        SL_TRY(sl_stored_entry_encrypt_body(content->body, content->recipients,
                                            content->recipient_count, &encrypted, args.body_hash,
                                            err));
        args.encrypted_body = sl_buf_view(&encrypted);
    }
    if (content->journal_body.len > 0) {
        SL_TRY(
            sl_stored_entry_salt_body(content->journal_body, &salted, args.journal_body_hash, err));
        if (content->journal_body_salt != NULL) {
            memcpy(salted.at, content->journal_body_salt, SL_SALT_BYTES);
            sl_sha256_of(sl_buf_view(&salted), args.journal_body_hash);
        }
        args.journal_body = sl_buf_view(&salted);
    }
    return queue_entry(writer, &args, err);
}

sl_rc sl_entry_writer_add_author(struct sl_entry_writer *writer,
                                 const uint8_t key[SL_SIGN_PUBLIC_BYTES], enum sl_role role,
                                 const char *alias, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_author_body author = { .role = role };

    memcpy(author.key, key, sizeof author.key);
    (void)snprintf(author.alias, sizeof author.alias, "%s", alias);
    SL_TRY(sl_author_body_write(&author, &body, err));
    return add_journal_body_entry(writer, SL_ENTRY_AUTHOR, &body, err);
}

static sl_rc end_session(struct sl_entry_writer *writer, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_session_end_body closed = { 0 };

    for (struct sl_entry_args args = { .kind = SL_ENTRY_BUNDLE };
         sl_bundle_attach_next_piece(&writer->bundle_rest, &args);)
        SL_TRY(queue_entry(writer, &args, err));
    SL_TRY(sl_session_end_body_write(&closed, &body, err));
    return add_journal_body_entry(writer, SL_ENTRY_CLOSED, &body, err);
}

/* PLIST-10. After a failure the entries still go into parcels, but later. */
static void record_urgent_names(const struct sl_entry_writer *writer)
{
    const struct sl_session_writer *session = writer->session_writer;
    struct sl_err cause = { 0 };

    if (sl_entry_names_record_urgent(writer->home, writer->vault, &session->name_key,
                                     session->next_number, &cause) != SL_OK)
        sl_warn(writer->sl, SL_CAUSE(&cause), "%s", cause.text);
}

sl_rc sl_entry_writer_commit(struct sl_entry_writer *writer, struct sl_err *err)
{
    SL_TRY(end_session(writer, err));
    if (writer->vault->journal_identity == NULL)
        record_urgent_names(writer);
    return commit_to_spool(writer, err);
}

static sl_rc create_keeper_folders_for_entries(const struct sl_entry_writer *writer, size_t slot,
                                               struct sl_keeper *k, struct sl_err *err)
{
    struct sl_object *names = calloc(writer->count + 1, sizeof *names);

    SL_TRY(sl_check_alloc(names, err));
    for (size_t i = 0; i < writer->count; i++)
        names[i] = writer->entries[i].names[slot];
    sl_rc rc = sl_keeper_create_folders_for_puts(k, names, writer->count, err);
    free(names);
    return rc;
}

/* People who share a received copy can exchange requests and answers through it. The entries stay
 * in the spool, and the keeper counts as unreachable. */
static sl_rc store_in_received_copy_then_fail(struct sl_entry_writer *writer, size_t slot,
                                              struct sl_spool *spool, struct sl_keeper *k,
                                              struct sl_put_buffer *buffer, struct sl_err *err)
{
    bool stored = true;

    for (size_t i = 0; i < writer->count && stored; i++) {
        const struct sl_object *name = &writer->entries[i].names[slot];
        struct sl_view bytes;
        struct sl_id group;
        stored = sl_spool_read_and_verify(spool, &writer->vault->keepers[slot].id, false, name,
                                          buffer->object, &bytes, &group, NULL) == SL_OK &&
                 sl_keeper_put_in_received(k, name, bytes, NULL) == SL_OK;
    }
    if (stored)
        __atomic_fetch_or(&writer->in_received, 1u << slot, __ATOMIC_RELAXED);
    return sl_keeper_fail_only_received_copy(k->display_name, SL_E_RETRY, err);
}

/* Slot i of a session is keeper i of the vault. Calls for different keepers may run in parallel, so
 * each has its own spool handle and buffer. */
static sl_rc send_entries_to_keeper(void *ctx, size_t slot, unsigned worker, struct sl_err *err)
{
    struct sl_entry_writer *writer = ctx;
    SL_AUTO_FREE(keeper) *k = NULL;
    SL_AUTO_FREE(spool) *spool = NULL;
    struct sl_put_buffer *buffer = sl_put_buffer_new();
    enum sl_copy_state copy_state;

    (void)worker;
    if (buffer == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate %zu bytes"), sizeof *buffer);
    sl_rc rc = sl_connector_open_keeper(&writer->connector, slot, &k, err);
    if (rc == SL_OK)
        rc = sl_spool_clone_handle(writer->spool, &spool, err);
    if (rc == SL_OK && k->is_received)
        rc = store_in_received_copy_then_fail(writer, slot, spool, k, buffer, err);
    if (rc == SL_OK) {
        k->may_use_entry_token = true;
        rc = create_keeper_folders_for_entries(writer, slot, k, err);
    }
    for (size_t i = 0; i < writer->count && rc == SL_OK; i++)
        rc = sl_put_move_from_spool(spool, k, &writer->vault->keepers[slot].id,
                                    &writer->entries[i].names[slot], buffer, &copy_state, err);
    free(buffer);
    return rc;
}

static void report_unreachable(const struct sl *sl, enum sl_level level, const char *alias,
                               const struct sl_err *cause)
{
    sl_log_as(sl, level, SL_TAG("keeper-spooled", .keeper = alias, .cause = cause),
              _("keeper '%s': %s\n"
                "  its data is waiting in the spool; send it later with: safelight send"),
              alias, cause->text);
}

void sl_entry_writer_warn_unreachable(const struct sl *sl, const struct sl_vault *v,
                                      size_t keeper_index, const struct sl_err *cause)
{
    report_unreachable(sl, SL_LEVEL_WARNING, v->keepers[keeper_index].alias, cause);
}

static enum sl_level level_for_keeper_that_lacks_entries(const struct sl_entry_writer *writer,
                                                         size_t keeper, sl_rc rc,
                                                         const struct sl_err *cause)
{
    const struct sl_vault *v = writer->vault;

    if (rc != SL_E_RETRY)
        return SL_LEVEL_WARNING;
    /* A keeper is being filled from parcels, so the old keepers are in another country. */
    if (sl_received_copy_read_policy(v) == SL_RECEIVED_ALWAYS &&
        sl_received_settings_of(v)->announced)
        return SL_LEVEL_DETAIL;
    if (sl_keeper_is_server_url(v->keepers[keeper].url))
        return SL_LEVEL_WARNING;
    /* Readers of the disks ask the servers too (AWAY-3), unless they do not know of one yet. */
    if ((writer->stored & sl_news_count_servers(v)) != 0 && !writer->adds_keeper &&
        sl_meaning_has_kind(&cause->meaning, "disk-gone"))
        return SL_LEVEL_DETAIL;
    /* During a shoot, one disk is always elsewhere (SHOOT-4). */
    return __builtin_popcount(writer->stored) > v->need ? SL_LEVEL_INFO : SL_LEVEL_WARNING;
}

/* Sends to all keepers in parallel, or one after another if all are local folders, which never
 * cause a long wait. Returns whether at least one keeper stored every entry. */
static bool send_to_all_keepers(struct sl_entry_writer *writer)
{
    const uint32_t resting = sl_set_state_resting_disks(writer->vault);
    uint32_t stored = 0;
    bool any_spooled = false;
    struct sl_connector_query query = { .workers_per_keeper = 1,
                                        .max_threads = 1,
                                        .query_keeper = send_entries_to_keeper,
                                        .ctx = writer };
    struct sl_connector_results results;

    for (size_t i = 0; i < writer->vault->keeper_count; i++) {
        if (sl_vault_keeper_is_lost(writer->vault, i))
            continue;
        query.keepers |= 1u << i;
        if (sl_keeper_is_server_url(writer->vault->keepers[i].url))
            query.max_threads = SL_KEEPERS_MAX;
    }
    sl_connector_query_keepers(&writer->connector, &query, &results);
    for (size_t i = 0; i < writer->vault->keeper_count; i++)
        stored |= results.rc[i] == SL_OK ? query.keepers & 1u << i : 0;
    writer->stored = stored;
    writer->not_awaited = stored != 0 ? resting & query.keepers & ~stored : 0;
    for (size_t i = 0; i < writer->vault->keeper_count; i++) {
        sl_rc rc = results.rc[i];
        if (rc == SL_OK || rc == SL_E_CANCELLED || ((writer->vault->lost | resting) >> i & 1) != 0)
            continue;
        if (rc != SL_E_RETRY && writer->vault->role != SL_ROLE_ADMIN) {
            writer->refused |= 1u << i;
            writer->refusal = results.cause[i];
            continue;
        }
        report_unreachable(writer->sl,
                           level_for_keeper_that_lacks_entries(writer, i, rc, &results.cause[i]),
                           writer->vault->keepers[i].alias, &results.cause[i]);
        any_spooled = true;
    }
    if (any_spooled)
        sl_spool_warn_if_in_memory(writer->home, writer->vault, writer->connector.reporter);
    return stored != 0;
}

/* Any member's command copies the entries to a stored disk when it is connected again. If an entry
 * cannot be removed from the spool now, the next command removes it. */
static void unspool_for_resting_disks(struct sl_entry_writer *writer)
{
    const struct sl_id no_group = { { 0 } };

    for (size_t k = 0; k < writer->vault->keeper_count; k++) {
        const struct sl_id *keeper = &writer->vault->keepers[k].id;
        for (size_t i = 0; (writer->not_awaited >> k & 1) != 0 && i < writer->count; i++)
            if (sl_spool_has(writer->spool, keeper, false, &writer->entries[i].names[k]))
                (void)sl_spool_dequeue(writer->spool, SL_COPY_MISSING, &no_group, keeper,
                                       &writer->entries[i].names[k], NULL);
    }
}

uint32_t sl_entry_writer_lacking_keepers(const struct sl_entry_writer *writer)
{
    return sl_session_slot_mask(writer->vault->keeper_count) &
           ~(writer->stored | writer->vault->lost);
}

static void report_keepers_without_access_entry(const struct sl_entry_writer *writer)
{
    const uint32_t lacking = sl_entry_writer_lacking_keepers(writer);

    if (writer->access_kind == 0 || lacking == 0)
        return;
    sl_access_copies_note_lacking(writer->home, writer->vault,
                                  writer->session_writer->session.session, lacking);
    if (writer->stored != 0 && writer->access_kind != SL_ENTRY_REVOKED)
        sl_access_copies_warn(writer->sl, writer->vault, writer->access_kind, lacking);
}

sl_rc sl_entry_writer_send(struct sl_entry_writer *writer, struct sl_err *err)
{
    struct sl_reporter reporter = sl_context_reporter(writer->sl);

    SL_TRY(sl_spool_claim_batches(writer->spool, err));
    sl_connector_init(&writer->connector, sl_context_os(writer->sl), writer->vault,
                      SL_TIMEOUT_INTERACTIVE);
    writer->connector.reporter = &reporter;
    if (!writer->by_mail && send_to_all_keepers(writer))
        sl_remembered_save_own_entries(writer->home, writer->vault, &writer->written, &reporter);
    sl_connector_clear(&writer->connector);
    struct sl_err cause = { 0 };
    /* A warning is enough, because the entries remain in the spool as a batch. */
    if (sl_spool_queue_unsent_batch_rows(writer->spool, &cause) != SL_OK)
        sl_warn(writer->sl, SL_CAUSE(&cause), "%s", cause.text);
    unspool_for_resting_disks(writer);
    report_keepers_without_access_entry(writer);
    SL_TRY(sl_check_cancelled(writer->sl, err));
    if (sl_spool_tidy(writer->spool, &cause) != SL_OK)
        sl_warn(writer->sl, SL_CAUSE(&cause), "%s", cause.text);
    return SL_OK;
}

/* Returns whether at least one keeper has the entry. If so, the entry is removed from the spool for
 * the keepers that refused it. */
static bool unspool_refused_if_delivered(struct sl_entry_writer *writer,
                                         const struct queued_entry *queued)
{
    const struct sl_keeper_info *keepers = writer->vault->keepers;
    const struct sl_id no_group = { { 0 } };
    size_t undelivered = 0, count = writer->vault->keeper_count;

    for (size_t i = 0; i < count; i++)
        undelivered += sl_vault_keeper_is_lost(writer->vault, i) ||
                       (queued->absent >> i & 1) != 0 ||
                       sl_spool_has(writer->spool, &keepers[i].id, false, &queued->names[i]);
    /* If the entry cannot be removed from the spool now, the next command removes it. */
    for (size_t i = 0; i < count && undelivered < count; i++)
        if ((writer->refused >> i & 1) != 0)
            (void)sl_spool_dequeue(writer->spool, SL_COPY_MISSING, &no_group, &keepers[i].id,
                                   &queued->names[i], NULL);
    return undelivered < count;
}

sl_rc sl_entry_writer_fail_unsent(const struct sl_err *cause, struct sl_err *err)
{
    const char *reason = cause != NULL ? cause->text : "";

    return sl_fail_as(err, SL_E_RETRY, SL_TAG("data-waiting", .cause = cause),
                      _("this has not reached any keeper yet%s%.*s\n"
                        "  the journal entry is saved here, and the next command will send it; or "
                        "run: safelight send"),
                      reason[0] != '\0' ? ": " : "", (int)strcspn(reason, "\n"), reason);
}

sl_rc sl_entry_writer_check_delivered(struct sl_entry_writer *writer, struct sl_err *err)
{
    if (writer->by_mail) {
        return sl_fail_as(
            err, SL_E_RETRY, SL_TAG("only-saved-here", .code = "mail-reply-due"),
            _("this is saved in your key folder, but nobody else has it yet\n"
              "  when you have finished, write a reply file and send it back: safelight "
              "mail reply --out FILE"));
    }
    for (size_t i = 0; i < writer->count; i++) {
        if (unspool_refused_if_delivered(writer, &writer->entries[i]))
            continue;
        if (writer->in_received == 0)
            return sl_entry_writer_fail_unsent(&writer->refusal, err);
        sl_warn(
            writer->sl, SL_TAG("only-saved-here"), "%s",
            _("this is stored only in the copy from parcels: it does not travel back, and only "
              "people who read that folder see it\n"
              "  to reach the others, send them a journal file: safelight mail make --out FILE"));
        break;
    }
    return SL_OK;
}

/* The bundle has a session of its own. Other bundles enclose the session of the vote, which they
 * could not do if its first entry had a body (BUNDLE-5). */
static sl_rc add_bundle_before_vote(struct sl_entry_writer *writer, const struct sl_journal *j,
                                    struct sl_err *err)
{
    SL_TRY(add_session_start_with_bundle(writer, true, err));
    SL_TRY(end_session(writer, err));
    sl_entry_set_clear(&writer->written);
    return begin_session(writer, j, NULL, err);
}

sl_rc sl_entries_publish(struct sl *sl, struct sl_production *prod, const struct sl_journal *j,
                         const struct sl_entry_content *entries, size_t count, struct sl_err *err)
{
    return sl_entries_publish_counted(sl, prod, j, entries, count, NULL, err);
}

sl_rc sl_entries_publish_counted(struct sl *sl, struct sl_production *prod,
                                 const struct sl_journal *j, const struct sl_entry_content *entries,
                                 size_t count, uint32_t *stored, struct sl_err *err)
{
    SL_AUTO_FREE(entry_writer) *writer = NULL;

    SL_TRY(create_entry_writer(sl, prod->home, prod->vault, j, NULL, &writer, err));
    if (count > 0 && entries[0].kind == SL_ENTRY_VOTE && j != NULL &&
        sl_bundle_is_needed_with_vote(j))
        SL_TRY(add_bundle_before_vote(writer, j, err));
    SL_TRY(add_session_start_entry(writer, prod->vault->role, err));
    for (size_t i = 0; i < count; i++)
        SL_TRY(sl_entry_writer_add(writer, &entries[i], err));
    SL_TRY(sl_entry_writer_commit(writer, err));
    SL_TRY(sl_entry_writer_send(writer, err));
    SL_TRY(sl_entry_writer_check_delivered(writer, err));
    if (stored != NULL)
        *stored = writer->stored;
    return SL_OK;
}

sl_rc sl_entry_writer_authorise_kit(struct sl *sl, struct sl_production *prod,
                                    const struct sl_journal *j, struct sl_vault *kit,
                                    const char *alias, struct sl_err *err)
{
    SL_AUTO_FREE(entry_writer) *writer = NULL;
    uint8_t key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&kit->sign_key, key);
    SL_TRY(sl_entry_writer_open(sl, prod->home, prod->vault, j, false, &writer, err));
    SL_TRY(sl_entry_writer_add_author(writer, key, SL_ROLE_CAPTURE, alias, err));
    SL_TRY(sl_entry_writer_commit(writer, err));
    SL_TRY(sl_entry_writer_send(writer, err));
    const struct sl_bundle_args bundle_args = { prod->home, prod->vault, &prod->reporter,
                                                .unsent = &writer->written };
    return sl_bundle_make_for_machine(&bundle_args, kit, err);
}
