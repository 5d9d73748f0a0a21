/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks the delivery of shards. When every shard of a part is at its keeper or in the spool, the
 * part becomes a journal entry. The entry is first saved locally, in one atomic file together with
 * the resume state, and then sent to every keeper. One thread writes the parts in order, without
 * blocking any upload queue.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/bundle.h"
#include "offload/internal.h"

/* ---- sending entries ---- */

/* Neither the keeper nor the spool takes what the keeper should hold: this run stops. What was
 * written stays, and the same offload goes on once there is room. With the gate held. */
static sl_rc no_place(const struct offload *o, unsigned seat, struct sl_err *err)
{
    const char *alias = o->seats[seat].info->alias;

    return sl_fail(
        err, SL_E_SYSTEM,
        _("the data for keeper '%s' can be stored neither at the keeper nor in the spool\n"
          "  do not format the card; free some space and run the same offload again, or leave the "
          "keeper out with --without %s\n"
          "  the spool: %s\n"
          "  the keeper: %s"),
        alias, alias, sl_sending_spool_trouble(o->sending),
        sl_sending_lane(o->sending, seat)->trouble);
}

/* Its slips go through the lanes like shards. They are in the state until the next one is saved,
 * and that waits until each is at its keeper or in the spool. */
sl_rc sl_offload_send_entry(struct offload *o, struct sl_entry_out *entry, struct sl_err *err)
{
    struct sl_load l = { .kind = SL_OBJECT_SLIP,
                         .number = entry->number,
                         .names = &o->session->names,
                         .memory = entry->slips };

    for (size_t i = 0; i < o->seat_count; i++)
        l.to[i].pieces[0] = (struct sl_view){ entry->slips + i * SL_SLIP_BYTES, SL_SLIP_BYTES };
    SL_TRY(sl_sending_give(o->sending, &l, err));
    entry->slips = NULL;
    return SL_OK;
}

sl_rc sl_account_settle(struct offload *o, struct sl_err *err)
{
    sl_rc rc = sl_sending_settle(o->sending, err);

    sl_gate_lock(o->gate);
    for (unsigned i = 0; i < o->seat_count && rc == SL_OK; i++)
        if (sl_sending_lane(o->sending, i)->given == SL_HELD_LACKS)
            rc = no_place(o, i, err);
    sl_gate_unlock(o->gate);
    return rc;
}

/* ---- what waits in the spool, or should ---- */

/* A weak proof, or none, counts against its keeper as long as this roll is not done; not one of a
 * session that holds nothing of it. */
static void note_weak(struct offload *o)
{
    sl_gate_lock(o->gate); /* lanes are at the next part */
    for (size_t i = 0; i < o->seat_count && !o->only_words; i++) {
        const struct sl_lane *l = sl_sending_lane(o->sending, i);
        o->state.weak |= l->given == SL_HELD_MEMORY ? 1u << l->place : 0;
        o->state.took |= l->given == SL_HELD_TAKEN ? 1u << l->place : 0;
    }
    sl_gate_unlock(o->gate);
}

sl_rc sl_account_owe(struct offload *o, const struct sl_id *keeper, const struct sl_object *name,
                     struct sl_err *err)
{
    struct owed one = { .keeper = *keeper, .kind = (uint8_t)name->kind };

    memcpy(one.name, name->name, sizeof one.name);
    return sl_buf_put(&o->owed, (struct sl_view){ (const uint8_t *)&one, sizeof one }, err);
}

static sl_rc note_waiting(struct offload *o, struct sl_view list, struct sl_err *err)
{
    const struct owed *owed = (const struct owed *)list.at;
    size_t count = list.len / sizeof *owed;
    struct sl_fact *facts = calloc(count, sizeof *facts);

    SL_TRY(sl_have(facts, err));
    for (size_t i = 0; i < count; i++)
        facts[i] =
            (struct sl_fact){ SL_HELD_WAITS, &owed[i].keeper, SL_THING_OBJECT, owed[i].name };
    sl_rc rc = sl_ledger_note(o->ledger, facts, count, err);
    free(facts);
    return rc;
}

