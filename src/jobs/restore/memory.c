/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Divides a restore's memory among decrypted packs, shards in transit and the journal. With
 * --low-memory there is space for one pack. If even that does not fit beside its shards, the
 * restore is "lean": it fetches, decrypts and writes one pack before starting the next.
 *
 * With any 3 of 5 folders, a restore holds four decrypted packs and has space for 10 shards. One
 * pack is being decrypted, one written and one hashed, and the fourth fills gaps. A fifth pack,
 * or a lower priority for the stages that do not hash, gains 1% at most.
 */
#include <stdlib.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "restore/internal.h"

#define MEMORY_LOW_BYTES (50u << 20) /* of 64 MiB */
#define FILE_BYTES       1200u       /* of each in a plan: its line, packed and read, and its way */
#define PLAN_FILES       10000u      /* about so many are in one plan at most */

/* Only the last part of a roll says how many files it has. */
static size_t memory_of_plan(const struct sl_roll *roll)
{
    return (roll->whole && roll->files < PLAN_FILES ? (size_t)roll->files : PLAN_FILES) *
           FILE_BYTES;
}

static size_t memory_of(const struct restore *r)
{
    const struct sl_vault *v = r->in->vault;
    size_t hands = v->keeper_count * THREADS_BYTES + sl_hands_memory(v, SL_GATHER_HANDS);
    size_t taken = hands + memory_of_plan(r->in->roll);
    size_t all = r->in->low_memory ? MEMORY_LOW_BYTES : MEMORY_BYTES;

    return sl_journal_leaves(r->in->journal, all > taken ? all - taken : 0);
}

/* As many open packs as leave room for the shards of one more; far lines are slower than any stage,
 * and need the memory for shards on their way. */
static size_t contents_in(const struct restore *r, size_t budget, bool far, uint64_t packs)
{
    size_t count = far ? CONTENTS_FAR : CONTENTS_MAX, need = r->need_max;

    for (; count > 1; count--) {
        size_t rooms = (count > CONTENTS_STAGES ? PACKS_NEAR : 1) * need + 1;
        if (count <= packs &&
            count * sl_pack_content_bytes(r->need_max) + rooms * SL_FULL_BYTES <= budget)
            break;
    }
    return count;
}

/* Content that is open, and rooms for shards in what that leaves; at least for one pack, and for no
 * more than there are. Packs under way have no rooms of their own: each keeps what it got until its
 * turn comes. */
void sl_restore_share_memory(struct restore *r, uint64_t packs, size_t *rooms)
{
    size_t budget = memory_of(r), need = r->need_max;
    bool far = sl_hands_memory(r->in->vault, 1) > 0;

    r->lean = sl_pack_content_bytes(r->need_max) + (need + 1) * SL_FULL_BYTES > budget;
    budget = r->in->low_memory ? 0 : budget;
    r->content_count = contents_in(r, budget, far, packs);
    size_t used =
        r->content_count * sl_pack_content_bytes(r->need_max) + (need + 1) * SL_FULL_BYTES;
    *rooms = need + 1 + (budget > used ? (budget - used) / SL_FULL_BYTES : 0);
    uint64_t ahead = far || packs < PACKS_NEAR ? packs : PACKS_NEAR;
    if (ahead <= *rooms / need)
        *rooms = (ahead > 0 ? ahead : 1) * need + 1;
    r->cargo_count = *rooms / need + 1 < CARGOES_MAX ? *rooms / need + 1 : CARGOES_MAX;
    if (r->cargo_count < r->content_count || r->lean)
        r->cargo_count = r->content_count;
}

sl_rc sl_restore_contents(struct restore *r, struct sl_err *err)
{
    size_t content = sl_pack_content_bytes(r->need_max);

    if (r->contents != NULL)
        return SL_OK;
    sl_journal_make_way(r->in->journal);
    r->contents = r->lean ? sl_pages_new_small(content) : sl_pages_new(r->content_count * content);
    return r->contents != NULL ? SL_OK
                               : sl_fail(err, SL_E_SYSTEM, _("out of memory for pack buffers"));
}

void sl_restore_forget_contents(struct restore *r)
{
    for (size_t i = 0; i < CONTENTS_MAX; i++) {
        if (!r->opened[i]) /* memory that was never touched is not there yet */
            continue;
        const size_t content = sl_pack_content_bytes(r->need_max);
        sl_pages_forget(r->contents + i * content, content);
        r->opened[i] = false;
    }
}
