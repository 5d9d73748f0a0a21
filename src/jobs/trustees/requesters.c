/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Identifies the authors of requests to the trustees, and orders the requests so that one author
 * cannot hide those of others.
 */
#include "trustees/requesters.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/verification_code.h"
#include "journal/motions.h"
#include "journal/roles.h"
#include "members/trusted_entries.h"

/* ---- a person ---- */

sl_rc sl_askers_look(struct sl_journal *j, struct sl_askers *ret, struct sl_err *err)
{
    *ret = (struct sl_askers){ .journal = j };
    return j == NULL ? SL_OK : sl_journal_namesakes(j, &ret->namesakes, &ret->count, err);
}

void sl_askers_clear(struct sl_askers *a)
{
    free(a->namesakes);
    *a = (struct sl_askers){ 0 };
}

void sl_asker_of(const struct sl_askers *a, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                 struct sl_asker *ret)
{
    const struct sl_namesake *n = a->namesakes, *asks = NULL;
    char looks[SL_ALIAS_MAX + 1];

    *ret = (struct sl_asker){ 0 };
    if (a->journal == NULL)
        return;
    enum sl_role role = sl_journal_role_of(a->journal, key, ret->who);
    ret->revoked = sl_journal_revoked(a->journal, key);
    sl_journal_looks(ret->who, role, looks);
    for (size_t i = 0; i < a->count && asks == NULL; i++)
        if (sl_same(n[i].key, key, SL_SIGN_PUBLIC_BYTES) && strcmp(n[i].looks, looks) == 0)
            asks = &n[i];
    if (asks == NULL)
        return;
    ret->named = asks->named;
    for (size_t i = 0; i < a->count; i++)
        ret->namesakes += &n[i] != asks && strcmp(n[i].looks, asks->looks) == 0 ? 1 : 0;
}

bool sl_asker_is_member(const struct sl_journal *j, const struct sl_vault *v,
                        const struct sl_request *r, char who[SL_ALIAS_MAX + 1])
{
    who[0] = '\0';
    if (j == NULL) {
        (void)snprintf(who, SL_ALIAS_MAX + 1, "%s", _("maker"));
        return sl_same(r->requester, v->maker, sizeof r->requester);
    }
    enum sl_role role = sl_journal_role_of(j, r->requester, who);
    return (role == SL_ROLE_MAKER || role == SL_ROLE_MEMBER) &&
           !sl_journal_revoked(j, r->requester);
}

/* Without a keeper, the founder is the only requester who needs no --vouch. After a motion, even
 * that key may have been voted out. */
static sl_rc check_founder(const struct sl_production_state *s, const struct sl_request *r,
                           struct sl_err *err)
{
    char words[SL_WORDS_BYTES];

    if (!sl_same(r->requester, s->open->vault->maker, sizeof r->requester) ||
        sl_believed(s->remembered, SL_ENTRY_ORDER, NULL) == NULL)
        return SL_OK;
    sl_words_of("key", (struct sl_view){ r->requester, sizeof r->requester }, words);
    return sl_fail(err, SL_E_REFUSED,
                   _("no keeper is reachable, and a motion may have replaced the administrator who "
                     "sent this request\n"
                     "  connect a keeper; or ask the other trustees, call the requester, and "
                     "compare the verification code of their key: %s\n"
                     "  if they are still the administrator, add --vouch"),
                   words);
}

/* A key that this home knows, and not as that of a member: a kit's that was found, say. For these
 * nobody can vouch. Whose key the maker took back may be free, and the maker's home in strange
 * hands: the trustee who knows their voice decides. */
sl_rc sl_asker_may_ask(const struct sl_production_state *s, const struct sl_request *r, bool vouch,
                       struct sl_err *err)
{
    char who[SL_ALIAS_MAX + 1] = "", words[SL_WORDS_BYTES];
    const struct sl_journal *j = s->known;

    if (j == NULL || sl_asker_is_member(j, s->open->vault, r, who))
        return vouch ? SL_OK : check_founder(s, r, err);
    enum sl_role role = sl_journal_role_of(j, r->requester, who);
    if (role == 0 || (role == SL_ROLE_MEMBER && vouch))
        return SL_OK;
    sl_words_of("key", (struct sl_view){ r->requester, sizeof r->requester }, words);
    if (role == SL_ROLE_MEMBER)
        return sl_fail(
            err, SL_E_REFUSED,
            _("the administrator revoked the key of '%s', who sent this request\n"
              "  that key, or the administrator's, may be stolen: call the requester on a number "
              "that you know, and compare the verification code of their key: %s\n"
              "  if it matches, and you would approve without the administrator, add --vouch"),
            who, words);
    return sl_fail(err, SL_E_REFUSED,
                   _("this request is signed by '%s', who may not make requests: the key belongs "
                     "to a kit or a trustee, or was revoked"),
                   who);
}

/* ---- an administrator who is being replaced ---- */

struct votes_against {
    const struct sl_journal *journal;
    const uint8_t *key;
    unsigned trustee; /* this key folder's number */
    bool passed, own;
};

static sl_rc count_motion(void *who, const struct sl_journal_order *m, struct sl_err *)
{
    struct votes_against *v = who;
    const struct sl_journal_quorum *q = sl_journal_trustees(v->journal);

    if (q == NULL || m->is.of_trustees || sl_journal_has_ended(v->journal, m->is.maker.key) ||
        sl_same(m->is.maker.key, v->key, SL_SIGN_PUBLIC_BYTES))
        return SL_OK;
    const uint32_t yes = m->yes[q - sl_journal_orders(v->journal)->quorums];
    for (size_t i = 0; i < m->is.maker_count; i++) {
        if (!sl_same(m->is.makers[i].key, v->key, SL_SIGN_PUBLIC_BYTES))
            continue;
        v->passed |= sl_journal_enough(q, yes);
        v->own |= (yes >> v->trustee & 1) != 0;
    }
    return SL_OK;
}

