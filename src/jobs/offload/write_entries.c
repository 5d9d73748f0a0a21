/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the journal entries of an offload: the start and end of its session, its parts, the mark
 * of a misread roll, and the verdict. An entry is first saved locally, in one atomic file together
 * with the resume state, and then sent to every keeper.
 */
#include <string.h>

#include "journal/bundle.h"
#include "offload/internal.h"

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

static sl_rc save_state(struct offload *o, const struct sl_entry_out *entry, struct sl_err *err)
{
    struct sl_waiting_slip slips[SL_KEEPERS_MAX];

    SL_TRY(sl_account_settle(o, err));
    SL_TRY(sl_account_save_owed(o, err));
    note_weak(o);
    sl_offload_warn_of_spool(o);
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

sl_rc sl_offload_write_part(struct offload *o, struct part_plan *p, struct sl_err *err)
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
