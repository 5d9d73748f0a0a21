/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the small journal bodies: OPENED, CLOSED, AUTHOR, VERDICT, QUALIFICATION and
 * CHECKPOINT (docs/format/production-entries.md). The body of the setup entry is in format/setup.c.
 */
#include <string.h>

#include "base/message.h"
#include "format/internal.h"
#include "format/setup.h"

#define OPENED_MAGIC        "SLOPEN\n\0"
#define CLOSED_MAGIC        "SLCLOSE\n"
#define AUTHOR_MAGIC        "SLAUTHR\n"
#define VERDICT_MAGIC       "SLVERDT\n"
#define QUALIFICATION_MAGIC "SLQUALI\n"
#define CHECKPOINT_MAGIC    "SLCHECK\n"

static sl_rc validate_role(uint32_t role, struct sl_err *err)
{
    if (role < 1 || role > SL_ROLE_LAST) /* An unknown role is refused (BODY-6). */
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: it gives its author the unknown role %u"),
                       role);
    return SL_OK;
}

/* An AUTHOR entry may add only a kit or a member. It cannot appoint an administrator or a trustee,
 * because the setup entry names those (BODY-14). */
static sl_rc validate_author_role(uint32_t role, struct sl_err *err)
{
    SL_TRY(validate_role(role, err));
    if (role != SL_ROLE_CAPTURE && role != SL_ROLE_MEMBER)
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: it gives a new member or kit role %u, which "
                         "is not allowed"),
                       role);
    return SL_OK;
}

static sl_rc validate_session_start_body(const struct sl_session_start_body *body,
                                         struct sl_err *err)
{
    bool resume_fields_zero = body->resumed_entries == 0 && body->resumed_packs == 0 &&
                              sl_view_is_all_zero((struct sl_view){ body->resumed_session,
                                                                    sizeof body->resumed_session });

    SL_TRY(validate_role(body->role, err));
    /* A session that resumes no roll must leave the fields about the interrupted session zero
     * (BODY-7). */
    if (!body->resumes && !resume_fields_zero)
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: it says that it does not resume an "
                         "interrupted offload, but has the details of one"));
    return SL_OK;
}

sl_rc sl_session_start_body_write(const struct sl_session_start_body *body, struct sl_buf *out,
                                  struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_session_start_body(body, err));
    sl_writer_magic(&writer, OPENED_MAGIC);
    sl_writer_u32(&writer, body->role);
    sl_writer_u32(&writer, body->resumes ? 1 : 0);
    sl_writer_bytes(&writer, body->resumed_session, sizeof body->resumed_session);
    sl_writer_u64(&writer, body->resumed_entries);
    sl_writer_u64(&writer, body->resumed_packs);
    return sl_writer_finish(&writer);
}

sl_rc sl_session_start_body_read(struct sl_view in, struct sl_session_start_body *ret,
                                 struct sl_err *err)
{
    const char *what = _("the journal entry that records the start of a Safelight command");
    struct sl_cur c = sl_cur_over(in);
    struct sl_session_start_body body = { 0 };

    /* The body must begin with its magic and a known version (BODY-1). */
    SL_TRY(sl_field_read_magic(&c, OPENED_MAGIC, what, err));
    body.role = sl_cur_u32(&c);
    uint32_t resumes = sl_cur_u32(&c);
    sl_cur_copy(&c, body.resumed_session, sizeof body.resumed_session);
    body.resumed_entries = sl_cur_u64(&c);
    body.resumed_packs = sl_cur_u64(&c);
    /* After its magic and version (BODY-1), the body must have exactly these fields (BODY-2). */
    SL_TRY(sl_cur_end(&c, what, err));
    /* The field that says whether a session resumes a roll must be 0 or 1 (BODY-7). */
    if (resumes > 1)
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: the field that says whether it resumes an "
                         "interrupted offload is neither yes nor no"));
    body.resumes = resumes == 1;
    SL_TRY(validate_session_start_body(&body, err));
    *ret = body;
    return SL_OK;
}

