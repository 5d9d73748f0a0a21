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

#define FIRST_LINE     "# SAFELIGHT ORDER 1\n"
#define VALUE_MAX      200u /* maximum length of a field's value, in bytes (TEXT-7) */
#define KEY_TEXT       SL_HEX_LEN(SL_SIGN_PUBLIC_BYTES)
#define SIGNATURE_TEXT SL_BASE64_LEN(SL_SIGNATURE_BYTES)

_Static_assert(SL_ALIAS_MAX + 1 + KEY_TEXT + 1 + SL_AGE_RECIPIENT_TEXT - 1 <= VALUE_MAX,
               "a contact fits");
_Static_assert(SIGNATURE_TEXT + 3 + SL_PERSON_NAME_MAX <= VALUE_MAX, "its signature");

bool sl_motion_text_has_header(struct sl_view text)
{
    return sl_field_has_prefix(text, FIRST_LINE);
}

/* ---- Validating a motion (ORDER-1) ---- */

static bool keys_equal(const uint8_t a[SL_SIGN_PUBLIC_BYTES], const uint8_t b[SL_SIGN_PUBLIC_BYTES])
{
    return memcmp(a, b, SL_SIGN_PUBLIC_BYTES) == 0;
}

static bool is_current_admin(const struct sl_motion_text *motion,
                             const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < motion->admin_count; i++)
        if (keys_equal(motion->admins[i].key, key))
            return true;
    return false;
}

static bool is_valid_alias(const char *alias)
{
    return sl_alias_check(sl_view_of(alias), "", NULL) == SL_OK;
}

static sl_rc validate_admins(const struct sl_motion_text *motion, sl_rc invalid_rc,
                             struct sl_err *err)
{
    if (motion->admin_count < 1 || motion->admin_count > SL_MOTION_ADMINS_MAX)
        return sl_fail(
            err, invalid_rc,
            _("a motion is invalid: it lists %zu current administrators; expected 1 to %u"),
            motion->admin_count, SL_MOTION_ADMINS_MAX);
    for (size_t i = 0; i < motion->admin_count; i++) {
        if (motion->replaces_trustees && !is_valid_alias(motion->admins[i].alias))
            return sl_fail(err, invalid_rc, _("a motion has an invalid name for an administrator"));
        for (size_t k = 0; k < i; k++)
            if (keys_equal(motion->admins[i].key, motion->admins[k].key))
                return sl_fail(err, invalid_rc, _("a motion lists the same administrator twice"));
    }
    if (motion->replaces_trustees)
        return SL_OK;
    if (!is_valid_alias(motion->new_admin.alias))
        return sl_fail(err, invalid_rc, _("a motion has an invalid name for an administrator"));
    if (is_current_admin(motion, motion->new_admin.key))
        return sl_fail_as(err, invalid_rc, SL_TAG("key-has-role"),
                          _("'%s' is already an administrator"), motion->new_admin.alias);
    return SL_OK;
}

/* Rebuilds the trustee's contact file and parses it, so that it gets the same checks as a received
 * file (PEOPLE-4 to PEOPLE-7). */
static sl_rc validate_trustee_contact(const struct sl_motion_trustee *t, sl_rc invalid_rc,
                                      struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CONTACT_BYTES_MAX);
    struct sl_contact_info contact;

    SL_TRY(sl_contact_file_write(&t->contact, &bytes, err));
    if (sl_contact_file_parse(sl_buf_view(&bytes), &contact, err) != SL_OK)
        return sl_fail_as(
            err, invalid_rc, SL_TAG("may-be-forged"),
            _("the contact file of '%s' was altered: its signature does not match its key"),
            t->alias);
    return SL_OK;
}

