/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes, parses and validates the text of a motion to replace the administrator or the trustees
 * (docs/format/motions.md).
 */
#include "quorum/motion.h"

#include <stdio.h>
#include <string.h>

#include "base/base64.h"
#include "base/fields.h"
#include "base/hex.h"
#include "base/message.h"
#include "quorum/internal.h"

#define FIRST          "# SAFELIGHT ORDER 1\n"
#define VALUE_MAX      200u /* TEXT-7 */
#define KEY_TEXT       SL_HEX_TEXT(SL_SIGN_PUBLIC_BYTES)
#define SIGNATURE_TEXT SL_BASE64_COLUMNS(SL_SIGNATURE_BYTES)

_Static_assert(SL_ALIAS_MAX + 1 + KEY_TEXT + 1 + SL_AGE_RECIPIENT_TEXT - 1 <= VALUE_MAX, "a card");
_Static_assert(SIGNATURE_TEXT + 3 + SL_PERSON_NAME_MAX <= VALUE_MAX, "its signature");

bool sl_quorum_order_is(struct sl_view text)
{
    return sl_field_begins(text, FIRST);
}

/* ---- what can be ordered: ORDER-1 ---- */

static bool same_key(const uint8_t a[SL_SIGN_PUBLIC_BYTES], const uint8_t b[SL_SIGN_PUBLIC_BYTES])
{
    return memcmp(a, b, SL_SIGN_PUBLIC_BYTES) == 0;
}

static bool is_maker(const struct sl_quorum_order *o, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < o->maker_count; i++)
        if (same_key(o->makers[i].key, key))
            return true;
    return false;
}

static bool is_alias(const char *alias)
{
    return sl_alias_check(sl_view_of(alias), "", NULL) == SL_OK;
}

static sl_rc judge_makers(const struct sl_quorum_order *o, sl_rc bad, struct sl_err *err)
{
    if (o->maker_count < 1 || o->maker_count > SL_ORDER_MAKERS_MAX)
        return sl_fail(
            err, bad,
            _("a motion is invalid: it lists %zu current administrators; expected 1 to %u"),
            o->maker_count, SL_ORDER_MAKERS_MAX);
    for (size_t i = 0; i < o->maker_count; i++) {
        if (o->of_trustees && !is_alias(o->makers[i].alias))
            return sl_fail(err, bad, _("a motion has an invalid name for an administrator"));
        for (size_t k = 0; k < i; k++)
            if (same_key(o->makers[i].key, o->makers[k].key))
                return sl_fail(err, bad, _("a motion lists the same administrator twice"));
    }
    if (o->of_trustees)
        return SL_OK;
    if (!is_alias(o->maker.alias))
        return sl_fail(err, bad, _("a motion has an invalid name for an administrator"));
    if (is_maker(o, o->maker.key))
        return sl_fail(err, bad, _("'%s' is already an administrator"), o->maker.alias);
    return SL_OK;
}

/* PEOPLE-4 to PEOPLE-7: as if the card itself had come. */
static sl_rc judge_card(const struct sl_ordered_trustee *t, sl_rc bad, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CARD_BYTES_MAX);
    struct sl_person_card card;

    SL_TRY(sl_person_card_write(&t->card, &bytes, err));
    if (sl_card_read(sl_buf_view(&bytes), &card, err) != SL_OK)
        return sl_fail(
            err, bad,
            _("the contact file of '%s' was altered: its signature does not match its key"),
            t->alias);
    return SL_OK;
}

static sl_rc judge_trustee(const struct sl_quorum_order *o, size_t which, sl_rc bad,
                           struct sl_err *err)
{
    const struct sl_ordered_trustee *t = &o->trustees[which];

    if (!is_alias(t->alias))
        return sl_fail(err, bad, _("a motion has an invalid name for trustee %zu"), which + 1);
    if (is_maker(o, t->card.sign))
        return sl_fail(err, bad, _("'%s' is an administrator, and cannot also be a trustee"),
                       t->alias);
    for (size_t i = 0; i < which; i++) {
        const struct sl_ordered_trustee *other = &o->trustees[i];
        if (strcmp(other->alias, t->alias) == 0)
            return sl_fail(err, bad, _("two trustees are called '%s'"), t->alias);
        if (same_key(other->card.sign, t->card.sign) ||
            memcmp(&other->card.recipient, &t->card.recipient, sizeof t->card.recipient) == 0)
            return sl_fail(err, bad, _("'%s' and '%s' have the same key"), other->alias, t->alias);
    }
    return judge_card(t, bad, err);
}

