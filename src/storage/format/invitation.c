/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes, signs, decodes and validates invitations. An invitation holds everything that a new
 * machine needs to join a production (docs/format/people.md). Shares and encrypted locker keys are
 * opaque here; the quorum module validates them when they are used.
 */
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "format/contact.h"
#include "format/control_bodies.h"
#include "format/internal.h"
#include "format/stored_entry.h"

#define MAGIC         "SLINVIT\n"
#define PURPOSE       "safelight/1 invitation"
#define SHARE_CARRIED 88u /* docs/format/quorum.md, "Share" */
#define HANDED_ON     2u  /* the version that names its writer */
#define WITH_BUNDLE   2u  /* is added to the version */

/* PEOPLE-11, PEOPLE-16: an identity's text, and that it opens what is sealed to `to`. */
static sl_rc judge_identity(struct sl_view text, const struct sl_age_recipient *to,
                            const char *what, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;
    struct sl_age_recipient have;

    sl_rc rc = sl_age_identity_read(text, &identity, err);
    if (rc == SL_E_USAGE)
        return sl_fail(err, SL_E_BROKEN, _("the invitation is damaged: %s is not a valid key"),
                       what);
    SL_TRY(rc);
    sl_age_identity_recipient(identity, &have);
    if (memcmp(have.point, to->point, sizeof to->point) != 0)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the invitation is invalid: %s differs from what the production was created with"),
            what);
    return SL_OK;
}

static bool carried(struct sl_view in)
{
    return in.len >= 1 && in.len <= SL_CARRIED_MAX;
}

static bool is_trustee(const struct sl_founding *f, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    uint8_t theirs[SL_SIGN_PUBLIC_BYTES];

    for (unsigned number = 1; number <= f->trustee_count; number++)
        if (sl_founding_trustee_key(f->quorum, f->quorum_bytes, number, theirs, NULL) == SL_OK &&
            memcmp(theirs, key, sizeof theirs) == 0)
            return true;
    return false;
}

/* PEOPLE-12 to PEOPLE-14: what there is of a quorum. */
static sl_rc judge_quorum(const struct sl_invitation *i, const struct sl_founding *f,
                          struct sl_err *err)
{
    bool trustee = i->as == SL_INVITED_TRUSTEE, quorum = f->quorum_suite != 0;
    bool test = carried(i->test_locker) && carried(i->test_request);
    bool none = i->test_locker.len == 0 && i->test_request.len == 0;
    bool no_share = i->share.len == 0 && (!trustee || i->handed_on);
    bool no_room = i->handed_on && i->sealed_count == 0; /* BACK-5 */

    /* PEOPLE-12; of later trustees the journal knows (BACK-2) */
    if (trustee && !i->handed_on && !is_trustee(f, i->to))
        return sl_fail(err, SL_E_BROKEN,
                       _("the invitation is invalid: it is for a trustee who was not named when "
                         "the production was created"));
    if (!no_share && (!trustee || i->share.len != SHARE_CARRIED)) /* PEOPLE-12 */
        return sl_fail(
            err, SL_E_BROKEN,
            _("the invitation is invalid: the trustee's share has %zu bytes; expected %u"),
            i->share.len, trustee ? SHARE_CARRIED : 0);
    if (quorum ? !test : !none) /* PEOPLE-13 */
        return sl_fail(
            err, SL_E_BROKEN,
            _("the invitation is invalid: if the production has trustees, the invitation must have "
              "a test locker and a request to unlock that locker, and neither otherwise"));
    if (!no_room && i->sealed_count != (quorum ? f->locker_count : 0)) /* PEOPLE-14 */
        return sl_fail(
            err, SL_E_BROKEN,
            _("the invitation is invalid: it has %zu encrypted locker keys; expected %zu"),
            i->sealed_count, quorum ? f->locker_count : 0);
    for (size_t at = 0; at < i->sealed_count; at++)
        if (!carried(i->sealed[at])) /* PEOPLE-14 */
            return sl_fail(err, SL_E_BROKEN,
                           _("an encrypted locker key is %zu bytes long; expected 1 to %u"),
                           i->sealed[at].len, SL_CARRIED_MAX);
    return SL_OK;
}