static sl_rc validate_new_trustee(const struct sl_motion_text *motion, size_t position,
                                  sl_rc invalid_rc, struct sl_err *err)
{
    const struct sl_motion_trustee *t = &motion->trustees[position];

    if (!is_valid_alias(t->alias))
        return sl_fail(err, invalid_rc, _("a motion has an invalid name for trustee %zu"),
                       position + 1);
    if (is_current_admin(motion, t->contact.sign_key))
        return sl_fail_as(err, invalid_rc, SL_TAG("key-has-role"),
                          _("'%s' is an administrator, and cannot also be a trustee"), t->alias);
    for (size_t i = 0; i < position; i++) {
        const struct sl_motion_trustee *other = &motion->trustees[i];
        if (strcmp(other->alias, t->alias) == 0)
            return sl_fail_as(err, invalid_rc, SL_TAG("name-taken", .name = t->alias),
                              _("two trustees are called '%s'"), t->alias);
        if (keys_equal(other->contact.sign_key, t->contact.sign_key) ||
            memcmp(&other->contact.recipient, &t->contact.recipient, sizeof t->contact.recipient) ==
                0)
            return sl_fail_as(err, invalid_rc, SL_TAG("key-has-role"),
                              _("'%s' and '%s' have the same key"), other->alias, t->alias);
    }
    return validate_trustee_contact(t, invalid_rc, err);
}

static sl_rc validate_new_trustees(const struct sl_motion_text *motion, sl_rc invalid_rc,
                                   struct sl_err *err)
{
    uint32_t valid_mask = (2u << SL_TRUSTEES_MAX) - 2u;

    if (motion->need < 2 || motion->need > motion->count || motion->count > SL_TRUSTEES_MAX)
        return sl_fail_as(
            err, invalid_rc, SL_TAG("bad-quorum"),
            _("cannot require %u of %u new trustees to unlock: the number required must be from 2 "
              "to the number of trustees, and there can be at most %u trustees"),
            motion->need, motion->count, SL_TRUSTEES_MAX);
    if (motion->dealers == 0 || (motion->dealers & ~valid_mask) != 0)
        return sl_fail(err, invalid_rc,
                       _("a motion to replace the trustees is invalid: it does not correctly name "
                         "the current trustees who will make the new shares"));
    for (size_t i = 0; i < motion->count; i++)
        SL_TRY(validate_new_trustee(motion, i, invalid_rc, err));
    return SL_OK;
}

/* Returns `invalid_rc` if the motion is invalid. The writer and the parser need different error
 * codes. */
static sl_rc validate_motion(const struct sl_motion_text *motion, sl_rc invalid_rc,
                             struct sl_err *err)
{
    if (motion->epoch == UINT32_MAX)
        return sl_fail(err, invalid_rc,
                       _("the trustees cannot be replaced again: the counter of their replacements "
                         "has reached its maximum"));
    SL_TRY(validate_admins(motion, invalid_rc, err));
    return motion->replaces_trustees ? validate_new_trustees(motion, invalid_rc, err) : SL_OK;
}

/* ---- Writing the text of a motion ---- */

static sl_rc write_field(const char *name, const char *value, struct sl_buf *out,
                         struct sl_err *err)
{
    return sl_field_write(name, value, VALUE_MAX, out, err);
}

static void format_key_hex(const uint8_t key[SL_SIGN_PUBLIC_BYTES], char ret[KEY_TEXT + 1])
{
    sl_hex_encode((struct sl_view){ key, SL_SIGN_PUBLIC_BYTES }, ret);
    ret[KEY_TEXT] = '\0';
}

static sl_rc write_admin(const struct sl_motion_admin *admin, struct sl_buf *out,
                         struct sl_err *err)
{
    char key[KEY_TEXT + 1], value[SL_ALIAS_MAX + 1 + sizeof key];

    format_key_hex(admin->key, key);
    (void)snprintf(value, sizeof value, "%s %s", admin->alias, key);
    return write_field("maker", value, out, err);
}

/* Returns the administrator with the next greater key after `last` (NULL: the smallest key), or
 * NULL if there is none. */