/* Lanes go on meanwhile: what is written down is a copy. */
sl_rc sl_account_save_owed(struct offload *o, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) now = sl_buf_upto(SIZE_MAX / 2);

    sl_gate_lock(o->gate);
    struct sl_view fresh = { o->owed.at, o->owed.len - o->owed_saved };
    if (fresh.len > 0)
        fresh.at += o->owed_saved;
    sl_rc rc = sl_buf_put(&now, fresh, err);
    sl_gate_unlock(o->gate);
    SL_TRY(rc);
    if (now.len == 0)
        return SL_OK;
    SL_TRY(note_waiting(o, sl_buf_view(&now), err));
    o->owed_saved += now.len;
    o->state.owed = 0;
    return sl_ledger_stands(o->ledger, &o->state.noted_to, err);
}

/* Of what one run gave its keepers, all that went into the spool first. */
static sl_rc recall_kind(struct offload *o, const struct sl_name_key *names,
                         enum sl_object_kind kind, uint64_t count, struct sl_err *err)
{
    for (size_t i = 0; i < o->seat_count; i++) {
        const struct sl_keeper_info *info = o->seats[i].info;
        uint8_t shard = kind == SL_OBJECT_FULL ? info->shard : 0;
        for (uint64_t each = 0; each < count * SL_ATTEMPTS_MAX; each++) {
            enum sl_held held;
            struct sl_object name;
            sl_object_of(names, kind, &info->id, each / SL_ATTEMPTS_MAX, shard,
                         (uint32_t)(each % SL_ATTEMPTS_MAX), &name);
            if (sl_ledger_find(o->ledger, SL_AMONG(SL_HELD_WAITS), &info->id, SL_THING_OBJECT,
                               name.name, &held, NULL) &&
                held == SL_HELD_WAITS)
                SL_TRY(sl_account_owe(o, &info->id, &name, err));
        }
    }
    return SL_OK;
}

/* Names are made again from the sessions' keys: no list of them lies in this home. */
static sl_rc recall_all(struct offload *o, struct sl_err *err)
{
    size_t sessions = sl_state_sessions(&o->state);

    for (size_t i = 0; i < sessions; i++) {
        struct sl_name_key names = { NULL };
        uint64_t packs = 0, entries = 0;
        SL_TRY(sl_state_session(&o->state, i, &names, &packs, &entries, err));
        entries = i + 1 == sessions ? o->state.entries : entries;
        sl_rc rc = recall_kind(o, &names, SL_OBJECT_FULL, packs, err);
        if (rc == SL_OK)
            rc = recall_kind(o, &names, SL_OBJECT_SLIP, entries, err);
        sl_secret_free(names.bytes);
        SL_TRY(rc);
    }
    return SL_OK;
}

sl_rc sl_account_recall(struct offload *o, struct sl_err *err)
{
    const struct sl_ledger_mark mark = { o->state.noted_from, o->state.noted_to };

    if (o->state.owed > 0) { /* of release 0.1: it becomes rows with the next state */
        SL_TRY(sl_ledger_stands(o->ledger, &o->state.noted_from, err));
        o->state.noted_to = o->state.noted_from;
        return sl_state_load_owed(o->place, o->state.owed, &o->owed, err);
    }
    if (!sl_ledger_has_all(o->ledger, &mark))
        return sl_fail(err, SL_E_BROKEN,
                       _("the key folder's record of which data was waiting in the spool is lost"));
    if (mark.from != mark.to)
        SL_TRY(recall_all(o, err));
    o->owed_saved = o->owed.len;
    return SL_OK;
}

static void judge_owed(struct offload *o, const struct owed *one)
{
    struct sl_object name = { .kind = (enum sl_object_kind)one->kind };

    memcpy(name.name, one->name, sizeof name.name);
    for (size_t i = 0; i < o->seat_count; i++) {
        const struct known *s = &o->seats[i];
        uint32_t place = 1u << s->lane.place;
        if (!sl_id_same(&s->info->id, &one->keeper) || (o->state.kept & place) == 0)
            continue;
        enum sl_held held = sl_spool_fate(o->spool, &s->info->id, &name);
        if (held == SL_HELD_LACKS)
            o->state.kept &= ~place;
        if (held == SL_HELD_MEMORY)
            o->state.weak |= place;
        if (held == SL_HELD_TAKEN)
            o->taken |= place;
    }
}

