/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and reads armoured text for email. After removing everything that mail programs add
 * (text/text.h), the reader looks for "BEGINSAFELIGHTREQUEST", base64 and "ENDSAFELIGHTREQUEST".
 */
#include "quorum/armor.h"

#include <assert.h>
#include <string.h>

#include "base/base64.h"
#include "base/message.h"
#include "crypto/derive.h"
#include "crypto/secret.h"
#include "text/text.h"

#define COLUMNS        64u
#define LINE_BYTES     48u
#define CHECKSUM_BYTES 6u
#define PAYLOAD_MAX    ((size_t)SL_ARMOR_TEXT_MAX / 4u * 3u)

/* The BEGIN and END lines of one kind of armoured text. */
struct armor_markers {
    const char *begin, *end; /* the marker lines as they are written */
    /* the same lines without spaces, dashes and newlines */
    const char *stripped_begin, *stripped_end;
};

static const struct armor_markers MARKERS[SL_ARMOR_TEXT_KINDS] = {
    [SL_ARMOR_TEXT_REQUEST] = { "-----BEGIN SAFELIGHT REQUEST-----\n",
                                "-----END SAFELIGHT REQUEST-----\n", "BEGINSAFELIGHTREQUEST",
                                "ENDSAFELIGHTREQUEST" },
    [SL_ARMOR_TEXT_ANSWER] = { "-----BEGIN SAFELIGHT ANSWER-----\n",
                               "-----END SAFELIGHT ANSWER-----\n", "BEGINSAFELIGHTANSWER",
                               "ENDSAFELIGHTANSWER" },
    [SL_ARMOR_TEXT_CONTACT] = { "-----BEGIN SAFELIGHT CARD-----\n",
                                "-----END SAFELIGHT CARD-----\n", "BEGINSAFELIGHTCARD",
                                "ENDSAFELIGHTCARD" },
    [SL_ARMOR_TEXT_LOCKER] = { "-----BEGIN SAFELIGHT LOCKER-----\n",
                               "-----END SAFELIGHT LOCKER-----\n", "BEGINSAFELIGHTLOCKER",
                               "ENDSAFELIGHTLOCKER" },
};

/* The checksum covers both the kind of text and its payload (QUORUM-28). */
static void compute_checksum(enum sl_armor_text_kind kind, struct sl_view payload,
                             uint8_t ret[CHECKSUM_BYTES])
{
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_view pieces[] = { sl_view_of(MARKERS[kind].stripped_begin), payload };

    sl_sha256_of_pieces(pieces, 2, hash);
    memcpy(ret, hash, CHECKSUM_BYTES);
}

/* Returns the length of the armoured text for a payload of this size, including the marker
 * lines. */
static size_t armored_length(const struct armor_markers *markers, size_t payload_bytes)
{
    size_t columns = SL_BASE64_LEN(payload_bytes + CHECKSUM_BYTES);

    return strlen(markers->begin) + columns + (columns + COLUMNS - 1) / COLUMNS +
           strlen(markers->end);
}

static sl_rc write_base64_lines(struct sl_view data, struct sl_buf *out, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(data);
    char line[COLUMNS + 1];

    while (c.left > 0) {
        struct sl_view piece = sl_cur_take(&c, c.left < LINE_BYTES ? c.left : LINE_BYTES);
        size_t columns = sl_base64_encode(piece, line);
        line[columns] = '\n';
        SL_TRY(sl_buf_put(out, (struct sl_view){ (const uint8_t *)line, columns + 1 }, err));
    }
    return SL_OK;
}

sl_rc sl_armor_text_write(enum sl_armor_text_kind kind, struct sl_view payload, struct sl_buf *out,
                          struct sl_err *err)
{
    const struct armor_markers *markers = &MARKERS[kind];
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    uint8_t data[PAYLOAD_MAX + CHECKSUM_BYTES];

    assert(payload.len > 0);
    /* An armoured text may have at most 3000 characters (QUORUM-27). */
    if (payload.len > PAYLOAD_MAX || armored_length(markers, payload.len) > SL_ARMOR_TEXT_MAX)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("text-too-long"),
                          _("the request or answer does not fit into a text of %u characters\n"
                            "  shorten the request's reason, or send the request through a keeper"),
                          SL_ARMOR_TEXT_MAX);
    memcpy(data, payload.at, payload.len);
    compute_checksum(kind, payload, data + payload.len);
    SL_TRY(sl_buf_put(&text, sl_view_of(markers->begin), err));
    SL_TRY(write_base64_lines((struct sl_view){ data, payload.len + CHECKSUM_BYTES }, &text, err));
    SL_TRY(sl_buf_put(&text, sl_view_of(markers->end), err));
    return sl_buf_put(out, sl_buf_view(&text), err);
}

/* Moves the cursor past the next `marker`, and sets *before to the bytes that precede it. Returns
 * false if there is no such marker. */
