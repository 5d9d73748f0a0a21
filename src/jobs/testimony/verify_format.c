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
#define LINE_DIGITS      SL_HEX_LEN(SL_SHA256_BYTES)
#define BODY_HASH_OFFSET 160u /* position of the body's hash in a journal entry's record */

/* ---- Classifying the file names in an export ---- */

/* In a pattern, '#' matches a number, which is stored in numbers[], and '*' matches a file's
 * extension. */
static bool path_matches_pattern(const char *path, const char *pattern, unsigned numbers[2])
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
    enum sl_verify_path_kind kind;
    bool is_folder;
} PATH_PATTERNS[] = {
    { "#", SL_VERIFY_PATH_STATEMENT, true },
    { "#/text.txt", SL_VERIFY_PATH_ITEM, false },
    { "#/text.bin", SL_VERIFY_PATH_ITEM, false },
    { "#/text.entry", SL_VERIFY_PATH_ITEM, false },
    { "#/#.*", SL_VERIFY_PATH_ITEM, false },
    { "#/#.*.bin", SL_VERIFY_PATH_ITEM, false },
    { "#/#.*.entry", SL_VERIFY_PATH_ITEM, false },
    { "dates", SL_VERIFY_PATH_OTHER, true },
    { "dates/#", SL_VERIFY_PATH_PAGE, true },
    { "dates/#/page.txt", SL_VERIFY_PATH_OTHER, false },
    { "dates/#/#.tsr", SL_VERIFY_PATH_REPLY, false },
    { "dates/#/root-#.pem", SL_VERIFY_PATH_ROOT, false },
    { "copies", SL_VERIFY_PATH_OTHER, true },
    { "copies/#", SL_VERIFY_PATH_OTHER, true },
    { "copies/#/#.*", SL_VERIFY_PATH_UNSIGNED, false },
    { "index.html", SL_VERIFY_PATH_UNSIGNED, false },
    { "table.csv", SL_VERIFY_PATH_UNSIGNED, false },
    { "check.sh", SL_VERIFY_PATH_UNSIGNED, false },
    { "incomplete.txt", SL_VERIFY_PATH_INCOMPLETE, false },
};

struct sl_verify_name sl_verify_classify_path(const char *path, bool is_folder)
{
    for (size_t i = 0; i < sizeof PATH_PATTERNS / sizeof *PATH_PATTERNS; i++) {
        unsigned numbers[2];
        if (PATH_PATTERNS[i].is_folder != is_folder ||
            !path_matches_pattern(path, PATH_PATTERNS[i].pattern, numbers))
            continue;
        struct sl_verify_name name = { PATH_PATTERNS[i].kind, numbers[0], numbers[1], "" };
        if (name.kind == SL_VERIFY_PATH_ITEM) {
            const char *file = path + strcspn(path, "/") + 1;
            size_t len = strcspn(file, ".");
            if (name.index != 0)
                len += 1 + strcspn(file + len + 1, ".");
            (void)snprintf(name.item, sizeof name.item, "%.*s", (int)len, file);
        }
        return name;
    }
    return (struct sl_verify_name){ .kind = SL_VERIFY_PATH_UNKNOWN };
}

/* ---- Checking and searching a timestamped list of hashes ---- */

bool sl_verify_is_well_formed_hash_list(struct sl_view page)
{
    if (page.len != SL_TIMESTAMP_PAGE_BYTES)
        return false;
    for (size_t i = 0; i < page.len; i++)
        if (i % (LINE_DIGITS + 1) == LINE_DIGITS ? page.at[i] != '\n'
                                                 : sl_hex_digit_value(page.at[i]) < 0)
            return false;
    return true;
}

bool sl_verify_hash_list_contains(struct sl_view page, const uint8_t salted_hash[SL_SHA256_BYTES])
{
    char digits[LINE_DIGITS + 1];

    sl_hex_encode((struct sl_view){ salted_hash, SL_SHA256_BYTES }, digits);
    for (size_t offset = 0; offset < page.len; offset += LINE_DIGITS + 1)
        if (memcmp(page.at + offset, digits, LINE_DIGITS) == 0)
            return true;
    return false;
}

/* ---- Parsing the proof files NAME.bin and NAME.entry ---- */

/* Checks that the journal entry belongs to `body`, and computes the entry's salted hash, which is
 * what was timestamped (DATED-2). */
static bool hash_entry_proof(struct sl_view entry, struct sl_view body,
                             uint8_t line[SL_SHA256_BYTES])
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
    sl_timestamp_hash_line(line_salt.at, (struct sl_view){ hash, sizeof hash }, line);
    return true;
}

bool sl_verify_parse_proof(struct sl_view bin, const struct sl_view *entry,
                           struct sl_verify_proof *ret)
{
    struct sl_cur c = sl_cur_over(bin);
    struct sl_verify_proof proof = { 0 };

    const struct sl_view salt = sl_cur_take(&c, SL_SHA256_BYTES), body = sl_cur_take(&c, c.left);
    if (!sl_cur_done(&c) || sl_testimony_read(body, &proof.content, NULL) != SL_OK)
        return false;
    proof.is_file = sl_view_is(sl_testimony_get_field(&proof.content, "what"), "file");
    proof.is_summary = sl_view_is(sl_testimony_get_field(&proof.content, "what"), "sorted");
    const struct sl_view id =
        sl_testimony_get_field(&proof.content, proof.is_file || proof.is_summary ? "about" : "id");
    if (id.len != sizeof proof.statement - 1)
        return false;
    memcpy(proof.statement, id.at, id.len);
    sl_timestamp_hash_line(salt.at, body, proof.hash);
    memcpy(proof.line, proof.hash, sizeof proof.line);
    if (entry != NULL && !hash_entry_proof(*entry, body, proof.line))
        return false;
    *ret = proof;
    return true;
}