void sl_account_miss(struct offload *o)
{
    uint32_t number = 0;

    if (sl_ledger_stands(o->ledger, &number, NULL) != SL_OK)
        o->homeless = true;
    sl_gate_lock(o->gate);
    o->taken = 0;
    for (size_t i = 0; i < o->owed.len / sizeof(struct owed) && !o->homeless; i++)
        judge_owed(o, (const struct owed *)o->owed.at + i);
    sl_gate_unlock(o->gate);
}

static void warn_of_spool(struct offload *o)
{
    sl_gate_lock(o->gate);
    const bool first_use = o->spool_grows && !o->spool_examined;
    o->spool_examined |= first_use;
    sl_gate_unlock(o->gate);
    if (first_use)
        sl_spool_warn_memory(o->in->home, o->in->vault, o->in->voice);
}

static sl_rc save_state(struct offload *o, const struct sl_entry_out *entry, struct sl_err *err)
{
    struct sl_waiting_slip slips[SL_KEEPERS_MAX];

    SL_TRY(sl_account_settle(o, err));
    SL_TRY(sl_account_save_owed(o, err));
    note_weak(o);
    warn_of_spool(o);
    for (size_t i = 0; i < entry->count; i++) {
        const struct sl_view bytes = { entry->slips + i * SL_SLIP_BYTES, SL_SLIP_BYTES };
        slips[i] = (struct sl_waiting_slip){ entry->keepers[i], entry->names[i], bytes.at };
        SL_TRY(sl_checksum_note(o, i, SL_OBJECT_SLIP, entry->number, &bytes, 1, err));
    }
    SL_TRY(sl_checksums_save(o, err));
    if (o->misread_pending) /* after a kill, the old state reveals the difference again */
        return SL_OK;
    return sl_state_save(o->place, &o->state, slips, entry->count, err);
}

/* `body` is the journal body, or NULL. */
static sl_rc write_entry(struct offload *o, struct sl_entry_in in, const struct sl_buf *body,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
    SL_AUTO_CLEAR(entry_out) entry = { 0 };

    if (body != NULL)
        SL_TRY(sl_care_body_write(sl_buf_view(body), &care, in.care_hash, err));
    in.care_body = sl_buf_view(&care);
    SL_TRY(sl_writing_entry(o->session, &in, &entry, err));
    o->state.entries++;
    SL_TRY(save_state(o, &entry, err));
    return sl_offload_send_entry(o, &entry, err);
}

/* An entry that has nothing but a body for care. */
static sl_rc say(struct offload *o, uint32_t kind, const struct sl_buf *body, struct sl_err *err)
{
    return write_entry(o, (struct sl_entry_in){ .kind = kind }, body, err);
}

/* BUNDLE-4. The bundle precedes the parts, so a keeper that lacks it does not count. */
static sl_rc open_with_bundle(struct offload *o, const struct sl_buf *opened, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bundle = sl_buf_upto(SL_BUNDLE_BYTES_MAX);
    const struct sl_bundle_in from = { o->in->home, o->in->vault, o->in->voice,
                                       .lockers = &o->in->vault->lockers[o->in->locker],
                                       .locker_count = 1 };
    struct sl_entry_in in = { .kind = SL_ENTRY_OPENED };

    SL_TRY(sl_bundle_own(&from, &bundle, err));
    struct sl_view pieces = sl_buf_view(&bundle);
    (void)sl_bundle_attach(&pieces, &in);
    SL_TRY(write_entry(o, in, opened, err));
    for (in.kind = SL_ENTRY_BUNDLE; sl_bundle_attach(&pieces, &in);)
        SL_TRY(write_entry(o, in, NULL, err));
    return SL_OK;
}

