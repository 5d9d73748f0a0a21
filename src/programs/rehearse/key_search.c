/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks that the laptop on set holds no decryption key. It collects age identities, as text, from
 * one folder tree, and searches other trees for them in every encoding that a program could have
 * left.
 */
#include <ctype.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "crypto/bech32.h"
#include "crypto/secret.h"
#include "rehearse/folder_tree.h"
#include "rehearse/raid_tools.h"

#define IDENTITY_PREFIX "AGE-SECRET-KEY-"
#define IDENTITY_CHARS  74u /* The length of an age identity as text, without the final NUL. */
#define HEX_CHARS       64u
/* Keys are not collected from files that are larger than this. */
#define FILE_BYTES_MAX  (16u << 20)
#define OVERLAP         (IDENTITY_CHARS - 1u)

void sl_raid_keys_clear(struct sl_raid_keys *keys)
{
    sl_wipe(keys, sizeof *keys);
}

/* Reads a whole file into memory, which the caller must wipe and free. A file larger than
 * FILE_BYTES_MAX is treated as empty. */
static sl_rc read_small_file(const struct sl_os *os, const struct sl_tree_file *file, uint8_t **ret,
                             size_t *ret_bytes, struct sl_err *err)
{
    SL_AUTO_FD fd = { os, -1 };

    *ret_bytes = 0;
    if (file->bytes == 0 || file->bytes > FILE_BYTES_MAX)
        return SL_OK;
    fd.fd = os->open(os->self, file->dir, file->name, O_RDONLY | O_NOFOLLOW, 0, 0);
    uint8_t *contents = fd.fd >= 0 ? malloc((size_t)file->bytes) : NULL;
    ssize_t got =
        contents != NULL ? sl_os_pread_all(os, fd.fd, contents, (size_t)file->bytes, 0) : -1;
    if (got < 0) {
        free(contents);
        return sl_fail_errno(err, _("cannot read '%s'"), file->name);
    }
    *ret = contents;
    *ret_bytes = (size_t)got;
    return SL_OK;
}

/* ---- collecting the private keys that a folder tree contains ---- */

struct key_collector {
    const struct sl_os *os;
    struct sl_raid_keys *keys;
};

static bool contains_key(const struct sl_raid_keys *keys, const uint8_t secret[SL_BECH32_BYTES])
{
    for (unsigned i = 0; i < keys->count; i++)
        if (sl_constant_time_equal(keys->secret[i], secret, SL_BECH32_BYTES))
            return true;
    return false;
}

static sl_rc collect_keys_from_bytes(struct sl_raid_keys *keys, const uint8_t *in, size_t len,
                                     struct sl_err *err)
{
    static const size_t prefix_len = sizeof IDENTITY_PREFIX - 1;

    for (size_t i = 0; i + IDENTITY_CHARS <= len; i++) {
        struct sl_view text = { in + i, IDENTITY_CHARS };
        uint8_t secret[SL_BECH32_BYTES];
        if (memcmp(text.at, IDENTITY_PREFIX, prefix_len) != 0 ||
            sl_bech32_decode(text, IDENTITY_PREFIX, secret) != SL_BECH32_OK)
            continue;
        bool known = contains_key(keys, secret), has_space = keys->count < SL_RAID_KEYS_MAX;
        if (!known && has_space)
            memcpy(keys->secret[keys->count++], secret, sizeof secret);
        sl_wipe(secret, sizeof secret);
        if (!known && !has_space)
            return sl_fail(err, SL_E_SYSTEM,
                           _("the rehearsal cannot check that the laptop on set has no private "
                             "keys: there are more than %u keys to search for"),
                           SL_RAID_KEYS_MAX);
        i += IDENTITY_CHARS - 1;
    }
    return SL_OK;
}

static sl_rc collect_keys_from_file(void *ctx, const struct sl_tree_file *file, struct sl_err *err)
{
    struct key_collector *c = ctx;
    uint8_t *contents = NULL;
    size_t len = 0;

    SL_TRY(read_small_file(c->os, file, &contents, &len, err));
    sl_rc rc = collect_keys_from_bytes(c->keys, contents, len, err);
    if (contents != NULL)
        sl_wipe(contents, len);
    free(contents);
    return rc;
}

sl_rc sl_raid_collect_private_keys(const struct sl_os *os, int dir, const char *folder,
                                   struct sl_raid_keys *ret, struct sl_err *err)
{
    struct key_collector c = { os, ret };

