/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Begins and ends the parts of a roll on the reader's side, places each part's manifest, and passes
 * full packs to the next stage. Ending a part fixes the content of its entry and the walk position
 * for resuming.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

sl_rc sl_part_begin(struct offload *o, struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct part_plan *p = calloc(1, sizeof *p);

    SL_TRY(sl_have(p, err));
    p->number = r->next_part++;
    p->first_pack = r->next_pack;
    p->manifest = sl_buf_upto(SL_MANIFEST_RAW_MAX);
    for (size_t i = 0; i <= SL_PART_PACKS_MAX; i++)
        p->packs[i].header = sl_buf_upto(SL_PART_PACK_HEADER_MAX);
    p->kept = UINT32_MAX;
    p->proved = sl_seats_all(o->seat_count);
    r->plan = p;
    r->part_began_ns = o->os->monotonic_ns(o->os->self);
    return SL_OK;
}

/* A flight for the part at hand: an empty pack with the next number. */
sl_rc sl_part_flight(struct offload *o, struct sl_line *line, struct sl_err *err)
{
    struct reader *r = &o->reader;
    const struct sl_locker_info *locker = &o->in->vault->lockers[o->in->locker];
    struct sl_pack_head head = { .locker = locker->id, .epoch = locker->epoch };
    struct flight *f = NULL;

    SL_TRY(sl_flight_borrow(o, line, &f, err));
    r->flight = f;
    memcpy(head.production, o->session->session.production, sizeof head.production);
    memcpy(head.session, o->session->session.session, sizeof head.session);
    head.number = r->next_pack++;
    f->bare = f->closes = false;
    f->plan = r->plan;
    f->in_plan = r->plan->pack_count++;
    sl_flight_forget(f);
    sl_pack_begin(f->pack, &head);
    return SL_OK;
}

void sl_flight_forget(struct flight *f)
{
    if (f->stretches.paths.len > 0)
        sl_wipe(f->stretches.paths.at, f->stretches.paths.len);
    f->stretches.paths.len = 0;
    f->stretches.count = 0;
}

sl_rc sl_flight_note(struct flight *f, struct sl_view path, const struct stretch *what,
                     struct sl_err *err)
{
    struct stretches *s = &f->stretches;
    struct stretch *last = s->count > 0 ? &s->at[s->count - 1] : NULL;

    if (last != NULL && last->path_bytes == path.len && path.len > 0 &&
        last->offset + last->bytes == what->offset && last->made == what->made &&
        last->file_offset + last->bytes == what->file_offset &&
        memcmp(s->paths.at + last->path_at, path.at, path.len) == 0) {
        last->bytes += what->bytes;
        return SL_OK;
    }
    void *at = s->at;
    SL_TRY(sl_grow(&at, s->count, &s->room, sizeof *s->at, err));
    s->at = at;
    s->at[s->count] = *what;
    s->at[s->count].path_at = s->paths.len;
    s->at[s->count].path_bytes = path.len;
    SL_TRY(sl_buf_put(&s->paths, path, err));
    s->count++;
    return SL_OK;
}

sl_rc sl_part_pass(struct offload *o, struct sl_line *line, struct sl_err *err)
{
    struct flight *f = o->reader.flight;

    o->reader.flight = NULL;
    f->content = f->bare ? 0 : sl_pack_content(f->pack);
    f->hashed = o->hashing.posted;
    return sl_line_pass(line, f, err);
}

size_t sl_part_manifest_room(const struct reader *r)
{
    size_t listed = r->plan->listed.earlier_count * SL_PART_EARLIER_BYTES;

    return r->manifest_room > listed ? r->manifest_room - listed : 0;
}

/* The manifest, where it does not fit the slip: at the end of the part's last pack, or in one pack
 * more. */
static sl_rc stow_manifest(struct offload *o, struct sl_line *line, struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct part_plan *p = r->plan;
    struct sl_view packed = sl_buf_view(&p->manifest);

    if (packed.len <= sl_part_manifest_room(r))
        return SL_OK;
    if (r->flight != NULL && sl_pack_room(r->flight->pack) < packed.len)
        SL_TRY(sl_part_pass(o, line, err));
    if (r->flight == NULL)
        SL_TRY(sl_part_flight(o, line, err));
    struct sl_pack *pack = r->flight->pack;
    p->manifest_in_pack = true;
    p->manifest_offset = sl_pack_content(pack);
    struct stretch here = { .offset = p->manifest_offset, .bytes = packed.len };
    SL_TRY(sl_flight_note(r->flight, (struct sl_view){ 0 }, &here, err));
    sl_pack_append(pack, packed);
    return SL_OK;
}

static sl_rc bare_flight(struct offload *o, struct sl_line *line, struct sl_err *err)
{
    struct flight *f = NULL;

    SL_TRY(sl_flight_borrow(o, line, &f, err));
    o->reader.flight = f;
    f->bare = true;
    f->closes = false;
    f->plan = o->reader.plan;
    sl_flight_forget(f);
    return SL_OK;
}

sl_rc sl_part_end(struct offload *o, struct sl_line *line, bool last, struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct part_plan *p = r->plan;

    p->last = last;
    p->items = r->items;
    p->offset = r->in_file ? r->done : 0;
    p->files = r->files;
    p->bytes = r->bytes;
    p->referred_files = r->referred_files;
    p->referred_bytes = r->referred_bytes;
    struct sl_content_digest so_far = { 0 };
    if (r->in_file)
        sl_content_hash_now(r->hash, &so_far);
    if (last) { /* who goes on with a whole roll makes nothing anew */
        memcpy(p->digest, r->card_digest, sizeof p->digest);
    } else {
        sl_reader_digest_now(r->digest, p->offset, so_far.sha256, p->digest);
        p->digest[0] ^= sl_lists_generation_skipped(o);
    }
    p->manifest_raw = sl_manifest_raw_bytes(r->manifest);
    SL_TRY(sl_manifest_finish(r->manifest, &p->manifest, err));
    sl_sha256_of(sl_buf_view(&p->manifest), p->manifest_hash);
    SL_TRY(stow_manifest(o, line, err));
    if (r->flight == NULL)
        SL_TRY(bare_flight(o, line, err));
    r->flight->closes = true;
    r->plan = NULL;
    return sl_part_pass(o, line, err);
}