sl_rc sl_offload_open_session(struct offload *o, bool goes_on, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_opened opened = { .role = o->in->vault->role, .goes_on = goes_on };

    if (goes_on) {
        memcpy(opened.left_session, o->state.session, sizeof opened.left_session);
        opened.left_entries = o->state.entries;
        opened.left_packs = o->state.packs;
    }
    SL_TRY(sl_opened_write(&opened, &body, err));
    memcpy(o->state.session, o->session->session.session, sizeof o->state.session);
    if (!goes_on)
        memcpy(o->state.first_session, o->state.session, sizeof o->state.first_session);
    o->state.entries = 0;
    SL_TRY(sl_state_add_session(&o->state, &o->session->names, err));
    SL_TRY(sl_checksum_note_session(o, err));
    return open_with_bundle(o, &body, err);
}

sl_rc sl_offload_write_misread(struct offload *o, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);

    if (!o->misread_pending)
        return SL_OK;
    SL_TRY(sl_misread_mark_write(&o->misread, &body, err));
    o->misread_pending = false;
    return say(o, SL_ENTRY_MISREAD, &body, err);
}

/* BODY-23: it is the entry before the verdict, and durable before that is written. */
static sl_rc say_qualification(struct offload *o, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_qualification says;

    if (!sl_offload_qualification(o, &says))
        return SL_OK;
    SL_TRY(sl_qualification_write(&says, &body, err));
    return say(o, SL_ENTRY_QUALIFICATION, &body, err);
}

/* For whoever can ask keepers that prove nothing to this machine. If it does not come about, the
 * same offload run again says it; the verdict spoken here does not depend on it. */
void sl_offload_say_verdict(struct offload *o)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_verdict_care says = { .flags = sl_offload_conditions(o),
                                    .roll = o->state.roll,
                                    .parts = o->state.all_parts,
                                    .packs = o->state.all_packs,
                                    .need = o->in->vault->need,
                                    .proved = o->unplug == NULL ? sl_offload_proved(o)
                                                                : 0 }; /* PAGE-10 */
    struct sl_err why = { 0 };

    memcpy(says.last_part, o->state.last_part, sizeof says.last_part);
    sl_rc rc = sl_verdict_care_write(&says, &body, &why);
    if (rc == SL_OK)
        rc = say_qualification(o, &why);
    if (rc == SL_OK)
        rc = say(o, SL_ENTRY_VERDICT, &body, &why);
    if (rc != SL_OK)
        o->in->voice->say(o->in->voice->who, SL_SAY_WARNING, why.text);
}

/* The last entry of a session. If it does not come about the session is a chain that stops, which
 * is no loss: nothing depends on it. */
void sl_offload_close_session(struct offload *o)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_closed closed = { .packs = o->reader.next_pack };

    if (sl_closed_write(&closed, &body, NULL) == SL_OK)
        (void)say(o, SL_ENTRY_CLOSED, &body, NULL);
}

/* ---- a part becomes an entry ---- */

static void describe(const struct offload *o, const struct part_plan *p, struct sl_part *part)
{
    const struct sl_locker_info *locker = &o->in->vault->lockers[o->in->locker];

    *part = (struct sl_part){
        .roll = o->state.roll,
        .roll_name = { (const uint8_t *)o->in->roll, strlen(o->in->roll) },
        .locker = locker->id,
        .epoch = locker->epoch,
        .number = p->number,
        .last = p->last,
        .files = p->last ? p->files : 0,
        .bytes = p->last ? p->bytes : 0,
        .pack_count = p->pack_count,
        .manifest_raw = p->manifest_raw,
        .manifest_bytes = p->manifest.len,
        .manifest_offset = p->manifest_offset,
    };
    memcpy(part->after, o->state.last_part, sizeof part->after);
    memcpy(part->manifest_hash, p->manifest_hash, sizeof part->manifest_hash);
    if (!p->manifest_in_pack) {
        part->inline_manifest = sl_buf_view(&p->manifest);
        part->manifest_offset = 0;
    }
    for (size_t i = 0; i < p->pack_count; i++) {
        part->packs[i].number = p->first_pack + i;
        part->packs[i].header = sl_buf_view(&p->packs[i].header);
        memcpy(part->packs[i].nonce, p->packs[i].nonce, sizeof part->packs[i].nonce);
    }
}