    return sl_tree_walk(os, dir, folder, collect_keys_from_file, &c, err);
}

/* ---- searching files for the keys ---- */

/* One form in which a key could appear in a file: Bech32, hex or raw bytes. */
struct key_encoding {
    size_t len;
    uint8_t bytes[IDENTITY_CHARS];
};

enum { ENCODINGS_PER_KEY = 5 };

struct key_search {
    const struct sl_os *os;
    size_t count;
    /* The byte strings to search for: ENCODINGS_PER_KEY for each key. */
    struct key_encoding *patterns;
    uint64_t matches;
    uint8_t *chunk; /* A read buffer of SL_TREE_CHUNK_BYTES + OVERLAP bytes. */
};

static void copy_with_case(struct key_encoding *to, const char *text, size_t len, bool upper)
{
    to->len = len;
    for (size_t i = 0; i < len; i++) {
        unsigned char c = (unsigned char)text[i];
        to->bytes[i] = (uint8_t)(upper ? toupper(c) : tolower(c));
    }
}

static void make_key_encodings(struct key_encoding to[ENCODINGS_PER_KEY],
                               const unsigned char secret[32])
{
    char text[SL_BECH32_TEXT_MAX], hex[HEX_CHARS];

    (void)sl_bech32_encode(IDENTITY_PREFIX, secret, text);
    sl_hex_encode((struct sl_view){ secret, 32 }, hex);
    copy_with_case(&to[0], text, IDENTITY_CHARS, true);
    copy_with_case(&to[1], text, IDENTITY_CHARS, false);
    copy_with_case(&to[2], hex, HEX_CHARS, true);
    copy_with_case(&to[3], hex, HEX_CHARS, false);
    to[4].len = 32;
    memcpy(to[4].bytes, secret, 32);
    sl_wipe(text, sizeof text);
    sl_wipe(hex, sizeof hex);
}

static sl_rc count_key_matches_in_file(void *ctx, const struct sl_tree_file *file,
                                       struct sl_err *err)
{
    struct key_search *s = ctx;
    SL_AUTO_FD fd = { s->os, -1 };
    size_t overlap = 0;
    ssize_t got = 0;

    fd.fd = s->os->open(s->os->self, file->dir, file->name, O_RDONLY | O_NOFOLLOW, 0, 0);
    if (fd.fd < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), file->name);
    for (off_t offset = 0;; offset += got) {
        got = sl_os_pread_all(s->os, fd.fd, s->chunk + overlap, SL_TREE_CHUNK_BYTES, offset);
        if (got < 0)
            return sl_fail_errno(err, _("cannot read '%s'"), file->name);
        size_t len = overlap + (size_t)got;
        /* A key that is in the overlap of two chunks is counted twice. */
        for (size_t i = 0; i < s->count; i++)
            s->matches += memmem(s->chunk, len, s->patterns[i].bytes, s->patterns[i].len) != NULL;
        if (got == 0)
            return SL_OK;
        overlap = len < OVERLAP ? len : OVERLAP;
        memmove(s->chunk, s->chunk + len - overlap, overlap);
    }
}

sl_rc sl_raid_count_key_matches_in_folder(const struct sl_os *os, int dir, const char *folder,
                                          const struct sl_raid_keys *keys, uint64_t *ret,
                                          struct sl_err *err)
{
    struct key_search s = { .os = os, .count = (size_t)keys->count * ENCODINGS_PER_KEY };
    size_t patterns_size = (s.count > 0 ? s.count : 1) * sizeof *s.patterns;

    s.patterns = calloc(1, patterns_size);
    s.chunk = malloc(SL_TREE_CHUNK_BYTES + OVERLAP);
    sl_rc rc = s.patterns != NULL && s.chunk != NULL
                   ? SL_OK
                   : sl_fail_errno(err, _("not enough memory for the rehearsal"));
    for (unsigned i = 0; rc == SL_OK && i < keys->count; i++)
        make_key_encodings(s.patterns + (size_t)i * ENCODINGS_PER_KEY, keys->secret[i]);
    if (rc == SL_OK)
        rc = sl_tree_walk(os, dir, folder, count_key_matches_in_file, &s, err);
    if (rc == SL_OK)
        *ret = s.matches;
    if (s.patterns != NULL)
        sl_wipe(s.patterns, patterns_size);
    if (s.chunk != NULL)
        sl_wipe(s.chunk, SL_TREE_CHUNK_BYTES + OVERLAP);
    free(s.patterns);
    free(s.chunk);
    return rc;
}