static sl_rc judge_trustees(const struct sl_quorum_order *o, sl_rc bad, struct sl_err *err)
{
    uint32_t numbers = (2u << SL_TRUSTEES_MAX) - 2u;

    if (o->need < 2 || o->need > o->count || o->count > SL_TRUSTEES_MAX)
        return sl_fail(
            err, bad,
            _("cannot require %u of %u new trustees to unlock: the number required must be from 2 "
              "to the number of trustees, and there can be at most %u trustees"),
            o->need, o->count, SL_TRUSTEES_MAX);
    if (o->dealers == 0 || (o->dealers & ~numbers) != 0)
        return sl_fail(err, bad,
                       _("a motion to replace the trustees is invalid: it does not correctly name "
                         "the current trustees who will make the new shares"));
    for (size_t i = 0; i < o->count; i++)
        SL_TRY(judge_trustee(o, i, bad, err));
    return SL_OK;
}

/* `bad`: what it is where this cannot be ordered. */
static sl_rc judge(const struct sl_quorum_order *o, sl_rc bad, struct sl_err *err)
{
    if (o->epoch == UINT32_MAX)
        return sl_fail(err, bad,
                       _("the trustees cannot be replaced again: the counter of their replacements "
                         "has reached its maximum"));
    SL_TRY(judge_makers(o, bad, err));
    return o->of_trustees ? judge_trustees(o, bad, err) : SL_OK;
}

/* ---- writing ---- */

static sl_rc put(const char *name, const char *value, struct sl_buf *out, struct sl_err *err)
{
    return sl_field_write(name, value, VALUE_MAX, out, err);
}

static void key_text(const uint8_t key[SL_SIGN_PUBLIC_BYTES], char ret[KEY_TEXT + 1])
{
    sl_hex_write((struct sl_view){ key, SL_SIGN_PUBLIC_BYTES }, ret);
    ret[KEY_TEXT] = '\0';
}

static sl_rc put_maker(const struct sl_ordered_maker *m, struct sl_buf *out, struct sl_err *err)
{
    char key[KEY_TEXT + 1], value[SL_ALIAS_MAX + 1 + sizeof key];

    key_text(m->key, key);
    (void)snprintf(value, sizeof value, "%s %s", m->alias, key);
    return put("maker", value, out, err);
}

/* The one with the next greater key; NULL: there is none. */
static const struct sl_ordered_maker *maker_after(const struct sl_quorum_order *o,
                                                  const struct sl_ordered_maker *last)
{
    const struct sl_ordered_maker *next = NULL;

    for (size_t i = 0; i < o->maker_count; i++) {
        const struct sl_ordered_maker *m = &o->makers[i];
        bool after = last == NULL || memcmp(m->key, last->key, sizeof m->key) > 0;
        if (after && (next == NULL || memcmp(m->key, next->key, sizeof m->key) < 0))
            next = m;
    }
    return next;
}

static sl_rc put_makers(const struct sl_quorum_order *o, struct sl_buf *out, struct sl_err *err)
{
    const struct sl_ordered_maker *m = NULL;
    char key[KEY_TEXT + 1];

    if (!o->of_trustees)
        SL_TRY(put_maker(&o->maker, out, err));
    while ((m = maker_after(o, m)) != NULL) {
        key_text(m->key, key);
        SL_TRY(o->of_trustees ? put_maker(m, out, err) : put("instead of", key, out, err));
    }
    return SL_OK;
}

static sl_rc put_trustee(const struct sl_ordered_trustee *t, struct sl_buf *out, struct sl_err *err)
{
    char key[KEY_TEXT + 1], recipient[SL_AGE_RECIPIENT_TEXT], value[VALUE_MAX + 1];
    char signature[SIGNATURE_TEXT + 1] = "";

    key_text(t->card.sign, key);
    sl_age_recipient_text(&t->card.recipient, recipient);
    (void)snprintf(value, sizeof value, "%s %s %s", t->alias, key, recipient);
    SL_TRY(put("trustee", value, out, err));
    (void)sl_base64_write((struct sl_view){ t->card.signature, SL_SIGNATURE_BYTES }, signature);
    (void)snprintf(value, sizeof value, "%s \"%s\"", signature, t->card.name);
    return put("signed", value, out, err);
}

