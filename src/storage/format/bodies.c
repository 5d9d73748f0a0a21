/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the small journal bodies: OPENED, CLOSED, AUTHOR, VERDICT, QUALIFICATION and
 * CHECKPOINT (docs/format/production-entries.md). The body of the setup entry is in format/setup.c.
 */
#include <string.h>

#include "base/message.h"
#include "format/internal.h"
#include "format/setup.h"

#define OPENED_MAGIC     "SLOPEN\n\0"
#define CLOSED_MAGIC     "SLCLOSE\n"
#define AUTHOR_MAGIC     "SLAUTHR\n"
#define VERDICT_MAGIC    "SLVERDT\n"
#define QUALIFY_MAGIC    "SLQUALI\n"
#define CHECKPOINT_MAGIC "SLCHECK\n"

static sl_rc judge_role(uint32_t role, struct sl_err *err)
{
    if (role < 1 || role > SL_ROLE_LAST) /* BODY-6 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: it gives its author the unknown role %u"),
                       role);
    return SL_OK;
}

/* BODY-14: makers and trustees come from the founding, and nobody names another. */
static sl_rc judge_given(uint32_t role, struct sl_err *err)
{
    SL_TRY(judge_role(role, err));
    if (role != SL_ROLE_CAPTURE && role != SL_ROLE_MEMBER)
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: it gives a new member or kit role %u, which "
                         "is not allowed"),
                       role);
    return SL_OK;
}

static sl_rc judge_opened(const struct sl_opened *o, struct sl_err *err)
{
    bool nothing = o->left_entries == 0 && o->left_packs == 0 &&
                   sl_all_zero((struct sl_view){ o->left_session, sizeof o->left_session });

    SL_TRY(judge_role(o->role, err));
    if (!o->goes_on && !nothing) /* BODY-7 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: it says that it does not resume an "
                         "interrupted offload, but has the details of one"));
    return SL_OK;
}

sl_rc sl_opened_write(const struct sl_opened *o, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(judge_opened(o, err));
    sl_pen_stamp(&p, OPENED_MAGIC);
    sl_pen_u32(&p, o->role);
    sl_pen_u32(&p, o->goes_on ? 1 : 0);
    sl_pen_bytes(&p, o->left_session, sizeof o->left_session);
    sl_pen_u64(&p, o->left_entries);
    sl_pen_u64(&p, o->left_packs);
    return sl_pen_done(&p);
}

sl_rc sl_opened_read(struct sl_view in, struct sl_opened *ret, struct sl_err *err)
{
    const char *what = _("the journal entry that records the start of a Safelight command");
    struct sl_cur c = sl_cur_over(in);
    struct sl_opened o = { 0 };

    SL_TRY(sl_stamp_read(&c, OPENED_MAGIC, what, err)); /* BODY-1 */
    o.role = sl_cur_u32(&c);
    uint32_t goes_on = sl_cur_u32(&c);
    sl_cur_copy(&c, o.left_session, sizeof o.left_session);
    o.left_entries = sl_cur_u64(&c);
    o.left_packs = sl_cur_u64(&c);
    SL_TRY(sl_cur_end(&c, what, err)); /* BODY-1 */
    if (goes_on > 1)                   /* BODY-7 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: the field that says whether it resumes an "
                         "interrupted offload is neither yes nor no"));
    o.goes_on = goes_on == 1;
    SL_TRY(judge_opened(&o, err));
    *ret = o;
    return SL_OK;
}

sl_rc sl_closed_write(const struct sl_closed *closed, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    sl_pen_stamp(&p, CLOSED_MAGIC);
    sl_pen_u32(&p, 0);
    sl_pen_u64(&p, closed->packs);
    return sl_pen_done(&p);
}

sl_rc sl_closed_read(struct sl_view in, struct sl_closed *ret, struct sl_err *err)
{
    const char *what = _("the journal entry that records the end of a Safelight command");
    struct sl_cur c = sl_cur_over(in);
    struct sl_closed closed = { 0 };

    SL_TRY(sl_stamp_read(&c, CLOSED_MAGIC, what, err)); /* BODY-1 */
    SL_TRY(sl_zeros_read(&c, 4, what, err));            /* BODY-8 */
    closed.packs = sl_cur_u64(&c);
    SL_TRY(sl_cur_end(&c, what, err)); /* BODY-1 */
    *ret = closed;
    return SL_OK;
}