static const struct sl_motion_admin *next_admin_by_key(const struct sl_motion_text *motion,
                                                       const struct sl_motion_admin *last)
{
    const struct sl_motion_admin *next = NULL;

    for (size_t i = 0; i < motion->admin_count; i++) {
        const struct sl_motion_admin *admin = &motion->admins[i];
        bool after = last == NULL || memcmp(admin->key, last->key, sizeof admin->key) > 0;
        if (after && (next == NULL || memcmp(admin->key, next->key, sizeof admin->key) < 0))
            next = admin;
    }
    return next;
}

static sl_rc write_admins(const struct sl_motion_text *motion, struct sl_buf *out,
                          struct sl_err *err)
{
    const struct sl_motion_admin *admin = NULL;
    char key[KEY_TEXT + 1];

    if (!motion->replaces_trustees)
        SL_TRY(write_admin(&motion->new_admin, out, err));
    while ((admin = next_admin_by_key(motion, admin)) != NULL) {
        format_key_hex(admin->key, key);
        SL_TRY(motion->replaces_trustees ? write_admin(admin, out, err)
                                         : write_field("instead of", key, out, err));
    }
    return SL_OK;
}

static sl_rc write_trustee(const struct sl_motion_trustee *t, struct sl_buf *out,
                           struct sl_err *err)
{
    char key[KEY_TEXT + 1], recipient[SL_AGE_RECIPIENT_TEXT], value[VALUE_MAX + 1];
    char signature[SIGNATURE_TEXT + 1] = "";

    format_key_hex(t->contact.sign_key, key);
    sl_age_recipient_to_text(&t->contact.recipient, recipient);
    (void)snprintf(value, sizeof value, "%s %s %s", t->alias, key, recipient);
    SL_TRY(write_field("trustee", value, out, err));
    (void)sl_base64_encode((struct sl_view){ t->contact.signature, SL_SIGNATURE_BYTES }, signature);
    (void)snprintf(value, sizeof value, "%s \"%s\"", signature, t->contact.name);
    return write_field("signed", value, out, err);
}

static sl_rc write_threshold_dealers_trustees(const struct sl_motion_text *motion,
                                              struct sl_buf *out, struct sl_err *err)
{
    char value[VALUE_MAX + 1] = "";
    int len = 0;

    (void)snprintf(value, sizeof value, "%u of %u", motion->need, motion->count);
    SL_TRY(write_field("need", value, out, err));
    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++)
        if ((motion->dealers >> i & 1) != 0)
            len += snprintf(value + len, sizeof value - (size_t)len, len > 0 ? " %u" : "%u", i);
    SL_TRY(write_field("dealers", value, out, err));
    for (size_t i = 0; i < motion->count; i++)
        SL_TRY(write_trustee(&motion->trustees[i], out, err));
    return SL_OK;
}

/* The motion must have passed validate_motion(). */
static sl_rc write_motion_text(const struct sl_motion_text *motion, struct sl_buf *out,
                               struct sl_err *err)
{
    char production[SL_HEX_LEN(SL_PRODUCTION_BYTES) + 1] = "", epoch[16];

    SL_TRY(sl_buf_put(out, sl_view_of(FIRST_LINE), err));
    sl_hex_encode((struct sl_view){ motion->production, sizeof motion->production }, production);
    SL_TRY(write_field("production", production, out, err));
    (void)snprintf(epoch, sizeof epoch, "%u", motion->epoch);
    SL_TRY(write_field("quorum", epoch, out, err));
    SL_TRY(write_admins(motion, out, err));
    return motion->replaces_trustees ? write_threshold_dealers_trustees(motion, out, err) : SL_OK;
}

sl_rc sl_motion_text_write(struct sl_motion_text *motion, struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX);

    SL_TRY(validate_motion(motion, SL_E_USAGE, err));
    SL_TRY(write_motion_text(motion, &text, err));
    SL_TRY(sl_buf_put(out, sl_buf_view(&text), err));
    sl_sha256_of(sl_buf_view(&text), motion->hash);
    return SL_OK;
}

/* ---- Parsing a motion: its values are extracted, validated, written again and compared ---- */

static bool parse_number(struct sl_view text, uint64_t max, uint64_t *ret)
{
    *ret = sl_view_number(text);
    return *ret <= max;
}