static sl_rc put_trustees(const struct sl_quorum_order *o, struct sl_buf *out, struct sl_err *err)
{
    char value[VALUE_MAX + 1] = "";
    int len = 0;

    (void)snprintf(value, sizeof value, "%u of %u", o->need, o->count);
    SL_TRY(put("need", value, out, err));
    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++)
        if ((o->dealers >> i & 1) != 0)
            len += snprintf(value + len, sizeof value - (size_t)len, len > 0 ? " %u" : "%u", i);
    SL_TRY(put("dealers", value, out, err));
    for (size_t i = 0; i < o->count; i++)
        SL_TRY(put_trustee(&o->trustees[i], out, err));
    return SL_OK;
}

/* An order that was judged. */
static sl_rc put_all(const struct sl_quorum_order *o, struct sl_buf *out, struct sl_err *err)
{
    char production[SL_HEX_TEXT(SL_PRODUCTION_BYTES) + 1] = "", epoch[16];

    SL_TRY(sl_buf_put(out, sl_view_of(FIRST), err));
    sl_hex_write((struct sl_view){ o->production, sizeof o->production }, production);
    SL_TRY(put("production", production, out, err));
    (void)snprintf(epoch, sizeof epoch, "%u", o->epoch);
    SL_TRY(put("quorum", epoch, out, err));
    SL_TRY(put_makers(o, out, err));
    return o->of_trustees ? put_trustees(o, out, err) : SL_OK;
}

sl_rc sl_quorum_order_write(struct sl_quorum_order *o, struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_ORDER_TEXT_MAX);

    SL_TRY(judge(o, SL_E_USAGE, err));
    SL_TRY(put_all(o, &text, err));
    SL_TRY(sl_buf_put(out, sl_buf_view(&text), err));
    sl_sha256_of(sl_buf_view(&text), o->hash);
    return SL_OK;
}

/* ---- reading: values are taken out here, judged, and compared once they are written again ---- */

static bool take_number(struct sl_view text, uint64_t most, uint64_t *ret)
{
    *ret = sl_view_number(text);
    return *ret <= most;
}

/* Words of a value, one after another; false where one is too long. */
static bool take_word(struct sl_view *in, char *ret, size_t most)
{
    struct sl_view word = sl_view_until(in, ' ');

    if (word.len > most)
        return false;
    memcpy(ret, word.at, word.len);
    ret[word.len] = '\0';
    return true;
}

static bool take_key(struct sl_view *in, uint8_t ret[SL_SIGN_PUBLIC_BYTES])
{
    return sl_hex_read(sl_view_until(in, ' '), ret, SL_SIGN_PUBLIC_BYTES);
}

static bool take_maker(struct sl_view *in, struct sl_ordered_maker *m)
{
    char value[VALUE_MAX + 1];

    if (!sl_field_take(in, "maker", value, VALUE_MAX))
        return false;
    struct sl_view v = sl_view_of(value);
    return take_word(&v, m->alias, SL_ALIAS_MAX) && take_key(&v, m->key);
}

static bool take_replaced(struct sl_view *in, struct sl_ordered_maker *m)
{
    char value[VALUE_MAX + 1];

    if (!sl_field_take(in, "instead of", value, VALUE_MAX))
        return false;
    struct sl_view v = sl_view_of(value);
    return take_key(&v, m->key);
}

/* Ana's name on her card stands in quotes, for it may end with a blank. */
static bool take_trustee(struct sl_view *in, struct sl_ordered_trustee *t)
{
    char value[VALUE_MAX + 1], signature[SIGNATURE_TEXT + 1];
    uint8_t bytes[SIGNATURE_TEXT];
    size_t count;

    if (!sl_field_take(in, "trustee", value, VALUE_MAX))
        return false;
    struct sl_view v = sl_view_of(value);
    if (!take_word(&v, t->alias, SL_ALIAS_MAX) || !take_key(&v, t->card.sign) ||
        sl_age_recipient_read(v, &t->card.recipient, NULL) != SL_OK ||
        !sl_field_take(in, "signed", value, VALUE_MAX))
        return false;
    v = sl_view_of(value);
    if (!take_word(&v, signature, SIGNATURE_TEXT) ||
        !sl_base64_read(sl_view_of(signature), bytes, &count) || count != SL_SIGNATURE_BYTES ||
        v.len < 2 || v.len - 2 > SL_PERSON_NAME_MAX)
        return false;
    memcpy(t->card.signature, bytes, SL_SIGNATURE_BYTES);
    memcpy(t->card.name, v.at + 1, v.len - 2);
    return true;
}