sl_rc sl_session_end_body_write(const struct sl_session_end_body *body, struct sl_buf *out,
                                struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    sl_writer_magic(&writer, CLOSED_MAGIC);
    sl_writer_u32(&writer, 0);
    sl_writer_u64(&writer, body->packs);
    return sl_writer_finish(&writer);
}

sl_rc sl_session_end_body_read(struct sl_view in, struct sl_session_end_body *ret,
                               struct sl_err *err)
{
    const char *what = _("the journal entry that records the end of a Safelight command");
    struct sl_cur c = sl_cur_over(in);
    struct sl_session_end_body body = { 0 };

    /* The body must begin with its magic and a known version (BODY-1). */
    SL_TRY(sl_field_read_magic(&c, CLOSED_MAGIC, what, err));
    /* The four reserved bytes after the version must be zero (BODY-8). */
    SL_TRY(sl_field_read_zeros(&c, 4, what, err));
    body.packs = sl_cur_u64(&c);
    /* After its magic and version (BODY-1), the body must have exactly these fields (BODY-2). */
    SL_TRY(sl_cur_end(&c, what, err));
    *ret = body;
    return SL_OK;
}

sl_rc sl_author_body_write(const struct sl_author_body *a, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);
    size_t alias_bytes = strnlen(a->alias, SL_ALIAS_MAX + 1);

    SL_TRY(validate_author_role(a->role, err));
    if (alias_bytes < 1 || alias_bytes > SL_ALIAS_MAX)
        return sl_fail(err, SL_E_USAGE, _("the name of a member or kit must be 1 to %u bytes long"),
                       SL_ALIAS_MAX);
    sl_writer_magic(&writer, AUTHOR_MAGIC);
    sl_writer_u32(&writer, a->role);
    sl_writer_u16(&writer, SL_SUITE_ED25519);
    sl_writer_bytes(&writer, a->key, sizeof a->key);
    sl_writer_u8(&writer, (uint8_t)alias_bytes);
    sl_writer_bytes(&writer, a->alias, alias_bytes);
    return sl_writer_finish(&writer);
}

sl_rc sl_author_body_read(struct sl_view in, struct sl_author_body *ret, struct sl_err *err)
{
    const char *what = _("the journal entry that adds a member or kit");
    struct sl_cur c = sl_cur_over(in);
    struct sl_author_body a = { 0 };

    /* The body must begin with its magic and a known version (BODY-1). */
    SL_TRY(sl_field_read_magic(&c, AUTHOR_MAGIC, what, err));
    a.role = sl_cur_u32(&c);
    uint16_t suite = sl_cur_u16(&c);
    sl_cur_copy(&c, a.key, sizeof a.key);
    SL_TRY(sl_field_read_text(&c, sl_cur_u8(&c), 1, SL_ALIAS_MAX, a.alias,
                              _("the name of a member or kit"), err));
    /* After its magic and version (BODY-1), the body must have exactly these fields (BODY-2). */
    SL_TRY(sl_cur_end(&c, what, err));
    if (suite != SL_SUITE_ED25519) /* A key of an unknown cipher suite is refused (BODY-4). */
        return sl_fail(
            err, SL_E_BROKEN,
            _("the key of a member or kit uses an unknown encryption method (cipher suite %u)"),
            suite);
    SL_TRY(validate_author_role(a.role, err));
    *ret = a;
    return SL_OK;
}

/* The sizes in a checkpoint are limited, so that a reader can plan for the data before fetching it
 * (BODY-9). */
