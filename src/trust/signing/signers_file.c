/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and parses the signers file, VOICE.txt. Its wording is part of the format: the file is
 * signed, archived and compared by fingerprint, so it is never translated. The parser extracts the
 * numbers and keys, writes the file again and compares the bytes.
 */
#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/hex.h"
#include "base/message.h"
#include "crypto/derive.h"
#include "crypto/ssh_sign.h"
#include "signing/signers.h"

#define MAKERS_LINE "# SAFELIGHT VOICE "
#define OWN_LINE    "# SAFELIGHT OWN VOICE "
#define KEY_WORDS   " namespaces=\"" SL_SSH_NAMESPACE "\" "

/* Five numbers: need, count, need, count, need. */
#define MAKERS_WORDS                                                                               \
    MAKERS_LINE                                                                                    \
    "1\n# need: %u of %u\n"                                                                        \
    "# What %u of these %u keys have signed is said in the name of the film's makers. "            \
    "Nothing else is, whoever\n"                                                                   \
    "# says it: no letter, no call, no interview, and not the director's.\n"                       \
    "# A released film is taken back only by a WITHDRAWAL: signed by %u, and by one more for "     \
    "every key that has\n"                                                                         \
    "# signed an OBJECTION. Who objected does not count as a signer. It holds 14 days after you "  \
    "received it and\n"                                                                            \
    "# told every contact of the release, if it still holds then.\n"

#define OWN_WORDS                                                                                  \
    OWN_LINE                                                                                       \
    "1\n# What this key has signed is the word of one person. It releases no film and takes "      \
    "none back.\n"

unsigned sl_voice_need(unsigned quorum, unsigned count)
{
    unsigned most = count / 2 + 1; /* two such groups share a trustee */

    return quorum > most ? quorum : most;
}

/* ---- writing ---- */

static sl_rc judge(const struct sl_voice_file *v, struct sl_err *err)
{
    unsigned have = (unsigned)__builtin_popcount(v->has);

    if (v->count < 1 || v->count > SL_TRUSTEES_MAX || v->need < 1 || v->need > v->count ||
        v->has >> v->count >> 1 != 0 || (v->has & 1) != 0 || (v->own && v->count != 1))
        return sl_fail(err, SL_E_USAGE,
                       _("a signers file cannot require signatures from %u of %u keys"), v->need,
                       v->count);
    if (have < v->need)
        return sl_fail(err, SL_E_USAGE,
                       _("the signers file has too few signing keys: %u present, %u needed for a "
                         "valid statement"),
                       have, v->need);
    for (unsigned i = 1; i <= v->count; i++)
        for (unsigned k = 1; k < i; k++)
            if ((v->has >> i & v->has >> k & 1) != 0 &&
                memcmp(v->keys[i - 1], v->keys[k - 1], SL_SIGN_PUBLIC_BYTES) == 0) /* VOICE-3 */
                return sl_fail(err, SL_E_USAGE, _("signers %u and %u have the same key"), k, i);
    return SL_OK;
}

sl_rc sl_voice_file_write(const struct sl_voice_file *v, struct sl_buf *out, struct sl_err *err)
{
    char text[SL_VOICE_FILE_MAX], key[SL_SSH_KEY_TEXT + 1];
    size_t used = 0;

    SL_TRY(judge(v, err));
    if (v->own)
        used = (size_t)snprintf(text, sizeof text, "%s", OWN_WORDS);
    else
        used = (size_t)snprintf(text, sizeof text, MAKERS_WORDS, v->need, v->count, v->need,
                                v->count, v->need);
    for (unsigned i = 1; i <= v->count; i++) {
        if ((v->has >> i & 1) == 0)
            continue;
        sl_ssh_key_write(v->keys[i - 1], key);
        used += (size_t)snprintf(text + used, sizeof text - used, "%u" KEY_WORDS "%s\n", i, key);
    }
    return sl_buf_put(out, (struct sl_view){ (const uint8_t *)text, used }, err);
}

/* ---- reading ---- */

/* A number of one or two digits at the beginning; what is not one is 0, and the text written again
 * tells the rest. */
static unsigned take_number(struct sl_view *in)
{
    unsigned value = 0;

    for (int i = 0; i < 2 && in->len > 0 && in->at[0] >= '0' && in->at[0] <= '9'; i++) {
        value = value * 10 + (unsigned)(in->at[0] - '0');
        in->at++;
        in->len--;
    }
    return value;
}

static bool read_key(struct sl_view line, struct sl_voice_file *v)
{
    unsigned number = take_number(&line);

    if (number < 1 || number > v->count || !sl_field_past(&line, KEY_WORDS) ||
        !sl_ssh_key_read(line, v->keys[number - 1]))
        return false;
    v->has |= 1u << number;
    return true;
}

static bool read_lines(struct sl_view in, struct sl_voice_file *v)
{
    if (v->own) {
        v->need = v->count = 1;
    } else {
        (void)sl_view_until(&in, '\n');
        struct sl_view need = sl_view_until(&in, '\n');
        if (!sl_field_past(&need, "# need: "))
            return false;
        v->need = take_number(&need);
        if (!sl_field_past(&need, " of "))
            return false;
        v->count = take_number(&need);
    }
    if (v->count < 1 || v->count > SL_TRUSTEES_MAX)
        return false;
    while (in.len > 0) {
        struct sl_view line = sl_view_until(&in, '\n');
        if (!sl_field_begins(line, "#") && !read_key(line, v))
            return false;
    }
    return true;
}

/* The word behind the first line's name: "1" is what this version knows. */
static sl_rc judge_first_line(struct sl_view in, bool *own, struct sl_err *err)
{
    struct sl_view line = sl_view_until(&in, '\n');
    char shown[64];

    *own = sl_field_past(&line, OWN_LINE);
    if (!*own && !sl_field_past(&line, MAKERS_LINE))
        return sl_fail(err, SL_E_BROKEN,
                       _("this is not a signers file: its first line is not that of a VOICE.txt"));
    if (line.len == 1 && line.at[0] == '1')
        return SL_OK;
    return sl_fail(err, SL_E_BROKEN,
                   _("this signers file has version %s, which this program does not support"),
                   sl_plain(line, shown, sizeof shown));
}

sl_rc sl_voice_file_read(struct sl_view in, struct sl_voice_file *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) again = sl_buf_upto(SL_VOICE_FILE_MAX);
    struct sl_voice_file v = { 0 };

    SL_TRY(judge_first_line(in, &v.own, err));
    if (read_lines(in, &v) && sl_voice_file_write(&v, &again, NULL) == SL_OK &&
        sl_field_same(sl_buf_view(&again), in)) { /* VOICE-3 */
        *ret = v;
        return SL_OK;
    }
    return sl_fail(err, SL_E_BROKEN,
                   _("this signers file was altered: it is not exactly as Safelight writes it"));
}

void sl_voice_digits(struct sl_view file, char ret[SL_VOICE_DIGITS_TEXT])
{
    uint8_t hash[SL_SHA256_BYTES];
    char digits[SL_HEX_TEXT(16)];

    sl_sha256_of(file, hash);
    sl_hex_write((struct sl_view){ hash, 16 }, digits);
    for (size_t i = 0; i < sizeof digits; i += 4) {
        memcpy(ret + i / 4 * 5, digits + i, 4);
        ret[i / 4 * 5 + 4] = ' ';
    }
    ret[SL_VOICE_DIGITS_TEXT - 1] = '\0';
}