sl_rc sl_author_write(const struct sl_author *a, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);
    size_t alias_bytes = strnlen(a->alias, SL_ALIAS_MAX + 1);

    SL_TRY(judge_given(a->role, err));
    if (alias_bytes < 1 || alias_bytes > SL_ALIAS_MAX)
        return sl_fail(err, SL_E_USAGE, _("the name of a member or kit must be 1 to %u bytes long"),
                       SL_ALIAS_MAX);
    sl_pen_stamp(&p, AUTHOR_MAGIC);
    sl_pen_u32(&p, a->role);
    sl_pen_u16(&p, SL_SUITE_ED25519);
    sl_pen_bytes(&p, a->key, sizeof a->key);
    sl_pen_u8(&p, (uint8_t)alias_bytes);
    sl_pen_bytes(&p, a->alias, alias_bytes);
    return sl_pen_done(&p);
}

sl_rc sl_author_read(struct sl_view in, struct sl_author *ret, struct sl_err *err)
{
    const char *what = _("the journal entry that adds a member or kit");
    struct sl_cur c = sl_cur_over(in);
    struct sl_author a = { 0 };

    SL_TRY(sl_stamp_read(&c, AUTHOR_MAGIC, what, err)); /* BODY-1 */
    a.role = sl_cur_u32(&c);
    uint16_t suite = sl_cur_u16(&c);
    sl_cur_copy(&c, a.key, sizeof a.key);
    SL_TRY(sl_text_read(&c, sl_cur_u8(&c), 1, SL_ALIAS_MAX, a.alias,
                        _("the name of a member or kit"), err));
    SL_TRY(sl_cur_end(&c, what, err)); /* BODY-1 */
    if (suite != SL_SUITE_ED25519)     /* BODY-4 */
        return sl_fail(
            err, SL_E_BROKEN,
            _("the key of a member or kit uses an unknown encryption method (cipher suite %u)"),
            suite);
    SL_TRY(judge_given(a.role, err));
    *ret = a;
    return SL_OK;
}

/* BODY-9: within limits, so that a reader may plan for what it is about to fetch. */
static sl_rc judge_checkpoint(const struct sl_checkpoint *k, struct sl_err *err)
{
    uint64_t end = 0;

    if (k->entries < 1 || k->entries > SL_CHECKPOINT_ENTRIES_MAX || k->bytes < 1 ||
        k->bytes > SL_CHECKPOINT_BYTES_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: it describes a snapshot of the journal with "
                         "an impossible size, %llu entries in %llu bytes"),
                       (unsigned long long)k->entries, (unsigned long long)k->bytes);
    if (k->pack_count < 1 || k->pack_count > SL_CHECKPOINT_PACKS_MAX ||
        __builtin_add_overflow(k->first_pack, k->pack_count, &end))
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: it says that a snapshot of the journal is "
                         "stored in %llu packs; expected 1 to %u"),
                       (unsigned long long)k->pack_count, SL_CHECKPOINT_PACKS_MAX);
    return SL_OK;
}

static sl_rc judge_verdict(const struct sl_verdict_care *v, struct sl_err *err)
{
    if ((v->flags & ~SL_VERDICT_ALL) != 0) /* BODY-18 */
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal entry with an offload's result has unknown flags: 0x%x"),
                       v->flags);
    if (v->need < 1 || v->need > SL_NEED_MAX) /* BODY-19 */
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal entry with an offload's result has an invalid number of "
                         "required keepers: %u"),
                       v->need);
    if (v->parts == 0 || v->packs >= (UINT64_C(1) << 40)) /* BODY-20 */
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal entry with an offload's result is invalid: it covers none of "
                         "the roll, or too many packs"));
    return SL_OK;
}

sl_rc sl_verdict_care_write(const struct sl_verdict_care *v, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(judge_verdict(v, err));
    sl_pen_stamp(&p, VERDICT_MAGIC);
    sl_pen_u32(&p, v->flags);
    sl_pen_bytes(&p, v->roll.bytes, sizeof v->roll.bytes);
    sl_pen_bytes(&p, v->last_part, sizeof v->last_part);
    sl_pen_u64(&p, v->parts);
    sl_pen_u64(&p, v->packs);
    sl_pen_u32(&p, v->need);
    sl_pen_u32(&p, v->proved);
    return sl_pen_done(&p);
}

