/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decrypts the names under a joint letter, and loads and stores each person's confirmation in the
 * home.
 */
#include "publish/joint_letter_answers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "home/secret_files.h"

#define ID_INFO    "safelight/1 joint name"
#define NOTES_INFO "safelight/1 joint answers"
#define NOTES      16u /* files, by the first digit of an id: one would be too long for a drawer */
#define ROW_BYTES  (SL_SIGNER_ID_BYTES + 1u)

_Static_assert(SL_JOINT_ID_TEXT == 2 * SL_SIGNER_ID_BYTES + 1, "an id");

void sl_joint_signers_clear(struct sl_joint_signers *s)
{
    for (size_t i = 0; i < s->count; i++)
        sl_buf_clear(&s->at[i].text);
    if (s->at != NULL)
        sl_wipe(s->at, s->count * sizeof *s->at);
    free(s->at);
    *s = (struct sl_joint_signers){ 0 };
}

static struct sl_joint_signer *with_id(const struct sl_joint_signers *s, const uint8_t *id)
{
    for (size_t i = 0; i < s->count; i++)
        if (memcmp(s->at[i].id, id, SL_SIGNER_ID_BYTES) == 0)
            return &s->at[i];
    return NULL;
}

/* ---- answers in the home: rows of an id and one byte ---- */

static sl_rc read_notes(const struct sl_joint_signers *s, unsigned digit,
                        char name[SL_DRAWER_NAME_MAX + 1], struct sl_buf *rows, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *kept = NULL;
    struct sl_err why = { 0 };
    char mark[16];

    (void)snprintf(mark, sizeof mark, "j%x-", digit);
    SL_TRY(sl_drawer_name(s->open->vault, mark, NOTES_INFO, s->letter, name, err));
    sl_rc rc = sl_drawer_get(s->open->home, s->open->vault, SL_DRAWER_ASKED, name, &kept, &why);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc != SL_OK)
        return sl_fail(err, rc, "%s", why.text);
    struct sl_view all = sl_secret_expose(kept);
    bool right = all.len % ROW_BYTES == 0;
    for (size_t at = SL_SIGNER_ID_BYTES; right && at < all.len; at += ROW_BYTES)
        right = all.at[at] <= SL_JOINT_STRUCK;
    if (!right)
        return sl_fail(err, SL_E_BROKEN,
                       _("the record of which signers of the joint letter have confirmed is "
                         "damaged in this key folder: asked/%s.age"),
                       name);
    return sl_buf_put(rows, all, err);
}

static sl_rc recall(const struct sl_joint_signers *s, unsigned digit, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) rows = sl_buf_upto(SL_DRAWER_BYTES_MAX);
    char name[SL_DRAWER_NAME_MAX + 1];

    SL_TRY(read_notes(s, digit, name, &rows, err));
    for (size_t at = 0; at < rows.len; at += ROW_BYTES) {
        struct sl_joint_signer *one = with_id(s, rows.at + at);
        if (one != NULL)
            one->line.answer = (enum sl_joint_answer)rows.at[at + SL_SIGNER_ID_BYTES];
    }
    return SL_OK;
}

static sl_rc keep(const struct sl_joint_signers *s, unsigned digit, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) rows = sl_buf_upto(SL_DRAWER_BYTES_MAX);
    char name[SL_DRAWER_NAME_MAX + 1];
    bool differs = false;

    SL_TRY(read_notes(s, digit, name, &rows, err));
    for (const struct sl_joint_signer *one = s->at; one < s->at + s->count; one++) {
        uint8_t row[ROW_BYTES] = { 0 };
        size_t at = 0;
        if (one->id[0] >> 4 != digit || one->line.answer == one->noted)
            continue;
        while (at < rows.len && memcmp(rows.at + at, one->id, sizeof one->id) != 0)
            at += ROW_BYTES;
        memcpy(row, one->id, sizeof one->id);
        if (at == rows.len)
            SL_TRY(sl_buf_put(&rows, (struct sl_view){ row, sizeof row }, err));
        rows.at[at + SL_SIGNER_ID_BYTES] = (uint8_t)one->line.answer;
        differs = true;
    }
    return differs ? sl_drawer_put(s->open->home, s->open->vault, SL_DRAWER_ASKED, name,
                                   sl_buf_view(&rows), err)
                   : SL_OK;
}

static void all_is_noted(const struct sl_joint_signers *s)
{
    for (size_t i = 0; i < s->count; i++)
        s->at[i].noted = s->at[i].line.answer;
}

sl_rc sl_joint_answers_keep(const struct sl_joint_signers *s, struct sl_err *err)
{
    for (unsigned digit = 0; digit < NOTES && s->count > 0; digit++)
        SL_TRY(keep(s, digit, err));
    all_is_noted(s);
    return SL_OK;
}

