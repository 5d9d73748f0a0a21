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
#include "base/io_error.h"
#include "base/message.h"
#include "crypto/derive.h"
#include "crypto/ssh_sign.h"
#include "signing/signers.h"

#define FILMMAKERS_FIRST_LINE "# SAFELIGHT VOICE "
#define PERSONAL_FIRST_LINE   "# SAFELIGHT OWN VOICE "
#define KEY_OPTIONS           " namespaces=\"" SL_SSH_NAMESPACE "\" "

/* This printf format takes five numbers: need, count, need, count, need. */
#define FILMMAKERS_HEADER                                                                          \
    FILMMAKERS_FIRST_LINE                                                                          \
    "1\n# need: %u of %u\n"                                                                        \
    "# What %u of these %u keys have signed is said in the name of the film's makers. "            \
    "Nothing else is, whoever\n"                                                                   \
    "# says it: no letter, no call, no interview, and not the director's.\n"                       \
    "# A released film is taken back only by a WITHDRAWAL: signed by %u, and by one more for "     \
    "every key that has\n"                                                                         \
    "# signed an OBJECTION. Who objected does not count as a signer. It holds 14 days after you "  \
    "received it and\n"                                                                            \
    "# told every contact of the release, if it still holds then.\n"

#define PERSONAL_HEADER                                                                            \
    PERSONAL_FIRST_LINE                                                                            \
    "1\n# What this key has signed is the word of one person. It releases no film and takes "      \
    "none back.\n"

unsigned sl_signers_threshold(unsigned quorum, unsigned count)
{
    /* Require at least a majority, so that any two groups that can sign have a trustee in
     * common. */
    unsigned majority = count / 2 + 1;

    return quorum > majority ? quorum : majority;
}

/* ---- Writing the signers file ---- */

static sl_rc validate_signers(const struct sl_signers_file *signers, struct sl_err *err)
{
    unsigned key_count = (unsigned)__builtin_popcount(signers->present);

    if (signers->count < 1 || signers->count > SL_TRUSTEES_MAX || signers->need < 1 ||
        signers->need > signers->count || signers->present >> signers->count >> 1 != 0 ||
        (signers->present & 1) != 0 || (signers->is_personal && signers->count != 1))
        return sl_fail(err, SL_E_USAGE,
                       _("a signers file cannot require signatures from %u of %u keys"),
                       signers->need, signers->count);
    if (key_count < signers->need)
        return sl_fail(err, SL_E_USAGE,
                       _("the signers file has too few signing keys: %u present, %u needed for a "
                         "valid statement"),
                       key_count, signers->need);
    for (unsigned i = 1; i <= signers->count; i++)
        /* No key may appear twice (VOICE-3). */
        for (unsigned k = 1; k < i; k++)
            if ((signers->present >> i & signers->present >> k & 1) != 0 &&
                memcmp(signers->keys[i - 1], signers->keys[k - 1], SL_SIGN_PUBLIC_BYTES) == 0)
                return sl_fail(err, SL_E_USAGE, _("signers %u and %u have the same key"), k, i);
    return SL_OK;
}

sl_rc sl_signers_file_write(const struct sl_signers_file *signers, struct sl_buf *out,
                            struct sl_err *err)
{
    char text[SL_SIGNERS_FILE_MAX], key[SL_SSH_KEY_TEXT + 1];
    size_t used = 0;

    SL_TRY(validate_signers(signers, err));
    if (signers->is_personal)
        used = (size_t)snprintf(text, sizeof text, "%s", PERSONAL_HEADER);
    else
        used = (size_t)snprintf(text, sizeof text, FILMMAKERS_HEADER, signers->need, signers->count,
                                signers->need, signers->count, signers->need);
    for (unsigned i = 1; i <= signers->count; i++) {
        if ((signers->present >> i & 1) == 0)
            continue;
        sl_ssh_public_key_format(signers->keys[i - 1], key);
        used += (size_t)snprintf(text + used, sizeof text - used, "%u" KEY_OPTIONS "%s\n", i, key);
    }
    return sl_buf_put(out, (struct sl_view){ (const uint8_t *)text, used }, err);
}

