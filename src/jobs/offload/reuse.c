/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reuses files that earlier rolls already hold (reuse/reuse.h) instead of packing them again.
 * Each is read a second time, bypassing the cache, to compute the hashes for the manifest and the
 * MHL, and must match the content found in the old packs. The manifest refers to those packs. A
 * keeper counts for this roll only if its copies of all of them are verified.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "journal/load.h"
#include "offload/internal.h"

/* ---- before the card is read ---- */

/* Only who can read the locker may look into its packs, and only care can have them proved. */
bool sl_refer_may(const struct offload *o)
{
    const struct sl_vault *v = o->in->vault;

    return !o->in->send_all && !o->state.whole && v->care_identity != NULL &&
           v->locker_identities[o->in->locker] != NULL;
}

/* A line that is dead holds up no card: reuse/ has little patience. */
static struct sl_earlier_in earlier_in(const struct offload *o)
{
    return (struct sl_earlier_in){ .os = o->os,
                                   .voice = o->in->voice,
                                   .home = o->in->home,
                                   .vault = o->in->vault,
                                   .card = o->card,
                                   .locker = o->in->locker,
                                   .name = o->in->roll,
                                   .roll = o->state.roll,
                                   .journal = o->in->journal,
                                   .first_item = o->state.items,
                                   .unproved =
                                       o->state.unproved | o->unproved_again | o->in->without,
                                   .one_thread = o->in->one_thread,
                                   .low_memory = o->in->low_memory };
}

/* Who does not prove now what this roll refers to does not count. */
static sl_rc again(struct offload *o, struct sl_err *err)
{
    const struct sl_earlier_in in = earlier_in(o);
    struct sl_err why = { 0 };
    uint32_t proved = 0;
    char text[600];

    sl_rc rc = sl_earlier_again(&in, &o->state.roll, o->state.all_parts, &proved, &why);
    o->unproved_again = ~proved;
    o->state.unproved &= ~proved; /* who was away when it was referred to may be back */
    if (rc == SL_E_CANCELLED)
        return sl_fail(err, rc, "%s", why.text);
    (void)snprintf(text, sizeof text,
                   _("cannot verify the files of this card that are stored in earlier rolls: %s"),
                   why.text);
    if (rc != SL_OK)
        o->in->voice->say(o->in->voice->who, SL_SAY_WARNING, text);
    return SL_OK;
}

sl_rc sl_refer_again(struct offload *o, struct sl_err *err)
{
    uint32_t seats = 0;

    for (size_t i = 0; i < o->seat_count; i++)
        seats |= 1u << o->seats[i].lane.place;
    if (o->parts_before == 0 || o->state.referred_bytes == 0 || (o->unproved_again & seats) == 0)
        return SL_OK;
    return again(o, err);
}

static sl_rc find_all(struct offload *o, struct sl_err *err)
{
    o->reader.referred_files = o->state.referred_files;
    o->reader.referred_bytes = o->state.referred_bytes;
    o->unproved_again = UINT32_MAX; /* nobody was asked yet */
    SL_TRY(sl_refer_again(o, err));
    if (o->parts_before == 0 || o->state.referred_bytes == 0)
        o->unproved_again = 0;
    if (!sl_refer_may(o))
        return SL_OK;
    const struct sl_earlier_in in = earlier_in(o);
    SL_TRY(sl_earlier_find(&in, &o->earlier, err));
    if (o->earlier->file_count > 0 && o->seconds[CHECK_WORKERS] == NULL)
        SL_TRY(sl_second_new(o->card, &o->seconds[CHECK_WORKERS], err));
    if (o->reader.in_file)
        sl_refer_file(o);
    return SL_OK;
}

sl_rc sl_refer_find(struct offload *o, struct sl_err *err)
{
    sl_rc rc = find_all(o, err);

    if (o->in->journal != NULL) /* packs need the memory */
        sl_journal_free(SL_TAKE(*o->in->journal));
    return rc;
}

size_t sl_refer_memory(const struct offload *o)
{
    const struct sl_earlier *e = o->earlier;
    size_t extents = 0;

    for (size_t i = 0; e != NULL && i < e->file_count; i++)
        extents += e->files[i].count;
    return e == NULL ? 0 : e->file_count * sizeof *e->files + extents * sizeof *e->extents;
}

/* ---- one file ---- */