static const struct sl_locker_info *locker_of(const struct sl_founding *f,
                                              const struct sl_invited_grant *g)
{
    for (size_t at = 0; at < f->locker_count; at++)
        if (sl_id_same(&f->lockers[at].id, &g->locker) && f->lockers[at].epoch == g->epoch)
            return &f->lockers[at];
    return NULL;
}

static sl_rc judge_grants(const struct sl_invitation *i, const struct sl_founding *f,
                          struct sl_err *err)
{
    for (size_t at = 0; at < i->grant_count; at++) {
        const struct sl_invited_grant *g = &i->grants[at];
        const struct sl_locker_info *locker = locker_of(f, g);
        for (size_t before = 0; before < at; before++)
            if (sl_id_same(&i->grants[before].locker, &g->locker) &&
                i->grants[before].epoch == g->epoch) /* PEOPLE-15 */
                return sl_fail(err, SL_E_BROKEN,
                               _("the invitation is invalid: it grants the same locker twice"));
        if (locker == NULL) /* PEOPLE-16 */
            return sl_fail(err, SL_E_BROKEN,
                           _("the invitation is invalid: it grants a locker that the production "
                             "was not created with"));
        SL_TRY(judge_identity(g->identity, &locker->recipient, _("a locker's key"), err));
    }
    return SL_OK;
}

/* PEOPLE-20, PEOPLE-21: a vault is made of them. */
static sl_rc judge_keepers(const struct sl_invitation *i, const struct sl_founding *f,
                           struct sl_err *err)
{
    if (i->keeper_count <= f->need) /* PEOPLE-19 */
        return sl_fail(err, SL_E_BROKEN,
                       _("the invitation is invalid: it has only %zu keepers, and must have more "
                         "than the %u needed to restore"),
                       i->keeper_count, f->need);
    for (size_t at = 0; at < i->keeper_count; at++) {
        const struct sl_invited_keeper *k = &i->keepers[at];
        SL_TRY(sl_keeper_info_judge(&k->info, err));
        if (k->access.len > SL_ACCESS_MAX) /* PEOPLE-21 */
            return sl_fail(err, SL_E_BROKEN,
                           _("a keeper's credentials are %zu bytes long; the limit is %u"),
                           k->access.len, SL_ACCESS_MAX);
        for (size_t before = 0; before < at; before++) {
            const struct sl_keeper_info *other = &i->keepers[before].info;
            if (sl_id_same(&other->id, &k->info.id) || other->shard == k->info.shard ||
                strcmp(other->alias, k->info.alias) == 0) /* PEOPLE-20 */
                return sl_fail(err, SL_E_BROKEN,
                               _("the invitation is invalid: it lists the same keeper twice, or "
                                 "assigns the same shard to two keepers"));
        }
    }
    return SL_OK;
}

/* What both reader and writer hold to before anything is looped over. */
static sl_rc judge_counts(const struct sl_invitation *i, struct sl_err *err)
{
    if (i->as != SL_INVITED_TRUSTEE && i->as != SL_INVITED_MEMBER &&
        !(i->as == SL_INVITED_MAKER && i->handed_on)) /* PEOPLE-9 */
        return sl_fail(err, SL_E_BROKEN, _("the invitation is of unknown kind %u"),
                       (unsigned)i->as);
    if (i->sealed_count > SL_LOCKERS_MAX) /* PEOPLE-14 */
        return sl_fail(err, SL_E_BROKEN,
                       _("the invitation has %zu encrypted locker keys; the limit is %u"),
                       i->sealed_count, SL_LOCKERS_MAX);
    if (i->grant_count > SL_INVITED_GRANTS_MAX) /* PEOPLE-15 */
        return sl_fail(err, SL_E_BROKEN, _("the invitation has %zu grants; the limit is %u"),
                       i->grant_count, SL_INVITED_GRANTS_MAX);
    if (i->keeper_count > SL_KEEPERS_MAX) /* PEOPLE-19 */
        return sl_fail(err, SL_E_BROKEN, _("the invitation has %zu keepers; the limit is %u"),
                       i->keeper_count, SL_KEEPERS_MAX);
    return SL_OK;
}