/* The key is revoked only by `motion settle`, which a trustee may never see. Another trustee's
 * single vote has no effect here, because one stolen key must not block requests. */
sl_rc sl_asker_check_votes(struct sl *sl, const struct sl_production_state *s,
                           const struct sl_request *r, bool vouch, struct sl_err *err)
{
    struct votes_against v = { .journal = s->known, .key = r->requester };
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    char who[SL_ALIAS_MAX + 1];
    uint32_t epoch = 0;

    if (s->known == NULL || sl_journal_role_of(s->known, r->requester, who) != SL_ROLE_MAKER)
        return SL_OK;
    sl_sign_key_public(&s->open->vault->sign, mine);
    v.trustee = sl_journal_number_of(s->known, mine, &epoch);
    SL_TRY(sl_motions_each(s->known, count_motion, &v, err));
    if (v.passed)
        return sl_fail(err, SL_E_REFUSED,
                       _("the trustees have voted out the administrator '%s', who sent this "
                         "request: that key may be stolen\n"
                         "  the person can ask again with a new key"),
                       who);
    if (!v.own || s->complete)
        return SL_OK;
    if (!vouch)
        return sl_fail(err, SL_E_REFUSED,
                       _("you voted to replace the administrator '%s', who sent this request, and "
                         "the reachable keepers may lack the other votes\n"
                         "  ask the other trustees; if the motion has failed, add --vouch"),
                       who);
    sl_tell(sl, SL_SAY_WARNING,
            _("you voted to replace the administrator '%s': that key may be stolen"), who);
    return SL_OK;
}

/* ---- what is shown, and in which order ---- */

static int newer_first(const struct sl_asked_row *x, const struct sl_asked_row *y)
{
    if (x->entry->claimed != y->entry->claimed)
        return x->entry->claimed > y->entry->claimed ? -1 : 1;
    return memcmp(x->entry->says->hash, y->entry->says->hash, sizeof x->entry->says->hash);
}

static int by_author(const void *a, const void *b)
{
    const struct sl_asked_row *x = a, *y = b;
    int order = memcmp(x->author, y->author, SL_SIGN_PUBLIC_BYTES);

    return order != 0 ? order : newer_first(x, y);
}

static int by_rank(const void *a, const void *b)
{
    const struct sl_asked_row *x = a, *y = b;

    return x->rank != y->rank ? (x->rank < y->rank ? -1 : 1) : newer_first(x, y);
}

static int by_thing(const void *a, const void *b)
{
    const struct sl_asked_row *x = a, *y = b;
    int order =
        memcmp(x->entry->says->request, y->entry->says->request, sizeof x->entry->says->request);

    return order != 0 ? order : by_rank(a, b);
}

static int by_author_and_thing(const void *a, const void *b)
{
    const struct sl_asked_row *x = a, *y = b;
    int order = memcmp(x->author, y->author, SL_SIGN_PUBLIC_BYTES);

    return order != 0 ? order : by_thing(a, b);
}

/* Of rows that follow each other, the first of each thing; of one author, or (`all`) of anybody. */
static size_t each_once(struct sl_asked_row *rows, size_t count, bool all)
{
    size_t kept = 0;

    for (size_t i = 0; i < count; i++)
        if (kept == 0 ||
            !sl_same(rows[kept - 1].entry->says->request, rows[i].entry->says->request,
                     sizeof rows[i].entry->says->request) ||
            (!all && !sl_same(rows[kept - 1].author, rows[i].author, SL_SIGN_PUBLIC_BYTES)))
            rows[kept++] = rows[i];
    return kept;
}

static void rank(struct sl_asked_row *rows, size_t count)
{
    for (size_t i = 0, end = 0; i < count; i = end) {
        while (end < count && sl_same(rows[i].author, rows[end].author, SL_SIGN_PUBLIC_BYTES)) {
            rows[end].rank = (unsigned)(end - i);
            end++;
        }
        for (size_t k = i; k < end; k++)
            rows[k].sent = (unsigned)(end - i);
    }
}

sl_rc sl_asked_rows(const struct sl_journal *j, uint32_t kind, bool all, struct sl_asked_row **ret,
                    size_t *count, struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;
    size_t found = 0, shown = 0;

    while ((e = sl_believed(j, kind, e)) != NULL)
        found++;
    struct sl_asked_row *rows = calloc(found + 1, sizeof *rows);
    SL_TRY(sl_have(rows, err));
    for (size_t i = 0; (e = sl_believed(j, kind, e)) != NULL; i++)
        rows[i] = (struct sl_asked_row){ e, e->says->by.key, 0, 0 };

    /* What one person asked for again counts once. Then: everybody's own, the newest first. */
    qsort(rows, found, sizeof *rows, by_author_and_thing);
    found = each_once(rows, found, false);
    qsort(rows, found, sizeof *rows, by_author);
    rank(rows, found);
    for (size_t i = 0; i < found; i++)
        if (all || rows[i].rank < SL_ASKED_NEWEST)
            rows[shown++] = rows[i];

    /* A text that several asked for is listed once. A request has one author: another author's
     * entry that cites its hash is forged, and must not take its row. */
    if (kind == SL_ENTRY_TEXT) {
        qsort(rows, shown, sizeof *rows, by_thing);
        shown = each_once(rows, shown, true);
    }
    qsort(rows, shown, sizeof *rows, by_rank);
    *ret = rows;
    *count = shown;
    return SL_OK;
}
