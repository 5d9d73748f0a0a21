/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests whether a WebDAV server can be a keeper, what the credentials permit there, and how fast it
 * is. The tests use temporary files of our own, because what servers report about themselves
 * (OPTIONS, privileges) is unreliable.
 */
#include <string.h>

#include "base/message.h"
#include "client/dav.h"

#define PROBE_BYTES 4u

static const struct sl_view ONE = { (const uint8_t *)"one", PROBE_BYTES },
                            TWO = { (const uint8_t *)"two", PROBE_BYTES };

/* Does a GET give exactly these bytes? SL_OK and *ret; SL_E_RETRY and the like pass on. */
static sl_rc holds(struct dav_keeper *d, const char *path, const struct sl_view *bytes, bool *ret,
                   struct sl_err *err)
{
    uint8_t got[PROBE_BYTES];
    struct sl_net_answer a = { 0 };
    sl_rc rc = sl_dav_read(d, SL_ACCESS_READ, path, got, sizeof got, &a, err);

    if (rc != SL_OK && rc != SL_E_BROKEN)
        return rc;
    *ret = rc == SL_OK && a.status == 200 && a.bytes == sizeof got &&
           memcmp(got, bytes->at, sizeof got) == 0;
    return SL_OK;
}

/* ---- can it be a keeper? ---- */

static sl_rc move_probes(struct dav_keeper *d, const char *first, const char *second,
                         const char *place, struct sl_err *err)
{
    struct sl_net_answer a = { 0 };
    bool kept = false;

    SL_TRY(sl_dav_write(d, first, &ONE, 1, &a, err));
    if (a.status / 100 != 2)
        return sl_dav_no(d, &a, err);
    SL_TRY(sl_dav_write(d, second, &TWO, 1, &a, err));
    if (a.status / 100 != 2)
        return sl_dav_no(d, &a, err);
    SL_TRY(sl_dav_move(d, first, place, true, &a, err));
    if (a.status != 201 && a.status != 204)
        return sl_dav_no(d, &a, err);
    SL_TRY(sl_dav_move(d, second, place, true, &a, err));
    SL_TRY(holds(d, place, &ONE, &kept, err));
    if (a.status != 412 || !kept)
        return sl_fail(err, SL_E_REFUSED,
                       _("this server overwrites existing files even when asked not to (HTTP %u)\n"
                         "  data stored there could be lost: use another kind of keeper"),
                       a.status);
    return SL_OK;
}

sl_rc sl_dav_judge(struct dav_keeper *d, struct sl_err *err)
{
    char first[SL_DAV_TEXT], second[SL_DAV_TEXT], place[SL_DAV_TEXT];

    SL_TRY(sl_dav_drafts(d, err));
    sl_dav_draft_path(d, first);
    sl_dav_draft_path(d, second);
    sl_dav_draft_path(d, place);
    sl_rc rc = move_probes(d, first, second, place, err);
    sl_dav_drop(d, second);
    sl_dav_drop(d, place);
    if (rc != SL_OK)
        sl_dav_drop(d, first);
    return rc;
}

/* ---- what can the credential do? ---- */

static enum sl_can yes_or_no(bool yes)
{
    return yes ? SL_CAN_YES : SL_CAN_NO;
}

static sl_rc see_any(void *who, const struct sl_dav_thing *thing, struct sl_err *err)
{
    (void)thing;
    (void)err;
    ++*(size_t *)who;
    return SL_OK;
}

/* The server's no is an answer; no server is none. */
static bool is_no(sl_rc rc)
{
    return rc == SL_E_REFUSED || rc == SL_E_MISSING || rc == SL_E_BROKEN;
}

static sl_rc try_list(struct dav_keeper *d, struct sl_keeper_powers *p, struct sl_err *err)
{
    char path[SL_DAV_TEXT];
    size_t things = 0;

    sl_dav_path(d, "", path);
    sl_rc rc = sl_dav_find(d, SL_ACCESS_READ, path, true, see_any, &things, NULL, err);
    if (rc != SL_OK && !is_no(rc))
        return rc;
    p->list = yes_or_no(rc == SL_OK && things > 0);
    return SL_OK;
}

static sl_rc try_remove(struct dav_keeper *d, const char *probe, struct sl_keeper_powers *p,
                        struct sl_err *err)
{
    struct sl_dav_thing thing;

    sl_dav_drop(d, probe);
    sl_rc rc = sl_dav_stat(d, SL_ACCESS_WRITE, probe, &thing, err);
    if (rc != SL_OK && !is_no(rc))
        return rc;
    p->remove = yes_or_no(rc == SL_E_MISSING);
    return SL_OK;
}

sl_rc sl_dav_powers(struct sl_keeper *k, struct sl_keeper_powers *p, struct sl_err *err)
{
    struct dav_keeper *d = (struct dav_keeper *)k;
    char probe[SL_DAV_TEXT];
    struct sl_net_answer a = { 0 };
    bool same = false;

    SL_TRY(try_list(d, p, err));
    sl_rc rc = sl_dav_drafts(d, err);
    if (rc != SL_OK && !is_no(rc))
        return rc;
    sl_dav_draft_path(d, probe);
    SL_TRY(sl_dav_write(d, probe, &ONE, 1, &a, err));
    p->write = yes_or_no(a.status / 100 == 2);
    if (p->write == SL_CAN_NO) {
        p->overwrite = p->remove = SL_CAN_NO;
        return SL_OK;
    }
    SL_TRY(holds(d, probe, &ONE, &same, err));
    p->read = p->prove = yes_or_no(same);
    SL_TRY(sl_dav_write(d, probe, &TWO, 1, &a, err));
    if (same)
        SL_TRY(holds(d, probe, &TWO, &same, err));
    p->overwrite = yes_or_no(p->read == SL_CAN_YES ? same : a.status / 100 == 2);
    return try_remove(d, probe, p, err);
}

/* ---- how fast is it? ---- */

sl_rc sl_dav_pace(struct sl_keeper *k, struct sl_view bytes, uint8_t *back,
                  struct sl_keeper_pace *ret, struct sl_err *err)
{
    struct dav_keeper *d = (struct dav_keeper *)k;
    struct sl_net_answer a = { 0 };
    struct sl_dav_thing thing;
    char probe[SL_DAV_TEXT];

    sl_rc rc = sl_dav_drafts(d, err);
    if (rc != SL_OK && is_no(rc) && err != NULL)
        ret->no = *err;
    if (rc != SL_OK)
        return is_no(rc) ? SL_OK : rc;
    sl_dav_draft_path(d, probe);
    uint64_t began = d->os->monotonic_ns(d->os->self);
    SL_TRY(sl_dav_write(d, probe, &bytes, 1, &a, err));
    if (a.status == 413 || a.status == 507)
        return sl_dav_no(d, &a, err);
    if (a.status / 100 != 2) {
        (void)sl_dav_no(d, &a, &ret->no);
        return SL_OK;
    }
    uint64_t written = d->os->monotonic_ns(d->os->self);
    ret->write_ns = written - began;
    rc = sl_dav_read(d, SL_ACCESS_READ, probe, back, SL_FULL_BYTES, &a, err);
    if (rc == SL_OK && a.status == 200 && a.bytes == SL_FULL_BYTES)
        ret->read_ns = d->os->monotonic_ns(d->os->self) - written;
    sl_dav_drop(d, probe);
    ret->left = sl_dav_stat(d, SL_ACCESS_WRITE, probe, &thing, NULL) == SL_OK;
    return is_no(rc) ? SL_OK : rc;
}