/* Everything but the signature; *founding is what stands in it. */
static sl_rc judge(const struct sl_invitation *i, struct sl_founding *founding, struct sl_err *err)
{
    if (i->founding.len <= SL_SALT_BYTES || i->founding.len > SL_SLIP_BYTES) /* PEOPLE-10 */
        return sl_fail(err, SL_E_BROKEN,
                       _("the invitation is invalid: the production's settings in it have the "
                         "wrong size, %zu bytes"),
                       i->founding.len);
    struct sl_view unsalted = { i->founding.at + SL_SALT_BYTES, i->founding.len - SL_SALT_BYTES };
    SL_TRY(sl_founding_read(unsalted, founding, err)); /* PEOPLE-10 */
    SL_TRY(judge_identity(i->care_identity, &founding->care, _("the key that decrypts the journal"),
                          err));
    SL_TRY(judge_quorum(i, founding, err));
    SL_TRY(judge_keepers(i, founding, err));
    return judge_grants(i, founding, err);
}

static void write_fields(struct sl_pen *p, const struct sl_invitation *i,
                         const uint8_t by[SL_SIGN_PUBLIC_BYTES])
{
    sl_pen_stamp_of(p, MAGIC,
                    (i->handed_on ? HANDED_ON : SL_FORMAT_VERSION) +
                        (i->bundle.len > 0 ? WITH_BUNDLE : 0));
    sl_pen_u32(p, (uint32_t)i->as);
    sl_pen_bytes(p, i->to, sizeof i->to);
    if (i->handed_on)
        sl_pen_bytes(p, by, SL_SIGN_PUBLIC_BYTES);
    sl_pen_u32(p, (uint32_t)i->founding.len);
    sl_pen_view(p, i->founding);
    sl_pen_carried(p, i->care_identity);
    sl_pen_carried(p, i->share);
    sl_pen_carried(p, i->test_locker);
    sl_pen_carried(p, i->test_request);
    sl_pen_u16(p, (uint16_t)i->sealed_count);
    for (size_t at = 0; at < i->sealed_count; at++)
        sl_pen_carried(p, i->sealed[at]);
    sl_pen_u16(p, (uint16_t)i->grant_count);
    for (size_t at = 0; at < i->grant_count; at++) {
        sl_pen_bytes(p, i->grants[at].locker.bytes, SL_ID_BYTES);
        sl_pen_u32(p, i->grants[at].epoch);
        sl_pen_carried(p, i->grants[at].identity);
    }
    sl_pen_u16(p, (uint16_t)i->keeper_count);
    for (size_t at = 0; at < i->keeper_count; at++) {
        sl_keeper_info_write(p, &i->keepers[at].info);
        sl_pen_carried(p, i->keepers[at].access);
    }
    if (i->bundle.len > 0) {
        sl_pen_u32(p, (uint32_t)i->bundle.len);
        sl_pen_view(p, i->bundle);
    }
}

/* PEOPLE-18 */
static sl_rc judge_size(size_t bytes, struct sl_err *err)
{
    if (bytes > SL_INVITATION_MAX)
        return sl_fail(err, SL_E_BROKEN, _("the invitation is %zu bytes long; the limit is %u"),
                       bytes, SL_INVITATION_MAX);
    return SL_OK;
}

sl_rc sl_invitation_write(const struct sl_invitation *i, const struct sl_sign_key *writer,
                          struct sl_buf *out, struct sl_err *err)
{
    struct sl_founding founding = { 0 }; /* some 60 KiB, as in setup.c */
    uint8_t hash[SL_SHA256_BYTES], public[SL_SIGN_PUBLIC_BYTES], signature[SL_SIGNATURE_BYTES];
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(judge_counts(i, err));
    SL_TRY(judge(i, &founding, err));
    sl_sign_key_public(writer, public);
    if (!i->handed_on && memcmp(public, founding.maker, sizeof public) != 0) /* PEOPLE-17 */
        return sl_fail(err, SL_E_REFUSED,
                       _("only the administrator of a production can invite people"));
    write_fields(&p, i, public);
    if (p.rc == SL_OK)
        p.rc = judge_size(out->len - p.begin + SL_SIGNATURE_BYTES, err);
    SL_TRY(sl_pen_done(&p));
    sl_sha256_of((struct sl_view){ out->at + p.begin, out->len - p.begin }, hash);
    sl_sign(writer, PURPOSE, (struct sl_view){ hash, sizeof hash }, signature);
    sl_pen_bytes(&p, signature, sizeof signature);
    return sl_pen_done(&p);
}