static sl_rc validate_checkpoint(const struct sl_checkpoint *checkpoint, struct sl_err *err)
{
    uint64_t end = 0;

    if (checkpoint->entries < 1 || checkpoint->entries > SL_CHECKPOINT_ENTRIES_MAX ||
        checkpoint->bytes < 1 || checkpoint->bytes > SL_CHECKPOINT_BYTES_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: it describes a snapshot of the journal with "
                         "an impossible size, %llu entries in %llu bytes"),
                       (unsigned long long)checkpoint->entries,
                       (unsigned long long)checkpoint->bytes);
    if (checkpoint->pack_count < 1 || checkpoint->pack_count > SL_CHECKPOINT_PACKS_MAX ||
        __builtin_add_overflow(checkpoint->first_pack, checkpoint->pack_count, &end))
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: it says that a snapshot of the journal is "
                         "stored in %llu packs; expected 1 to %u"),
                       (unsigned long long)checkpoint->pack_count, SL_CHECKPOINT_PACKS_MAX);
    return SL_OK;
}

static sl_rc validate_verdict_body(const struct sl_verdict_body *v, struct sl_err *err)
{
    if ((v->flags & ~SL_VERDICT_ALL) != 0) /* Unknown flags are refused (BODY-18). */
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal entry with an offload's result has unknown flags: 0x%x"),
                       v->flags);
    /* The number of keepers needed to restore, k, must be 1 to 16 (BODY-19). */
    if (v->need < 1 || v->need > SL_NEED_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal entry with an offload's result has an invalid number of "
                         "required keepers: %u"),
                       v->need);
    /* A verdict must cover at least one part, and fewer than 2^40 packs (BODY-20). */
    if (v->parts == 0 || v->packs >= (UINT64_C(1) << 40))
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal entry with an offload's result is invalid: it covers none of "
                         "the roll, or too many packs"));
    return SL_OK;
}

sl_rc sl_verdict_body_write(const struct sl_verdict_body *v, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_verdict_body(v, err));
    sl_writer_magic(&writer, VERDICT_MAGIC);
    sl_writer_u32(&writer, v->flags);
    sl_writer_bytes(&writer, v->roll.bytes, sizeof v->roll.bytes);
    sl_writer_bytes(&writer, v->last_part, sizeof v->last_part);
    sl_writer_u64(&writer, v->parts);
    sl_writer_u64(&writer, v->packs);
    sl_writer_u32(&writer, v->need);
    sl_writer_u32(&writer, v->verified);
    return sl_writer_finish(&writer);
}

sl_rc sl_verdict_body_read(struct sl_view in, struct sl_verdict_body *ret, struct sl_err *err)
{
    const char *what = _("the journal entry with an offload's result");
    struct sl_cur c = sl_cur_over(in);
    struct sl_verdict_body v = { 0 };

    /* The body must begin with its magic and a known version (BODY-1). */
    SL_TRY(sl_field_read_magic(&c, VERDICT_MAGIC, what, err));
    v.flags = sl_cur_u32(&c);
    sl_cur_copy(&c, v.roll.bytes, sizeof v.roll.bytes);
    sl_cur_copy(&c, v.last_part, sizeof v.last_part);
    v.parts = sl_cur_u64(&c);
    v.packs = sl_cur_u64(&c);
    v.need = sl_cur_u32(&c);
    v.verified = sl_cur_u32(&c);
    SL_TRY(sl_cur_end(&c, what, err)); /* The body must end after its last field (BODY-2). */
    SL_TRY(validate_verdict_body(&v, err));
    *ret = v;
    return SL_OK;
}

/* The flags must name exactly one kind of source, and none may be unknown (BODY-22). A guided
 * offload may declare only the flags in SL_VERDICT_DECLARABLE, and cannot count more disks than
 * keepers that were read back (BODY-29). */