static sl_rc make_entry(struct offload *o, const struct part_plan *p, struct sl_entry_out *entry,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES), sealed = sl_buf_upto(SL_SLIP_BYTES),
                       care = sl_buf_upto(8192), care_salted = sl_buf_upto(8192);
    struct sl_part_care listed = p->listed;
    struct sl_entry_in in = { .kind = SL_ENTRY_PART };
    struct sl_part part;

    listed.first_pack = p->first_pack;
    listed.pack_count = p->pack_count;
    listed.proved = p->proved;
    describe(o, p, &part);
    SL_TRY(sl_part_write(&part, &body, err));
    SL_TRY(sl_body_seal(sl_buf_view(&body), &o->in->vault->lockers[o->in->locker].recipient, 1,
                        &sealed, in.body_hash, err));
    SL_TRY(sl_part_care_write(&listed, &care, err));
    SL_TRY(sl_care_body_write(sl_buf_view(&care), &care_salted, in.care_hash, err));
    in.sealed_body = sl_buf_view(&sealed);
    in.care_body = sl_buf_view(&care_salted);
    return sl_writing_entry(o->session, &in, entry, err);
}

static void free_plan(struct part_plan *p)
{
    for (size_t i = 0; i <= SL_PART_PACKS_MAX; i++)
        sl_buf_clear(&p->packs[i].header);
    sl_buf_clear(&p->manifest);
    free(p);
}

static sl_rc write_part(struct offload *o, struct part_plan *p, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_out) entry = { 0 };

    SL_TRY(make_entry(o, p, &entry, err));
    memcpy(o->state.last_part, entry.hash, sizeof o->state.last_part);
    o->state.next_part = p->number + 1;
    o->state.items = p->items;
    o->state.offset = p->offset;
    memcpy(o->state.digest, p->digest, sizeof o->state.digest);
    o->state.entries++;
    o->state.packs = p->first_pack + p->pack_count;
    o->state.part_entries = o->state.entries;
    o->state.all_packs += p->pack_count;
    o->state.all_parts++;
    uint32_t kept = 0;
    for (unsigned i = 0; i < o->seat_count; i++)
        kept |= (p->kept >> i & 1) << o->seats[i].lane.place;
    o->state.kept &= kept; /* a keeper left out of this run lacks this part */
    if (p->listed.earlier_count > 0)
        o->state.unproved |= ~o->earlier->proved;
    o->state.referred_files = p->referred_files;
    o->state.referred_bytes = p->referred_bytes;
    o->state.whole = p->last;
    SL_TRY(sl_misread_note_gaps(o, err));
    SL_TRY(save_state(o, &entry, err));
    o->kept_bytes = p->bytes + p->offset;
    return sl_offload_send_entry(o, &entry, err);
}

static sl_rc all_kept(const struct offload *o, const struct part_plan *p, struct sl_err *err)
{
    for (unsigned i = 0; i < o->seat_count; i++)
        if ((p->kept >> i & 1) == 0)
            return no_place(o, i, err);
    return SL_OK;
}

/* ---- receipts ---- */

/* Plans come here with their first pack; packs of different parts may overtake each other. */
void sl_account_line_up(struct offload *o, struct part_plan *p)
{
    struct part_plan **at = &o->plans;

    while (*at != NULL && (*at)->number < p->number)
        at = &(*at)->next;
    if (*at == p)
        return;
    p->next = *at;
    *at = p;
}

/* ---- what the lanes tell ---- */

void sl_account_told(void *who, const struct sl_load *l, size_t seat, const struct sl_object *name,
                     enum sl_held held)
{
    struct offload *o = who;
    struct part_plan *p = l->of;
    struct sl_err why = { 0 };

    if (held == SL_HELD_WAITS && sl_account_owe(o, &o->seats[seat].info->id, name, &why) != SL_OK)
        sl_sending_fail(o->sending, &why);
    /* Entries pass through the spool for a moment whenever a run is resumed. */
    o->spool_grows |= held == SL_HELD_WAITS &&
                      (p != NULL || sl_sending_lane(o->sending, seat)->state == SL_LANE_AWAY);
    if (p == NULL) /* a slip */
        return;
    p->kept &= held == SL_HELD_LACKS ? ~(1u << seat) : UINT32_MAX;
    p->proved &= held != SL_HELD_PROVED ? ~(1u << seat) : UINT32_MAX;
    p->receipts_left--;
}