/* ---- Parsing the signers file ---- */

/* Consumes up to two digits, and returns 0 if there is none. Malformed input is detected later,
 * when the file is written again and compared. */
static unsigned parse_two_digit_number(struct sl_view *in)
{
    unsigned value = 0;

    for (int i = 0; i < 2 && in->len > 0 && in->at[0] >= '0' && in->at[0] <= '9'; i++) {
        value = value * 10 + (unsigned)(in->at[0] - '0');
        in->at++;
        in->len--;
    }
    return value;
}

static bool parse_key_line(struct sl_view line, struct sl_signers_file *signers)
{
    unsigned number = parse_two_digit_number(&line);

    if (number < 1 || number > signers->count || !sl_field_skip_prefix(&line, KEY_OPTIONS) ||
        !sl_ssh_public_key_parse(line, signers->keys[number - 1]))
        return false;
    signers->present |= 1u << number;
    return true;
}

static bool parse_signers_text(struct sl_view in, struct sl_signers_file *signers)
{
    if (signers->is_personal) {
        signers->need = signers->count = 1;
    } else {
        (void)sl_view_until(&in, '\n');
        struct sl_view need = sl_view_until(&in, '\n');
        if (!sl_field_skip_prefix(&need, "# need: "))
            return false;
        signers->need = parse_two_digit_number(&need);
        if (!sl_field_skip_prefix(&need, " of "))
            return false;
        signers->count = parse_two_digit_number(&need);
    }
    if (signers->count < 1 || signers->count > SL_TRUSTEES_MAX)
        return false;
    while (in.len > 0) {
        struct sl_view line = sl_view_until(&in, '\n');
        if (!sl_field_has_prefix(line, "#") && !parse_key_line(line, signers))
            return false;
    }
    return true;
}

/* The first line says whether the file is personal, and ends with the format's version. Only
 * version "1" is supported. */
static sl_rc parse_first_line(struct sl_view in, bool *is_personal, struct sl_err *err)
{
    struct sl_view line = sl_view_until(&in, '\n');
    char printable[64];

    *is_personal = sl_field_skip_prefix(&line, PERSONAL_FIRST_LINE);
    if (!*is_personal && !sl_field_skip_prefix(&line, FILMMAKERS_FIRST_LINE))
        return sl_fail(err, SL_E_BROKEN,
                       _("this is not a signers file: its first line is not that of a VOICE.txt"));
    if (line.len == 1 && line.at[0] == '1')
        return SL_OK;
    return sl_fail(err, SL_E_BROKEN,
                   _("this signers file has version %s, which this program does not support"),
                   sl_message_escape(line, printable, sizeof printable));
}

sl_rc sl_signers_file_read(struct sl_view in, struct sl_signers_file *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) reencoded = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    struct sl_signers_file signers = { 0 };

    SL_TRY(parse_first_line(in, &signers.is_personal, err));
    const sl_rc rc = parse_signers_text(in, &signers)
                         ? sl_signers_file_write(&signers, &reencoded, err)
                         : SL_E_BROKEN;
    SL_TRY(sl_only_io_error(rc));
    /* The file must be byte for byte what the writer produces from its values (VOICE-3). */
    if (rc == SL_OK && sl_field_equal(sl_buf_view(&reencoded), in)) {
        *ret = signers;
        return SL_OK;
    }
    return sl_fail(err, SL_E_BROKEN,
                   _("this signers file was altered: it is not exactly as Safelight writes it"));
}

void sl_signers_fingerprint(struct sl_view file, char ret[SL_SIGNERS_FINGERPRINT_TEXT])
{
    uint8_t hash[SL_SHA256_BYTES];
    char hex[SL_HEX_LEN(16)];

    sl_sha256_of(file, hash);
    sl_hex_encode((struct sl_view){ hash, 16 }, hex);
    for (size_t i = 0; i < sizeof hex; i += 4) {
        memcpy(ret + i / 4 * 5, hex + i, 4);
        ret[i / 4 * 5 + 4] = ' ';
    }
    ret[SL_SIGNERS_FINGERPRINT_TEXT - 1] = '\0';
}
