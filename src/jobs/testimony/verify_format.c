/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decodes the untrusted data that `testimony verify` finds in an export: names, timestamped pages
 * and proofs.
 */
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "format/entry.h"
#include "testimony/verify.h"

#define NUMBER_DIGITS    6u
#define EXTENSION_MAX    16u
#define LINE_DIGITS      SL_HEX_TEXT(SL_SHA256_BYTES)
#define BODY_HASH_OFFSET 160u /* in an entry's record */

/* ---- names ---- */

/* Whether `path` has this form. In a pattern, '#' is a number, which goes to numbers[], and '*' is
 * a file's extension. */
static bool matches(const char *path, const char *pattern, unsigned numbers[2])
{
    size_t count = 0;

    numbers[0] = numbers[1] = 0;
    for (; *pattern != '\0'; pattern++) {
        size_t len = 1;
        if (*pattern == '#') {
            len = strspn(path, "0123456789");
            if (len == 0 || len > NUMBER_DIGITS || path[0] == '0')
                return false;
            numbers[count++] =
                (unsigned)sl_view_number((struct sl_view){ (const uint8_t *)path, len });
        } else if (*pattern == '*') {
            len = strspn(path, "abcdefghijklmnopqrstuvwxyz0123456789");
            if (len == 0 || len > EXTENSION_MAX)
                return false;
        } else if (*path != *pattern) {
            return false;
        }
        path += len;
    }
    return *path == '\0';
}

static const struct {
    const char *pattern;
    enum sl_export_kind kind;
    bool folder;
} NAMES[] = {
    { "#", SL_EXPORT_STATEMENT, true },
    { "#/text.txt", SL_EXPORT_ITEM, false },
    { "#/text.bin", SL_EXPORT_ITEM, false },
    { "#/text.entry", SL_EXPORT_ITEM, false },
    { "#/#.*", SL_EXPORT_ITEM, false },
    { "#/#.*.bin", SL_EXPORT_ITEM, false },
    { "#/#.*.entry", SL_EXPORT_ITEM, false },
    { "dates", SL_EXPORT_OTHER, true },
    { "dates/#", SL_EXPORT_PAGE, true },
    { "dates/#/page.txt", SL_EXPORT_OTHER, false },
    { "dates/#/#.tsr", SL_EXPORT_REPLY, false },
    { "dates/#/root-#.pem", SL_EXPORT_ROOT, false },
    { "copies", SL_EXPORT_OTHER, true },
    { "copies/#", SL_EXPORT_OTHER, true },
    { "copies/#/#.*", SL_EXPORT_UNSIGNED, false },
    { "index.html", SL_EXPORT_UNSIGNED, false },
    { "table.csv", SL_EXPORT_UNSIGNED, false },
    { "check.sh", SL_EXPORT_UNSIGNED, false },
    { "incomplete.txt", SL_EXPORT_INCOMPLETE, false },
};

struct sl_export_name sl_export_name_of(const char *path, bool folder)
{
    for (size_t i = 0; i < sizeof NAMES / sizeof *NAMES; i++) {
        unsigned numbers[2];
        if (NAMES[i].folder != folder || !matches(path, NAMES[i].pattern, numbers))
            continue;
        struct sl_export_name name = { NAMES[i].kind, numbers[0], numbers[1], "" };
        if (name.kind == SL_EXPORT_ITEM) {
            const char *file = path + strcspn(path, "/") + 1;
            size_t len = strcspn(file, ".");
            if (name.index != 0)
                len += 1 + strcspn(file + len + 1, ".");
            (void)snprintf(name.item, sizeof name.item, "%.*s", (int)len, file);
        }
        return name;
    }
    return (struct sl_export_name){ .kind = SL_EXPORT_UNKNOWN };
}

/* ---- pages ---- */

bool sl_export_is_page(struct sl_view page)
{
    if (page.len != SL_DATED_PAGE_BYTES)
        return false;
    for (size_t i = 0; i < page.len; i++)
        if (i % (LINE_DIGITS + 1) == LINE_DIGITS ? page.at[i] != '\n'
                                                 : sl_hex_digit(page.at[i]) < 0)
            return false;
    return true;
}

bool sl_export_page_has(struct sl_view page, const uint8_t line[SL_SHA256_BYTES])
{
    char digits[LINE_DIGITS + 1];

    sl_hex_write((struct sl_view){ line, SL_SHA256_BYTES }, digits);
    for (size_t at = 0; at < page.len; at += LINE_DIGITS + 1)
        if (memcmp(page.at + at, digits, LINE_DIGITS) == 0)
            return true;
    return false;
}

/* ---- proofs ---- */

/* DATED-2 */
static bool read_entry(struct sl_view entry, struct sl_view body, uint8_t line[SL_SHA256_BYTES])
{
    struct sl_cur c = sl_cur_over(entry);
    uint8_t hash[SL_SHA256_BYTES];

    const struct sl_view line_salt = sl_cur_take(&c, SL_SHA256_BYTES);
    const struct sl_view salted[] = { sl_cur_take(&c, SL_SALT_BYTES), body };
    const struct sl_view record = sl_cur_take(&c, SL_ENTRY_RECORD_BYTES);
    const struct sl_view signature = sl_cur_take(&c, SL_SIGNATURE_BYTES);
    if (!sl_cur_done(&c))
        return false;
    sl_sha256_of_pieces(salted, 2, hash);
    if (memcmp(hash, record.at + BODY_HASH_OFFSET, sizeof hash) != 0)
        return false;
    sl_entry_record_hash(record.at, signature.at, hash);
    sl_dated_line(line_salt.at, (struct sl_view){ hash, sizeof hash }, line);
    return true;
}

bool sl_export_proof_read(struct sl_view bin, const struct sl_view *entry,
                          struct sl_export_proof *ret)
{
    struct sl_cur c = sl_cur_over(bin);
    struct sl_export_proof p = { 0 };

    const struct sl_view salt = sl_cur_take(&c, SL_SHA256_BYTES), body = sl_cur_take(&c, c.left);
    if (!sl_cur_done(&c) || sl_telling_read(body, &p.says, NULL) != SL_OK)
        return false;
    p.is_file = sl_view_is(sl_telling_word(&p.says, "what"), "file");
    p.is_summary = sl_view_is(sl_telling_word(&p.says, "what"), "sorted");
    const struct sl_view id = sl_telling_word(&p.says, p.is_file || p.is_summary ? "about" : "id");
    if (id.len != sizeof p.statement - 1)
        return false;
    memcpy(p.statement, id.at, id.len);
    sl_dated_line(salt.at, body, p.hash);
    memcpy(p.line, p.hash, sizeof p.line);
    if (entry != NULL && !read_entry(*entry, body, p.line))
        return false;
    *ret = p;
    return true;
}