/* From behind the stamp to the last keeper. */
static sl_rc read_fields(struct sl_cur *c, struct sl_invitation *i, struct sl_err *err)
{
    i->as = (enum sl_invited_as)sl_cur_u32(c);
    sl_cur_copy(c, i->to, sizeof i->to);
    if (i->handed_on)
        sl_cur_copy(c, i->by, sizeof i->by);
    i->founding = sl_cur_take(c, sl_cur_u32(c));
    i->care_identity = sl_cur_take(c, sl_cur_u16(c));
    i->share = sl_cur_take(c, sl_cur_u16(c));
    i->test_locker = sl_cur_take(c, sl_cur_u16(c));
    i->test_request = sl_cur_take(c, sl_cur_u16(c));
    i->sealed_count = sl_cur_u16(c);
    if (c->spoilt)
        return sl_cur_end(c, _("an invitation"), err);
    SL_TRY(judge_counts(i, err)); /* before the loops */
    for (size_t at = 0; at < i->sealed_count; at++)
        i->sealed[at] = sl_cur_take(c, sl_cur_u16(c));
    i->grant_count = sl_cur_u16(c);
    SL_TRY(judge_counts(i, err));
    for (size_t at = 0; at < i->grant_count; at++) {
        sl_cur_copy(c, i->grants[at].locker.bytes, SL_ID_BYTES);
        i->grants[at].epoch = sl_cur_u32(c);
        i->grants[at].identity = sl_cur_take(c, sl_cur_u16(c));
    }
    i->keeper_count = sl_cur_u16(c);
    SL_TRY(judge_counts(i, err));
    for (size_t at = 0; at < i->keeper_count; at++) {
        SL_TRY(sl_keeper_info_read(c, &i->keepers[at].info, err));
        i->keepers[at].access = sl_cur_take(c, sl_cur_u16(c));
    }
    return SL_OK;
}

sl_rc sl_invitation_read(struct sl_view in, struct sl_invitation *ret, struct sl_founding *founding,
                         struct sl_err *err)
{
    const char *what = _("an invitation");
    struct sl_founding f = { 0 }; /* some 60 KiB, as in setup.c */
    struct sl_cur c = sl_cur_over(in);
    struct sl_invitation i = { 0 };
    uint8_t hash[SL_SHA256_BYTES];
    uint32_t version = 0;

    SL_TRY(judge_size(in.len, err));
    /* PEOPLE-8 */
    SL_TRY(sl_stamp_read_upto(&c, MAGIC, HANDED_ON + WITH_BUNDLE, what, &version, err));
    i.handed_on = version == HANDED_ON || version == HANDED_ON + WITH_BUNDLE;
    SL_TRY(read_fields(&c, &i, err));
    if (version > HANDED_ON) {
        i.bundle = sl_cur_take(&c, sl_cur_u32(&c));
        c.spoilt |= i.bundle.len == 0;
    }
    sl_sha256_of((struct sl_view){ in.at, in.len - c.left }, hash);
    struct sl_view signature = sl_cur_take(&c, SL_SIGNATURE_BYTES);
    SL_TRY(sl_cur_end(&c, what, err)); /* PEOPLE-8 */
    SL_TRY(judge(&i, &f, err));
    if (!i.handed_on)
        memcpy(i.by, f.maker, sizeof i.by);
    if (!sl_sign_check(i.by, PURPOSE, (struct sl_view){ hash, sizeof hash },
                       signature.at)) /* PEOPLE-17 */
        return sl_fail(err, SL_E_REFUSED,
                       i.handed_on
                           ? _("the invitation is not signed by the sender that it names")
                           : _("the invitation is not signed by the production's administrator"));
    *ret = i;
    *founding = f;
    return SL_OK;
}
