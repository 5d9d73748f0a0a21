/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Locks ("claims") that let only one writer at a time MOVE a file to a given name. "Overwrite: F"
 * alone is not enough: Apache checks first and renames afterwards, so two simultaneous writers both
 * succeed. Creating a folder is atomic on every server, so the writer that creates t/<object name>
 * may move, and then removes that folder. A claim left by a killed process is removed by the next
 * writer, once it has watched the claim for longer than a live one can last. The server's timestamp
 * is not trusted as an age; it only shows whether the claim is still the same one.
 *
 * A claim is released by moving it into a folder that belongs to this handle and is deleted with
 * it. Some servers (Nextcloud) keep each deleted item, with its name, in a trash bin until a person
 * empties it. This way the bin gets one item for thousands of objects, and that item names none of
 * them.
 */
#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "client/dav.h"

/* A claim is held for one MOVE, asked once: connecting, and one silence. */
static uint64_t longest_ns(const struct dav_keeper *d)
{
    return UINT64_C(2000000) * sl_net_silence_ms(d->net);
}
static_assert(SL_NET_CONNECT_MS < SL_NET_SILENCE_MS);

struct age {
    int64_t changed_s;
};

static sl_rc see_age(void *who, const struct sl_dav_thing *thing, struct sl_err *err)
{
    struct age *a = who;

    (void)err;
    a->changed_s = thing->changed_s;
    return SL_OK;
}

static void claim_path(const struct dav_keeper *d, const struct sl_object *o, char ret[SL_DAV_TEXT])
{
    char text[SL_OBJECT_TEXT], rest[SL_OBJECT_TEXT + 8];

    sl_object_text(o, text);
    (void)snprintf(rest, sizeof rest, "t/%c-%s/", text[0], text + 5);
    sl_dav_path(d, rest, ret);
}

sl_rc sl_dav_claim(struct dav_keeper *d, const struct sl_object *o, struct sl_dav_turn *turn,
                   bool *ret, struct sl_err *err)
{
    struct age a = { -1 };
    char path[SL_DAV_TEXT];
    bool was_there = false;

    claim_path(d, o, path);
    SL_TRY(sl_dav_make(d, path, &was_there, err));
    *ret = !was_there;
    if (!was_there)
        return SL_OK;
    sl_rc rc = sl_dav_find(d, SL_ACCESS_WRITE, path, false, see_age, &a, NULL, err);
    if (rc == SL_E_MISSING) /* just given up */
        return SL_OK;
    SL_TRY(rc);
    uint64_t now_ns = d->os->monotonic_ns(d->os->self);
    if (turn->others == 0 || a.changed_s != turn->changed_s) {
        *turn = (struct sl_dav_turn){ turn->others + 1, a.changed_s, now_ns };
    } else if (now_ns - turn->since_ns > longest_ns(d)) {
        sl_dav_drop(d, path);
        SL_TRY(sl_dav_make(d, path, &was_there, err));
        *ret = !was_there;
        turn->others++; /* if it is still there it counts as another */
        turn->since_ns = now_ns;
    }
    return SL_OK;
}

/* Where the next claim that is given up goes; the first one becomes the folder for the others. */
static void bin_path(struct dav_keeper *d, char ret[SL_DAV_TEXT])
{
    char text[SL_FOLDER_TEXT], rest[SL_FOLDER_TEXT + 8];
    struct sl_id drawn;

    if (d->bin[0] != '\0') {
        (void)snprintf(ret, SL_DAV_TEXT, "%.100s%u/", d->bin, d->binned++);
        return;
    }
    sl_id_draw(&drawn);
    sl_id_text(&drawn, text);
    (void)snprintf(rest, sizeof rest, "t/b-%s/", text);
    sl_dav_path(d, rest, ret);
}

void sl_dav_unclaim(struct dav_keeper *d, const struct sl_object *o)
{
    char path[SL_DAV_TEXT], to[SL_DAV_TEXT];
    struct sl_net_answer a = { 0 };

    claim_path(d, o, path);
    bin_path(d, to);
    if (sl_dav_move(d, path, to, false, &a, NULL) != SL_OK || a.status / 100 != 2) {
        sl_dav_drop(d, path);
        d->bin[0] = '\0'; /* others may have taken it for an old draft: another next time */
    } else if (d->bin[0] == '\0') {
        memcpy(d->bin, to, sizeof to);
    }
}

void sl_dav_empty_bin(struct dav_keeper *d)
{
    if (d->bin[0] != '\0' && !d->away) /* else the next handle finds it among old drafts */
        sl_dav_drop(d, d->bin);
}