static bool take_dealers(struct sl_view *in, uint32_t *ret)
{
    char value[VALUE_MAX + 1];
    uint64_t number;

    if (!sl_field_take(in, "dealers", value, VALUE_MAX))
        return false;
    for (struct sl_view v = sl_view_of(value); v.len > 0; *ret |= 1u << number)
        if (!take_number(sl_view_until(&v, ' '), SL_TRUSTEES_MAX, &number))
            return false;
    return true;
}

static bool take_trustees(struct sl_view *in, struct sl_quorum_order *o)
{
    char value[VALUE_MAX + 1];
    uint64_t need, count;

    if (!sl_field_take(in, "need", value, VALUE_MAX))
        return false;
    struct sl_view v = sl_view_of(value);
    if (!take_number(sl_view_until(&v, ' '), SL_TRUSTEES_MAX, &need) || !sl_field_past(&v, "of ") ||
        !take_number(v, SL_TRUSTEES_MAX, &count) || !take_dealers(in, &o->dealers))
        return false;
    o->need = (uint8_t)need;
    o->count = (uint8_t)count;
    for (size_t i = 0; i < o->count; i++)
        if (!take_trustee(in, &o->trustees[i]))
            return false;
    return true;
}

static bool take_all(struct sl_view in, struct sl_quorum_order *o)
{
    char value[VALUE_MAX + 1];
    uint64_t epoch;

    (void)sl_view_until(&in, '\n');
    if (!sl_field_take(&in, "production", value, VALUE_MAX) ||
        !sl_hex_read(sl_view_of(value), o->production, sizeof o->production) ||
        !sl_field_take(&in, "quorum", value, VALUE_MAX) ||
        !take_number(sl_view_of(value), UINT32_MAX, &epoch) || !take_maker(&in, &o->maker))
        return false;
    o->epoch = (uint32_t)epoch;
    while (o->maker_count < SL_ORDER_MAKERS_MAX && take_replaced(&in, &o->makers[o->maker_count]))
        o->maker_count++;
    o->of_trustees = o->maker_count == 0; /* then the first was one of those there are */
    if (!o->of_trustees)
        return true;
    o->makers[o->maker_count++] = o->maker;
    o->maker = (struct sl_ordered_maker){ 0 };
    while (o->maker_count < SL_ORDER_MAKERS_MAX && take_maker(&in, &o->makers[o->maker_count]))
        o->maker_count++;
    return take_trustees(&in, o);
}

sl_rc sl_quorum_order_read(struct sl_view in, struct sl_quorum_order *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) again = sl_buf_upto(SL_ORDER_TEXT_MAX);
    struct sl_quorum_order o = { 0 };
    bool taken = sl_quorum_order_is(in) && take_all(in, &o);

    if (taken) {
        SL_TRY(judge(&o, SL_E_BROKEN, err));
        SL_TRY(put_all(&o, &again, err));
    }
    if (!taken || !sl_field_same(sl_buf_view(&again), in)) /* ORDER-1 */
        return sl_fail(err, SL_E_BROKEN,
                       _("this motion was altered, or is not a motion: it is not exactly as "
                         "Safelight writes it"));
    sl_sha256_of(in, o.hash);
    *ret = o;
    return SL_OK;
}

/* ---- who orders it ---- */

sl_rc sl_quorum_order_check(const struct sl_quorum_order *o, const struct sl_quorum *q,
                            struct sl_err *err)
{
    if (!sl_same(o->production, q->production, sizeof q->production))
        return sl_fail(err, SL_E_REFUSED, _("the motion belongs to another production"));
    if (o->epoch != q->epoch)
        return sl_fail(err, SL_E_REFUSED,
                       _("the motion is for another set of trustees (set number %u, not %u)"),
                       o->epoch, q->epoch);
    if (!o->of_trustees) {
        if (sl_quorum_number(q, o->maker.key) > 0)
            return sl_fail(err, SL_E_REFUSED,
                           _("'%s' is a trustee, and cannot also be an administrator"),
                           o->maker.alias);
        return SL_OK;
    }
    if (o->dealers >> q->count > 1 || (unsigned)__builtin_popcount(o->dealers) != q->need)
        return sl_fail(err, SL_E_REFUSED,
                       _("a motion to replace the trustees must name exactly %u of the %u current "
                         "trustees to make the new shares"),
                       q->need, q->count);
    for (size_t i = 0; i < o->count; i++)
        if (sl_quorum_number(q, o->trustees[i].card.sign) > 0)
            return sl_fail(err, SL_E_REFUSED,
                           _("the contact file of '%s' has the key of a current trustee: everyone "
                             "in the new set of trustees must create a new contact file"),
                           o->trustees[i].alias);
    return SL_OK;
}