/* ---- opening ---- */

struct opening {
    struct sl *sl;
    struct sl_age_identity *locker;
    struct sl_secret *key;
    struct sl_joint_signers *signers;
    struct sl_joint_named *named;
};

static sl_rc add(struct sl_joint_signers *s, const struct sl_joint_name *n, const uint8_t *id,
                 struct sl_err *err)
{
    static const uint8_t end[] = { 0 };
    struct sl_joint_signer *one = &s->at[s->count++];

    memcpy(one->id, id, sizeof one->id);
    sl_hex_write((struct sl_view){ one->id, sizeof one->id }, one->line.id);
    sl_traits_of(n, &one->traits);
    one->text = sl_buf_upto(n->name.len + n->reach.len + 2);
    SL_TRY(sl_buf_put(&one->text, n->name, err));
    SL_TRY(sl_buf_put(&one->text, (struct sl_view){ end, 1 }, err));
    SL_TRY(sl_buf_put(&one->text, n->reach, err));
    SL_TRY(sl_buf_put(&one->text, (struct sl_view){ end, 1 }, err));
    one->line.name = (const char *)one->text.at;
    one->line.reach = one->line.name + n->name.len + 1;
    return SL_OK;
}

/* Why it is no name under this letter; NULL: it is one. */
static const char *why_not(const struct opening *o, sl_rc opened, struct sl_view plain,
                           struct sl_joint_name *ret)
{
    if (opened == SL_E_REFUSED)
        return _("the name was encrypted for another joint letter, or by a forged page, so it "
                 "cannot be read");
    if (opened != SL_OK)
        return _("the encrypted name was changed in transit, so it cannot be decrypted");
    if (!sl_joint_name_read(plain, ret))
        return _("the decrypted text is not a valid name for the joint letter, so it does not "
                 "count as a signer");
    if (!sl_same(ret->letter, o->signers->letter, sizeof ret->letter)) /* LETTER-5 */
        return _("the person signed another text, or agreed to another minimum number of signers, "
                 "so the name does not count for this joint letter");
    return NULL;
}

static sl_rc open_one(const struct opening *o, const struct sl_pile_name *sealed,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_JOINT_PLAIN);
    uint8_t id[SL_SIGNER_ID_BYTES];
    struct sl_joint_name n = { 0 };

    SL_TRY(sl_go_on(o->sl, err));
    sl_rc rc = sl_age_open((struct sl_view){ sealed->sealed, sizeof sealed->sealed }, &o->locker, 1,
                           &plain, NULL);
    if (rc == SL_E_SYSTEM)
        return sl_fail_memory(err);
    const char *why = why_not(o, rc, sl_buf_view(&plain), &n);
    if (why != NULL) {
        sl_tell(o->sl, SL_SAY_WARNING, _("a signer's encrypted name in '%s' is skipped: %s"),
                sl_show(sealed->path).text, why);
        o->named->strange++;
        return SL_OK;
    }
    /* LETTER-8: ids are typed, and a shell keeps them. Without the key no name can be tried. */
    sl_hkdf_sha256(sl_secret_expose(o->key), sl_buf_view(&plain), sl_view_of(ID_INFO), id,
                   sizeof id);
    if (with_id(o->signers, id) == NULL)
        return add(o->signers, &n, id, err);
    o->named->repeated++;
    return SL_OK;
}

static int by_name(const void *one, const void *other)
{
    const struct sl_joint_signer *a = one, *b = other;
    int order = strcmp(a->line.name, b->line.name);

    return order != 0 ? order : strcmp(a->line.reach, b->line.reach);
}

sl_rc sl_joint_signers_open(struct sl *sl, const struct sl_vault_open *o, int locker,
                            const struct sl_pile_letter *letter, const struct sl_pile *pile,
                            struct sl_joint_signers *ret, struct sl_joint_named *named,
                            struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;
    struct sl_age_identity *identity = o->vault->locker_identities[locker];

    *ret = (struct sl_joint_signers){ .open = o, .at = calloc(pile->count + 1, sizeof *ret->at) };
    SL_TRY(sl_have(ret->at, err));
    memcpy(ret->letter, letter->hash, sizeof ret->letter);
    SL_TRY(sl_age_identity_secret(identity, &key, err));
    const struct opening opening = { sl, identity, key, ret, named };
    for (size_t i = 0; i < pile->count; i++)
        SL_TRY(open_one(&opening, &pile->names[i], err));
    qsort(ret->at, ret->count, sizeof *ret->at, by_name);
    for (unsigned digit = 0; digit < NOTES; digit++)
        SL_TRY(recall(ret, digit, err));
    all_is_noted(ret);
    return SL_OK;
}