sl_rc sl_verdict_care_read(struct sl_view in, struct sl_verdict_care *ret, struct sl_err *err)
{
    const char *what = _("the journal entry with an offload's result");
    struct sl_cur c = sl_cur_over(in);
    struct sl_verdict_care v = { 0 };

    SL_TRY(sl_stamp_read(&c, VERDICT_MAGIC, what, err)); /* BODY-1 */
    v.flags = sl_cur_u32(&c);
    sl_cur_copy(&c, v.roll.bytes, sizeof v.roll.bytes);
    sl_cur_copy(&c, v.last_part, sizeof v.last_part);
    v.parts = sl_cur_u64(&c);
    v.packs = sl_cur_u64(&c);
    v.need = sl_cur_u32(&c);
    v.proved = sl_cur_u32(&c);
    SL_TRY(sl_cur_end(&c, what, err)); /* BODY-2 */
    SL_TRY(judge_verdict(&v, err));
    *ret = v;
    return SL_OK;
}

/* BODY-22, BODY-29 */
static sl_rc judge_qualification(const struct sl_qualification *q, struct sl_err *err)
{
    const uint32_t source = q->flags & ~(SL_QUALIFIED_DELETED | SL_QUALIFIED_UNPLUGGED);

    if ((source != SL_QUALIFIED_CARD && source != SL_QUALIFIED_FOLDER &&
         source != SL_QUALIFIED_PROXIES) ||
        (q->declared_flags & ~SL_VERDICT_DECLARABLE) != 0 ||
        q->pulled_disks > (uint32_t)__builtin_popcount(q->read_back))
        return sl_fail(
            err, SL_E_BROKEN,
            _("the journal entry with the details of an offload's result has invalid flags 0x%x"),
            q->flags);
    return SL_OK;
}

sl_rc sl_qualification_write(const struct sl_qualification *q, struct sl_buf *out,
                             struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(judge_qualification(q, err));
    sl_pen_stamp(&p, QUALIFY_MAGIC);
    sl_pen_u32(&p, q->flags);
    sl_pen_u32(&p, q->declared_apart);
    if ((q->flags & SL_QUALIFIED_UNPLUGGED) != 0) {
        sl_pen_u32(&p, q->declared_flags);
        sl_pen_u32(&p, q->read_back);
        sl_pen_u32(&p, q->on_card);
        sl_pen_u32(&p, q->pulled_disks);
    }
    return sl_pen_done(&p);
}

sl_rc sl_qualification_read(struct sl_view in, struct sl_qualification *ret, struct sl_err *err)
{
    const char *what = _("the journal entry with the details of an offload's result");
    struct sl_cur c = sl_cur_over(in);
    struct sl_qualification q = { 0 };

    SL_TRY(sl_stamp_read(&c, QUALIFY_MAGIC, what, err)); /* BODY-1 */
    q.flags = sl_cur_u32(&c);
    q.declared_apart = sl_cur_u32(&c);
    if ((q.flags & SL_QUALIFIED_UNPLUGGED) != 0) {
        q.declared_flags = sl_cur_u32(&c);
        q.read_back = sl_cur_u32(&c);
        q.on_card = sl_cur_u32(&c);
        q.pulled_disks = sl_cur_u32(&c);
    }
    SL_TRY(sl_cur_end(&c, what, err)); /* BODY-2 */
    SL_TRY(judge_qualification(&q, err));
    *ret = q;
    return SL_OK;
}

bool sl_name_is_of_proxies(const char *roll)
{
    const size_t end = sizeof SL_PROXIES_END - 1, len = strcspn(roll, "~");

    return len > end && memcmp(roll + len - end, SL_PROXIES_END, end) == 0;
}

sl_rc sl_checkpoint_read(struct sl_view in, struct sl_checkpoint *ret, struct sl_err *err)
{
    const char *what = _("the journal entry that describes a saved copy (snapshot) of the journal");
    struct sl_cur c = sl_cur_over(in);
    struct sl_checkpoint k = { 0 };

    SL_TRY(sl_stamp_read(&c, CHECKPOINT_MAGIC, what, err)); /* BODY-1 */
    SL_TRY(sl_zeros_read(&c, 4, what, err));                /* BODY-8 */
    k.entries = sl_cur_u64(&c);
    k.bytes = sl_cur_u64(&c);
    sl_cur_copy(&c, k.hash, sizeof k.hash);
    k.first_pack = sl_cur_u64(&c);
    k.pack_count = sl_cur_u64(&c);
    SL_TRY(sl_cur_end(&c, what, err)); /* BODY-1 */
    SL_TRY(judge_checkpoint(&k, err));
    *ret = k;
    return SL_OK;
}