static bool skip_past_marker(struct sl_cur *c, const char *marker, struct sl_view *before)
{
    const uint8_t *at = c->left > 0 ? memmem(c->at, c->left, marker, strlen(marker)) : NULL;

    if (at == NULL)
        return false;
    *before = sl_cur_take(c, (size_t)(at - c->at));
    (void)sl_cur_take(c, strlen(marker));
    return true;
}

/* Decodes the base64 body, verifies the checksum at its end, and appends the payload to *ret. */
static sl_rc decode_checked_body(enum sl_armor_text_kind kind, struct sl_view body,
                                 struct sl_buf *ret, struct sl_err *err)
{
    uint8_t data[PAYLOAD_MAX + CHECKSUM_BYTES + 2], checksum[CHECKSUM_BYTES];
    size_t bytes = 0;
    bool valid = body.len <= SL_BASE64_LEN(PAYLOAD_MAX + CHECKSUM_BYTES) &&
                 sl_base64_decode(body, data, &bytes) && bytes > CHECKSUM_BYTES;

    if (valid) {
        compute_checksum(kind, (struct sl_view){ data, bytes - CHECKSUM_BYTES }, checksum);
        valid = sl_constant_time_equal(checksum, data + bytes - CHECKSUM_BYTES, CHECKSUM_BYTES);
    }
    /* A wrong checksum or any character outside base64 makes the text invalid (QUORUM-28). */
    if (!valid)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the text was changed in transit: characters are missing or altered\n"
                            "  ask the sender to send it again as an attached file"));
    return sl_buf_put(ret, (struct sl_view){ data, bytes - CHECKSUM_BYTES }, err);
}

/* Returns a translated phrase for this kind of text, for use inside an error message. */
static const char *describe_text_kind(enum sl_armor_text_kind kind)
{
    switch (kind) {
    case SL_ARMOR_TEXT_REQUEST: return _("a request");
    case SL_ARMOR_TEXT_ANSWER: return _("a trustee's answer");
    case SL_ARMOR_TEXT_LOCKER: return _("the part of a request that identifies the locker");
    case SL_ARMOR_TEXT_CONTACT:
    case SL_ARMOR_TEXT_KINDS: break;
    }
    return _("a contact file");
}

static sl_rc fail_text_not_found(enum sl_armor_text_kind kind, struct sl_view stripped,
                                 size_t index, struct sl_err *err)
{
    if (index > 0)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("wrong-file"),
                          _("the text that you gave contains no further request to the trustees, "
                            "trustee's answer or contact file"));
    for (enum sl_armor_text_kind other = 0; other < SL_ARMOR_TEXT_KINDS; other++) {
        struct sl_cur c = sl_cur_over(stripped);
        struct sl_view before;
        if (other != kind && skip_past_marker(&c, MARKERS[other].stripped_begin, &before))
            return sl_fail_as(err, SL_E_USAGE, SL_TAG("wrong-file"),
                              _("wrong kind of text: this is %s, not %s"),
                              describe_text_kind(other), describe_text_kind(kind));
    }
    return sl_fail_as(
        err, SL_E_MISSING, SL_TAG("wrong-file"),
        _("the text that you gave contains no request to the trustees, trustee's answer "
          "or contact file"));
}

sl_rc sl_armor_text_extract(enum sl_armor_text_kind kind, struct sl_view message, size_t index,
                            struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) stripped = sl_buf_upto(SL_TEXT_OUTPUT_MAX(SL_ARMOR_TEXT_INPUT_MAX));
    struct sl_view body = { 0 };

    if (index >= SL_ARMOR_TEXTS_MAX)
        return sl_fail(
            err, SL_E_MISSING,
            _("a text may contain at most %u requests, trustees' answers or contact files"),
            SL_ARMOR_TEXTS_MAX);
    /* The whole message is stripped and searched for marker lines (QUORUM-29), so its size is
     * limited. */
    if (message.len > SL_ARMOR_TEXT_INPUT_MAX)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("wrong-file"),
            _("the text is too large to search for a request, answer or contact file: "
              "%zu bytes; the limit is %u"),
            message.len, SL_ARMOR_TEXT_INPUT_MAX);
    SL_TRY(sl_text_strip_mail_formatting(message, &stripped, err));
    struct sl_cur c = sl_cur_over(sl_buf_view(&stripped));
    for (size_t i = 0; i <= index; i++) {
        if (!skip_past_marker(&c, MARKERS[kind].stripped_begin, &body))
            return fail_text_not_found(kind, sl_buf_view(&stripped), index, err);
        const bool has_end = skip_past_marker(&c, MARKERS[kind].stripped_end, &body);
        /* A text without its END line is the last in the message, so the wanted text does not
         * exist. */
        if (!has_end && i < index)
            return fail_text_not_found(kind, sl_buf_view(&stripped), index, err);
        if (!has_end)
            return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                              _("the text is incomplete: its last line is missing\n"
                                "  copy all of it, from BEGIN to END"));
    }
    return decode_checked_body(kind, body, ret, err);
}
