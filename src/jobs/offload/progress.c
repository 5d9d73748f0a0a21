/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports the progress of an offload: for the whole card, each stage, and each keeper with its
 * backlog. It only reads counters, and makes no decisions.
 */
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "crypto/secret.h"
#include "offload/internal.h"

static uint64_t least(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

/* ---- the card ---- */

/* So much of the card are the packs whose shards take so many bytes at one keeper. */
static uint64_t of_card(const struct offload *o, uint64_t shard_bytes)
{
    return (shard_bytes + SL_FULL_BYTES - 1) / SL_FULL_BYTES *
           sl_pack_content_bytes(o->in->vault->need);
}

/* What as many have proved as must: the keeper that is that far down the list has so much. */
static uint64_t held_by(const struct sl_progress_keeper *keepers, size_t count, unsigned wanted)
{
    uint64_t held = 0;

    for (size_t i = 0; i < count; i++) {
        unsigned others = 0;
        for (size_t k = 0; k < count; k++)
            others += !keepers[k].unproved && keepers[k].done_bytes >= keepers[i].done_bytes;
        if (!keepers[i].unproved && others >= wanted && keepers[i].done_bytes > held)
            held = keepers[i].done_bytes;
    }
    return held;
}

/* The file that was read last, as long as its pack is under way. */
static void name_at_hand(const struct offload *o, char ret[SL_PATH_MAX + 1])
{
    const struct stretches *s = o->newest != NULL ? &o->newest->stretches : NULL;
    size_t i = s != NULL ? s->count : 0;

    while (i > 0 && s->at[i - 1].path_bytes == 0) /* the manifest */
        i--;
    if (i == 0 || s->at[i - 1].path_bytes > SL_PATH_MAX)
        return;
    memcpy(ret, s->paths.at + s->at[i - 1].path_at, s->at[i - 1].path_bytes);
    ret[s->at[i - 1].path_bytes] = '\0';
}

void sl_show_was_read(struct offload *o, struct flight *f)
{
    sl_gate_lock(o->gate);
    o->read_bytes += f->content;
    o->newest = f;
    sl_gate_unlock(o->gate);
}

void sl_show_has_left(struct offload *o, const struct flight *f)
{
    o->done_bytes += f->content;
    for (size_t i = 0; i < f->stretches.count; i++) {
        const struct stretch *s = &f->stretches.at[i];
        o->done_files += s->path_bytes > 0 && s->file_offset + s->bytes == s->stamp.size ? 1 : 0;
    }
    if (o->newest == f)
        o->newest = NULL;
}

void sl_show_goes_on(struct offload *o)
{
    o->read_bytes = o->checked_bytes = o->done_bytes = o->kept_bytes = o->resumed_bytes;
    o->done_files = o->reader.files;
}

void sl_show_referred(struct offload *o, uint64_t bytes, bool file)
{
    sl_gate_lock(o->gate);
    o->read_bytes += bytes;
    o->checked_bytes += bytes;
    o->done_bytes += bytes;
    o->done_files += file ? 1 : 0;
    sl_gate_unlock(o->gate);
}

bool sl_show_is_due(const struct offload *o)
{
    uint64_t now = o->os->monotonic_ns(o->os->self);

    return o->shown_bytes != o->done_bytes ||
           (!o->in->one_thread && now - o->shown_ns >= SL_SHOW_MS * UINT64_C(1000000));
}

/* Manifests are content too, so that packs hold more than the card; and files without content are
 * done with the last byte. */
static void fill_in(const struct offload *o, struct sl_progress *p,
                    struct sl_progress_keeper keepers[SL_KEEPERS_MAX])
{
    uint64_t all = o->identity.totals.bytes;

    p->all_bytes = all;
    p->all_files = o->identity.totals.files;
    p->done_bytes = least(o->done_bytes, all);
    uint64_t but_one = p->all_files > 0 ? p->all_files - 1 : 0; /* what we make is counted too */
    p->done_files = p->done_bytes == all ? p->all_files : least(o->done_files, but_one);
    p->read_bytes = least(o->read_bytes, all);
    p->checked_bytes = least(o->checked_bytes, all);
    for (size_t i = 0; i < o->seat_count; i++) {
        const struct sl_lane *l = sl_sending_lane(o->sending, i);
        uint64_t due = least(of_card(o, l->due_bytes), o->checked_bytes);
        keepers[i] =
            sl_lane_progress(l, o->seats[i].info->alias, least(o->checked_bytes - due, all), all);
        p->refusing |= l->refuses ? 1u << i : 0;
    }
    p->held_bytes = held_by(keepers, o->seat_count, o->in->vault->need + 1u);
}

void sl_offload_show(struct offload *o)
{
    struct sl_progress_keeper keepers[SL_KEEPERS_MAX];
    char name[SL_PATH_MAX + 1] = "";
    struct sl_progress p = { .task = "offload",
                             .roll = o->in->roll,
                             .keeper_count = (unsigned)o->seat_count,
                             .keepers = keepers };

    sl_gate_lock(o->gate);
    o->shown_bytes = o->done_bytes;
    o->shown_ns = o->os->monotonic_ns(o->os->self);
    fill_in(o, &p, keepers);
    name_at_hand(o, name);
    sl_gate_unlock(o->gate);
    p.name = name[0] != '\0' ? name : NULL;
    if (o->in->voice->progress != NULL)
        o->in->voice->progress(o->in->voice->who, &p);
    sl_wipe(name, sizeof name); /* no name of the card outlives its pack */
}

/* ---- stopped ---- */

sl_rc sl_offload_stopped(const struct offload *o, struct sl_err *err)
{
    uint64_t all = o->identity.totals.bytes, kept = least(o->kept_bytes, all);
    uint64_t seen = least(o->read_bytes, all);

    if (o->kept_bytes == 0 && o->parts_before == 0)
        return sl_fail(
            err, SL_E_CANCELLED,
            _("stopped; nothing from the card has been saved yet\n"
              "  do not format the card; run the same offload again to start from the beginning"));
    if (o->kept_bytes == 0)
        return sl_fail(err, SL_E_CANCELLED,
                       _("stopped; the data saved by earlier runs is kept\n"
                         "  do not format the card; run the same offload again to continue"));
    return sl_fail(err, SL_E_CANCELLED,
                   _("stopped; %s of %s is saved at the keepers or in the spool; %s of the "
                     "unfinished part must be read again\n"
                     "  do not format the card; run the same offload again to continue"),
                   sl_amount_of(kept).text, sl_amount_of(all).text,
                   sl_amount_of(seen > kept ? seen - kept : 0).text);
}