/* Copies the next space-separated token to `ret`. Returns false if it is longer than `max`. */
static bool parse_token(struct sl_view *in, char *ret, size_t max)
{
    struct sl_view token = sl_view_until(in, ' ');

    if (token.len > max)
        return false;
    memcpy(ret, token.at, token.len);
    ret[token.len] = '\0';
    return true;
}

static bool parse_hex_key(struct sl_view *in, uint8_t ret[SL_SIGN_PUBLIC_BYTES])
{
    return sl_hex_decode(sl_view_until(in, ' '), ret, SL_SIGN_PUBLIC_BYTES);
}

static bool parse_admin(struct sl_view *in, struct sl_motion_admin *admin)
{
    char value[VALUE_MAX + 1];

    if (!sl_field_parse(in, "maker", value, VALUE_MAX))
        return false;
    struct sl_view v = sl_view_of(value);
    return parse_token(&v, admin->alias, SL_ALIAS_MAX) && parse_hex_key(&v, admin->key);
}

static bool parse_replaced_admin(struct sl_view *in, struct sl_motion_admin *admin)
{
    char value[VALUE_MAX + 1];

    if (!sl_field_parse(in, "instead of", value, VALUE_MAX))
        return false;
    struct sl_view v = sl_view_of(value);
    return parse_hex_key(&v, admin->key);
}

/* The name from the contact file is in quotation marks, because it may end with a space. */
static bool parse_trustee(struct sl_view *in, struct sl_motion_trustee *t)
{
    char value[VALUE_MAX + 1], signature[SIGNATURE_TEXT + 1];
    uint8_t bytes[SIGNATURE_TEXT];
    size_t count;

    if (!sl_field_parse(in, "trustee", value, VALUE_MAX))
        return false;
    struct sl_view v = sl_view_of(value);
    if (!parse_token(&v, t->alias, SL_ALIAS_MAX) || !parse_hex_key(&v, t->contact.sign_key) ||
        sl_age_recipient_parse(v, &t->contact.recipient, NULL) != SL_OK ||
        !sl_field_parse(in, "signed", value, VALUE_MAX))
        return false;
    v = sl_view_of(value);
    if (!parse_token(&v, signature, SIGNATURE_TEXT) ||
        !sl_base64_decode(sl_view_of(signature), bytes, &count) || count != SL_SIGNATURE_BYTES ||
        v.len < 2 || v.len - 2 > SL_PERSON_NAME_MAX)
        return false;
    memcpy(t->contact.signature, bytes, SL_SIGNATURE_BYTES);
    memcpy(t->contact.name, v.at + 1, v.len - 2);
    return true;
}

static bool parse_dealer_numbers_to_mask(struct sl_view *in, uint32_t *ret)
{
    char value[VALUE_MAX + 1];
    uint64_t number;

    if (!sl_field_parse(in, "dealers", value, VALUE_MAX))
        return false;
    for (struct sl_view v = sl_view_of(value); v.len > 0; *ret |= 1u << number)
        if (!parse_number(sl_view_until(&v, ' '), SL_TRUSTEES_MAX, &number))
            return false;
    return true;
}

static bool parse_threshold_dealers_trustees(struct sl_view *in, struct sl_motion_text *motion)
{
    char value[VALUE_MAX + 1];
    uint64_t need, count;

    if (!sl_field_parse(in, "need", value, VALUE_MAX))
        return false;
    struct sl_view v = sl_view_of(value);
    if (!parse_number(sl_view_until(&v, ' '), SL_TRUSTEES_MAX, &need) ||
        !sl_field_skip_prefix(&v, "of ") || !parse_number(v, SL_TRUSTEES_MAX, &count) ||
        !parse_dealer_numbers_to_mask(in, &motion->dealers))
        return false;
    motion->need = (uint8_t)need;
    motion->count = (uint8_t)count;
    for (size_t i = 0; i < motion->count; i++)
        if (!parse_trustee(in, &motion->trustees[i]))
            return false;
    return true;
}

