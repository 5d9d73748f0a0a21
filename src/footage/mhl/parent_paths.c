/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles standalone MHL files that are in a report folder next to the footage, and whose paths
 * begin with "../". They are read relative to the folder that contains both, if that folder is on
 * the card.
 */
#include <fcntl.h>
#include <string.h>

#include "base/message.h"
#include "mhl/internal.h"
#include "mhl/paths.h"

#define PIECE_BYTES  (16u << 10)
#define SAMPLES_MOST 64u

struct climbing {
    unsigned levels, samples;
};

/* Take "../" from the front of a path, whichever way its slash leans. */
static bool climbs(struct sl_view *path)
{
    if (path->len < 4 || memcmp(path->at, "..", 2) != 0 ||
        (path->at[2] != '/' && path->at[2] != '\\'))
        return false;
    *path = (struct sl_view){ path->at + 3, path->len - 3 };
    return true;
}

static struct sl_view above(struct sl_view folder)
{
    const size_t name = sl_mhl_name_of(folder).len;

    return (struct sl_view){ folder.at, folder.len > name ? folder.len - name - 1 : 0 };
}

static sl_rc record(void *who, const struct sl_mhl_record *r, struct sl_err *err)
{
    struct climbing *c = who;
    struct sl_view path = r->path;
    unsigned levels = 0;

    while (climbs(&path))
        levels++;
    c->levels = levels > c->levels ? levels : c->levels;
    return levels > 0 && ++c->samples < SAMPLES_MOST
               ? SL_OK
               : sl_fail(
                     err, SL_E_CANCELLED,
                     _("stopped reading the checksum manifest (MHL): enough records were read"));
}

/* How many folders up the first paths of the list lead. What is wrong with it is told by who reads
 * it in earnest. */
static sl_rc levels_of(const struct sl_mhl_reading_of *of, struct sl_view list, unsigned *ret,
                       struct sl_err *err)
{
    SL_AUTO_FD file = { .os = of->os,
                        .fd = sl_card_reach(of->card, list, O_NOFOLLOW | O_NONBLOCK) };
    struct climbing c = { 0 };
    struct sl_mhl_manifest_ears ears = { .who = &c, .record = record };
    SL_AUTO_FREE(mhl_manifest) *m = NULL;
    uint8_t piece[PIECE_BYTES];
    struct sl_err bad = { 0 };
    ssize_t got = 1;

    SL_TRY(sl_mhl_manifest_new(of->xml, &ears, &m, err));
    for (uint64_t at = 0; file.fd >= 0 && got > 0 && bad.rc == SL_OK; at += (uint64_t)got) {
        got = sl_os_pread_all(of->os, file.fd, piece, sizeof piece, (off_t)at);
        if (got > 0)
            (void)sl_mhl_manifest_put(m, (struct sl_view){ piece, (size_t)got }, &bad);
    }
    SL_TRY(sl_xml_parser_status(of->xml, err));
    *ret = c.levels;
    return bad.rc == SL_E_SYSTEM ? sl_fail(err, bad.rc, "%s", bad.text) : SL_OK;
}

sl_rc sl_mhl_places_climb(const struct sl_mhl_reading_of *of, struct sl_mhl_places *p,
                          struct sl_err *err)
{
    for (size_t i = 0; i < p->count; i++) {
        struct sl_mhl_place *one = &p->at[i];
        const struct sl_view list = sl_mhl_place_path(p, one);
        struct sl_view root = above(list);
        unsigned levels = 0;
        if (!one->classic || root.len == 0)
            continue;
        SL_TRY(levels_of(of, list, &levels, err));
        for (; levels > 0 && root.len > 0; levels--)
            root = above(root);
        p->sorted &= one->root_bytes == root.len;
        one->root_bytes = (uint32_t)root.len;
    }
    return SL_OK;
}

sl_rc sl_mhl_climbed_path(struct sl_view own, struct sl_view path, struct sl_buf *ret,
                          struct sl_err *err)
{
    while (own.len > 0 && climbs(&path))
        own = above(own);
    ret->len = 0;
    SL_TRY(sl_buf_put(ret, own, err));
    return sl_mhl_path_add(ret, path, err);
}
