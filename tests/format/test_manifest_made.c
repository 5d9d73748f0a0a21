/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lines of a manifest that say what was made of the card, and what it replaced there.
 */
#include <zstd.h>

#include "fixed_keys.h"
#include "format/internal.h"
#include "format/manifest.h"

static struct sl_manifest_line a_line(enum sl_manifest_type type)
{
    struct sl_manifest_line l = { .type = type, .path = "ascmhl", .path_bytes = 6, .mode = 0644 };

    if (type == SL_MANIFEST_FILE) {
        l.size = l.until = 5;
        l.extent_count = 1;
        l.extents[0] = (struct sl_extent){ .pack = 10, .bytes = 5 };
    }
    return l;
}

static bool survives(const struct sl_manifest_line *l)
{
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(SL_MANIFEST_LINE_MAX);
    static struct sl_manifest_line back;

    CHECK_EQ(sl_manifest_line_write(l, &b, NULL), SL_OK);
    CHECK_EQ(sl_manifest_line_read(view_of(b.at, b.len - 1), &back, NULL), SL_OK);
    return strcmp(l->generated_kind, back.generated_kind) == 0 && l->replaced == back.replaced &&
           l->replaces == back.replaces && memcmp(l->replaced_hash, back.replaced_hash, 32) == 0 &&
           l->chain.generations == back.chain.generations &&
           memcmp(l->chain.sha256, back.chain.sha256, 32) == 0;
}

/* MANIFEST-18 to 20 */
static void line__keeps_what_is_said_of_made_files(void)
{
    struct sl_manifest_line l = a_line(SL_MANIFEST_FILE);

    l.replaced = true;
    CHECK(survives(&l));
    l.replaced = false;
    (void)snprintf(l.generated_kind, sizeof l.generated_kind, "abcdefghijklmnop");
    CHECK(survives(&l));
    l.replaces = true;
    memset(l.replaced_hash, 7, sizeof l.replaced_hash);
    l.chain.generations = UINT32_MAX;
    memset(l.chain.sha256, 9, sizeof l.chain.sha256);
    CHECK(survives(&l));
    l = a_line(SL_MANIFEST_FOLDER);
    (void)snprintf(l.generated_kind, sizeof l.generated_kind, "mhl");
    CHECK(survives(&l));
}

static sl_rc count(void *who, const struct sl_manifest_line *line, struct sl_err *err)
{
    (void)line;
    (void)err;
    ++*(size_t *)who;
    return SL_OK;
}

static sl_rc walk(const struct sl_buf *text, size_t *seen, struct sl_err *err)
{
    static uint8_t packed[65536];
    struct sl_part part = { .pack_count = 1, .manifest_raw_bytes = text->len };
    size_t len = ZSTD_compress(packed, sizeof packed, text->at, text->len, 1);

    part.manifest_bytes = len;
    sl_sha256_of(view_of(packed, len), part.manifest_hash);
    *seen = 0;
    return sl_manifest_walk(view_of(packed, len), &part, 2, count, seen, err);
}

/* MANIFEST-18 across lines: what was made stands behind the card. */
static void walk__takes_no_card_behind_what_was_made(void)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(4096);
    struct sl_manifest_line card = a_line(SL_MANIFEST_FOLDER), made = card;
    struct sl_err err = { 0 };
    size_t seen = 0;

    (void)snprintf(made.generated_kind, sizeof made.generated_kind, "later");
    CHECK_EQ(sl_manifest_line_write(&card, &text, NULL), SL_OK);
    CHECK_EQ(sl_manifest_line_write(&made, &text, NULL), SL_OK);
    CHECK_EQ(walk(&text, &seen, &err), SL_OK);
    CHECK_EQ(seen, 2);
    CHECK_EQ(sl_manifest_line_write(&card, &text, NULL), SL_OK);
    CHECK_EQ(walk(&text, &seen, &err), SL_E_BROKEN);
    CHECK(seen == 2 && strstr(err.text, "line 3") != NULL);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(line__keeps_what_is_said_of_made_files),
        CASE(walk__takes_no_card_behind_what_was_made),
    };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