static sl_rc validate_qualification(const struct sl_qualification *q, struct sl_err *err)
{
    const uint32_t source = q->flags & ~(SL_QUALIFIED_DELETED | SL_QUALIFIED_UNPLUGGED |
                                         SL_QUALIFIED_NOT_NEEDED | SL_QUALIFIED_SET_FULL);

    if ((source != SL_QUALIFIED_CARD && source != SL_QUALIFIED_FOLDER &&
         source != SL_QUALIFIED_PROXIES) ||
        (q->declared_flags & ~SL_VERDICT_DECLARABLE) != 0 ||
        q->unplugged_disks > (uint32_t)__builtin_popcount(q->read_back))
        return sl_fail(
            err, SL_E_BROKEN,
            _("the journal entry with the details of an offload's result has invalid flags 0x%x"),
            q->flags);
    return SL_OK;
}

sl_rc sl_qualification_write(const struct sl_qualification *q, struct sl_buf *out,
                             struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_qualification(q, err));
    sl_writer_magic(&writer, QUALIFICATION_MAGIC);
    sl_writer_u32(&writer, q->flags);
    sl_writer_u32(&writer, q->declared_separate);
    if ((q->flags & SL_QUALIFIED_UNPLUGGED) != 0) {
        sl_writer_u32(&writer, q->declared_flags);
        sl_writer_u32(&writer, q->read_back);
        sl_writer_u32(&writer, q->on_card);
        sl_writer_u32(&writer, q->unplugged_disks);
    }
    return sl_writer_finish(&writer);
}

sl_rc sl_qualification_read(struct sl_view in, struct sl_qualification *ret, struct sl_err *err)
{
    const char *what = _("the journal entry with the details of an offload's result");
    struct sl_cur c = sl_cur_over(in);
    struct sl_qualification q = { 0 };

    /* The body must begin with its magic and a known version (BODY-1). */
    SL_TRY(sl_field_read_magic(&c, QUALIFICATION_MAGIC, what, err));
    q.flags = sl_cur_u32(&c);
    q.declared_separate = sl_cur_u32(&c);
    if ((q.flags & SL_QUALIFIED_UNPLUGGED) != 0) {
        q.declared_flags = sl_cur_u32(&c);
        q.read_back = sl_cur_u32(&c);
        q.on_card = sl_cur_u32(&c);
        q.unplugged_disks = sl_cur_u32(&c);
    }
    SL_TRY(sl_cur_end(&c, what, err)); /* The body must end after its last field (BODY-2). */
    SL_TRY(validate_qualification(&q, err));
    *ret = q;
    return SL_OK;
}

bool sl_is_proxy_roll_name(const char *roll)
{
    const size_t suffix_len = sizeof SL_PROXIES_SUFFIX - 1, len = strcspn(roll, "~");

    return len > suffix_len && memcmp(roll + len - suffix_len, SL_PROXIES_SUFFIX, suffix_len) == 0;
}

sl_rc sl_checkpoint_read(struct sl_view in, struct sl_checkpoint *ret, struct sl_err *err)
{
    const char *what = _("the journal entry that describes a saved copy (snapshot) of the journal");
    struct sl_cur c = sl_cur_over(in);
    struct sl_checkpoint checkpoint = { 0 };

    /* The body must begin with its magic and a known version (BODY-1). */
    SL_TRY(sl_field_read_magic(&c, CHECKPOINT_MAGIC, what, err));
    /* The four reserved bytes after the version must be zero (BODY-8). */
    SL_TRY(sl_field_read_zeros(&c, 4, what, err));
    checkpoint.entries = sl_cur_u64(&c);
    checkpoint.bytes = sl_cur_u64(&c);
    sl_cur_copy(&c, checkpoint.hash, sizeof checkpoint.hash);
    checkpoint.first_pack = sl_cur_u64(&c);
    checkpoint.pack_count = sl_cur_u64(&c);
    /* After its magic and version (BODY-1), the body must have exactly these fields (BODY-2). */
    SL_TRY(sl_cur_end(&c, what, err));
    SL_TRY(validate_checkpoint(&checkpoint, err));
    *ret = checkpoint;
    return SL_OK;
}