void sl_refer_file(struct offload *o)
{
    struct reader *r = &o->reader;
    const struct sl_earlier *e = o->earlier;

    r->earlier = NULL;
    if (e == NULL || r->at_made != NULL)
        return;
    while (r->next_earlier < e->file_count && e->files[r->next_earlier].item < r->items)
        r->next_earlier++;
    if (r->next_earlier == e->file_count)
        return;
    const struct sl_earlier_file *f = &e->files[r->next_earlier];
    const struct sl_card_stamp *s = &r->item->stamp;
    if (f->item != r->items || f->stamp.size != s->size || f->stamp.mtime_s != s->mtime_s ||
        f->stamp.mtime_ns != s->mtime_ns)
        return;
    r->earlier = f;
    r->extent = 0;
    r->extent_from = 0;
}

/* The extent in which the file goes on, which begins at r->extent_from. */
static const struct sl_earlier_extent *extent_at_hand(struct offload *o)
{
    struct reader *r = &o->reader;
    const struct sl_earlier_extent *x = &o->earlier->extents[r->earlier->first];

    while (r->extent_from + x[r->extent].bytes <= r->done)
        r->extent_from += x[r->extent++].bytes;
    return &x[r->extent];
}

/* It goes on where the line's last extent ends. */
static bool goes_on(const struct sl_manifest_line *l, const struct sl_extent *x)
{
    const struct sl_extent *last = l->extent_count > 0 ? &l->extents[l->extent_count - 1] : NULL;

    return last != NULL && last->pack == x->pack && last->offset + last->bytes == x->offset &&
           memcmp(last->entry, x->entry, sizeof x->entry) == 0;
}

/* Note where the next bytes lie; false where line or part have no room for it, or the part has
 * lasted long enough. */
static bool extend(struct offload *o, const struct sl_extent *x)
{
    struct reader *r = &o->reader;
    struct sl_manifest_line *l = r->line;

    if (goes_on(l, x)) {
        l->extents[l->extent_count - 1].bytes += x->bytes;
        return true;
    }
    if (l->extent_count == SL_MANIFEST_EXTENTS_MAX || sl_part_is_over(o) ||
        !sl_part_care_refer(&r->plan->listed, x->entry, x->pack))
        return false;
    l->extents[l->extent_count++] = *x;
    return true;
}

sl_rc sl_refer_piece(struct offload *o, bool *full, struct sl_err *err)
{
    struct reader *r = &o->reader;
    const struct sl_earlier_extent *at = extent_at_hand(o);
    uint64_t inside = r->done - r->extent_from;
    struct sl_extent x = { .pack = at->pack, .offset = at->offset + inside };
    const uint8_t *piece = NULL;
    size_t got = 0;

    memcpy(x.entry, o->earlier->parts[at->part], sizeof x.entry);
    *full = !extend(o, &x);
    if (*full)
        return SL_OK;
    SL_TRY(sl_second_read(o->seconds[CHECK_WORKERS], sl_card_path(r->item), &r->item->stamp,
                          r->done, at->bytes - inside, &piece, &got, err));
    sl_content_hash_put(r->hash, (struct sl_view){ piece, got });
    sl_lists_bytes(o, (struct sl_view){ piece, got });
    r->line->extents[r->line->extent_count - 1].bytes += got;
    r->done += got;
    r->referred_bytes += got;
    sl_show_referred(o, got, false);
    return SL_OK;
}

sl_rc sl_refer_ends(struct offload *o, const struct sl_content_digest *d, struct sl_err *err)
{
    struct reader *r = &o->reader;
    char shown[300];

    if (r->earlier == NULL)
        return SL_OK;
    if (memcmp(d->sha256, r->earlier->sha256, sizeof d->sha256) != 0) {
        (void)sl_fail(err, SL_E_BROKEN,
                      _("two reads of '%s' differ: the card, the card reader or this computer's "
                        "memory is faulty\n"
                        "  do not format the card; try another reader or computer"),
                      sl_plain(sl_card_path(r->item), shown, sizeof shown));
        return sl_fail_kind(err, SL_E_BROKEN, "card-read");
    }
    sl_second_forget(o->seconds[CHECK_WORKERS]);
    r->earlier = NULL;
    r->referred_files++;
    sl_show_referred(o, 0, true);
    return SL_OK;
}