void sl_account_land(struct offload *o, struct flight *f)
{
    if (!f->bare) {
        o->packs++;
        sl_show_has_left(o, f);
    }
    sl_flight_forget(f);
    o->idle[o->idle_count++] = f;
}

void sl_account_freed(void *who, const struct sl_load *l)
{
    if (l->kind == SL_OBJECT_SLIP)
        free(l->memory);
    else
        sl_account_land(who, l->memory);
}

/* ---- the clerk ---- */

static bool part_is_ready(const struct offload *o)
{
    const struct part_plan *p = o->plans;

    return p != NULL && p->number == o->state.next_part && p->closed &&
           p->posted == p->pack_count && p->receipts_left == 0;
}

static bool is_due(const struct offload *o)
{
    return part_is_ready(o) || sl_sending_has_news(o->sending) || sl_show_is_due(o);
}

/* One part, if one is ready; what there is to say in any case. */
static sl_rc look_through(struct offload *o, struct sl_err *err)
{
    struct part_plan *p = NULL;
    sl_rc rc = SL_OK;

    sl_sending_say(o->sending);
    warn_of_spool(o);
    sl_gate_lock(o->gate);
    bool show = sl_show_is_due(o);
    if (part_is_ready(o)) {
        p = o->plans;
        o->plans = p->next;
        rc = all_kept(o, p, err);
    }
    sl_gate_unlock(o->gate);
    if (show)
        sl_offload_show(o);
    if (p == NULL)
        return SL_OK;
    if (rc == SL_OK)
        rc = write_part(o, p, err);
    free_plan(p);
    return rc;
}

static void keep_accounts(void *job, size_t number)
{
    struct offload *o = job;
    struct sl_err err = { 0 };
    sl_rc rc = SL_OK;

    (void)number;
    sl_gate_lock(o->gate);
    while (rc == SL_OK && !o->was_read) {
        if (!is_due(o)) {
            sl_gate_wait(o->gate, SL_SHOW_MS);
            continue;
        }
        sl_gate_unlock(o->gate);
        rc = look_through(o, &err);
        sl_wipe_stack_deep(); /* of names that were shown: this thread mostly waits */
        sl_gate_lock(o->gate);
    }
    if (rc != SL_OK)
        sl_sending_fail(o->sending, &err);
    sl_gate_unlock(o->gate);
}

static void dismiss(void *job)
{
    struct offload *o = job;

    sl_gate_lock(o->gate);
    o->was_read = true;
    sl_gate_wake(o->gate);
    sl_gate_unlock(o->gate);
}

sl_rc sl_account_begin(struct offload *o, struct sl_err *err)
{
    return o->in->one_thread ? SL_OK : sl_crew_start(1, keep_accounts, dismiss, o, &o->clerk, err);
}

void sl_account_end(struct offload *o)
{
    if (o->clerk == NULL)
        return;
    dismiss(o);
    sl_crew_join(SL_TAKE(o->clerk));
}

sl_rc sl_account_finish(struct offload *o, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    while (o->in->one_thread && rc == SL_OK && is_due(o))
        rc = look_through(o, err);
    if (o->in->one_thread)
        return rc;
    sl_gate_lock(o->gate);
    while (rc == SL_OK && o->plans != NULL)
        rc = sl_sending_wait(o->sending, SL_WANTED_END, err);
    sl_gate_unlock(o->gate);
    return rc;
}

void sl_offload_drop_plans(struct offload *o)
{
    for (size_t i = 0; i < o->flight_count; i++)
        if (o->flights[i].plan != NULL)
            sl_account_line_up(o, o->flights[i].plan);
    if (o->reader.plan != NULL)
        sl_account_line_up(o, o->reader.plan);
    o->reader.plan = NULL;
    while (o->plans != NULL) {
        struct part_plan *p = o->plans;
        o->plans = p->next;
        free_plan(p);
    }
}