static bool parse_motion_text(struct sl_view in, struct sl_motion_text *motion)
{
    char value[VALUE_MAX + 1];
    uint64_t epoch;

    (void)sl_view_until(&in, '\n');
    if (!sl_field_parse(&in, "production", value, VALUE_MAX) ||
        !sl_hex_decode(sl_view_of(value), motion->production, sizeof motion->production) ||
        !sl_field_parse(&in, "quorum", value, VALUE_MAX) ||
        !parse_number(sl_view_of(value), UINT32_MAX, &epoch) ||
        !parse_admin(&in, &motion->new_admin))
        return false;
    motion->epoch = (uint32_t)epoch;
    while (motion->admin_count < SL_MOTION_ADMINS_MAX &&
           parse_replaced_admin(&in, &motion->admins[motion->admin_count]))
        motion->admin_count++;
    /* A motion without "instead of" lines replaces the trustees. Its first administrator line then
     * names a current administrator, not a new one. */
    motion->replaces_trustees = motion->admin_count == 0;
    if (!motion->replaces_trustees)
        return true;
    motion->admins[motion->admin_count++] = motion->new_admin;
    motion->new_admin = (struct sl_motion_admin){ 0 };
    while (motion->admin_count < SL_MOTION_ADMINS_MAX &&
           parse_admin(&in, &motion->admins[motion->admin_count]))
        motion->admin_count++;
    return parse_threshold_dealers_trustees(&in, motion);
}

sl_rc sl_motion_text_read(struct sl_view in, struct sl_motion_text *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) reencoded = sl_buf_upto(SL_MOTION_TEXT_MAX);
    struct sl_motion_text motion = { 0 };
    bool parsed = sl_motion_text_has_header(in) && parse_motion_text(in, &motion);

    if (parsed) {
        SL_TRY(validate_motion(&motion, SL_E_BROKEN, err));
        SL_TRY(write_motion_text(&motion, &reencoded, err));
    }
    /* The text must be byte for byte what the writer produces from its values (ORDER-1). */
    if (!parsed || !sl_field_equal(sl_buf_view(&reencoded), in))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("may-be-forged"),
                          _("this motion was altered, or is not a motion: it is not exactly as "
                            "Safelight writes it"));
    sl_sha256_of(in, motion.hash);
    *ret = motion;
    return SL_OK;
}

/* ---- Checking a motion against the quorum that votes ---- */

sl_rc sl_motion_text_check_fits_quorum(const struct sl_motion_text *motion,
                                       const struct sl_quorum *q, struct sl_err *err)
{
    if (!sl_constant_time_equal(motion->production, q->production, sizeof q->production))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("file-for-other"),
                          _("the motion belongs to another production"));
    if (motion->epoch != q->epoch)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("motion-outdated"),
                          _("the motion is for another set of trustees (set number %u, not %u)"),
                          motion->epoch, q->epoch);
    if (!motion->replaces_trustees) {
        if (sl_quorum_trustee_number(q, motion->new_admin.key) > 0)
            return sl_fail_as(err, SL_E_REFUSED, SL_TAG("key-has-role"),
                              _("'%s' is a trustee, and cannot also be an administrator"),
                              motion->new_admin.alias);
        return SL_OK;
    }
    if (motion->dealers >> q->count > 1 || (unsigned)__builtin_popcount(motion->dealers) != q->need)
        return sl_fail(err, SL_E_REFUSED,
                       _("a motion to replace the trustees must name exactly %u of the %u current "
                         "trustees to make the new shares"),
                       q->need, q->count);
    for (size_t i = 0; i < motion->count; i++)
        if (sl_quorum_trustee_number(q, motion->trustees[i].contact.sign_key) > 0)
            return sl_fail_as(
                err, SL_E_REFUSED, SL_TAG("key-has-role"),
                _("the contact file of '%s' has the key of a current trustee: everyone "
                  "in the new set of trustees must create a new contact file"),
                motion->trustees[i].alias);
    return SL_OK;
}
