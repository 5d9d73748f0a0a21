/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shortens names that are too long for the destination. Cards allow 255 characters in a name, but
 * ext4, XFS and btrfs allow 255 bytes, which is 127 Persian letters. A shortened name keeps its
 * beginning, and gets a hash of the whole name before its extension. The result is the same every
 * time, and different names stay different. Called by dest_paths.c.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "restore/internal.h"

#define EVERY_DISK  140u /* bytes that all have room for: eCryptfs takes 143 */
#define DRAWN       16u  /* letters that tell shortened names apart */
#define ENDING_MOST 16u  /* of ".MP4" */
#define SAID_MOST   20u

static const size_t LIMITS[] = { SL_NAME_MAX, EVERY_DISK };

static bool has_room(const struct restore *r, const char *name)
{
    struct stat st;

    return r->os->fstatat(r->os->self, r->dest.fd, name, &st) == 0 || errno != ENAMETOOLONG;
}

void sl_short_name(const char *name, size_t most, char *ret)
{
    uint8_t hash[SL_SHA256_BYTES];
    char drawn[2 * SL_SHA256_BYTES + 1];
    const char *dot = strrchr(name, '.');
    const char *ending = dot != NULL && strlen(dot) <= ENDING_MOST ? dot : "";

    sl_sha256_of(sl_view_of(name), hash);
    sl_hex_write((struct sl_view){ hash, sizeof hash }, drawn);
    size_t front = most - 1 - DRAWN - strlen(ending);
    while (front > 0 && (name[front] & 0xc0) == 0x80) /* never within a letter */
        front--;
    (void)snprintf(ret, most + 1, "%.*s~%.*s%.*s", (int)front, name, (int)DRAWN, drawn,
                   (int)ENDING_MOST, ending);
}

void sl_short_names(const struct restore *r, char *path)
{
    char name[SL_NAME_READ_MAX + 1], fits[SL_NAME_MAX + 1];

    if (r->dest.fd < 0) /* a dry run */
        return;
    for (char *at = path; *at != '\0'; at += *at == '/' ? 1 : 0) {
        size_t len = strcspn(at, "/");
        (void)snprintf(name, sizeof name, "%.*s", (int)len, at);
        if (len <= EVERY_DISK || len >= sizeof name || has_room(r, name)) {
            at += len;
            continue;
        }
        for (size_t i = 0; i < sizeof LIMITS / sizeof *LIMITS; i++) {
            if (len <= LIMITS[i])
                continue;
            sl_short_name(name, LIMITS[i], fits);
            if (has_room(r, fits))
                break;
        }
        size_t now = strlen(fits);
        memmove(at + now, at + len, strlen(at + len) + 1);
        memcpy(at, fits, now);
        at += now;
    }
}

static const char *last_name(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? slash + 1 : path;
}

void sl_short_names_say(struct restore *r, const struct plan_line *l, const char *path)
{
    char was[PATH_SHOWN], is[PATH_SHOWN], text[2 * PATH_SHOWN + 200];
    struct sl_view whole = sl_plan_path(r->plan, l);
    size_t len = strlen(last_name(path));

    bool top = whole.len == 1 && whole.at[0] == '.'; /* the roll's own folder has its name */

    if (l->from > 0 || top ||
        (whole.len >= len && memcmp(whole.at + whole.len - len, last_name(path), len) == 0) ||
        r->shortened++ >= SAID_MOST)
        return;
    (void)snprintf(text, sizeof text,
                   _("the name of '%s' is too long for this disk: it is restored as '%s'"),
                   sl_plain(whole, was, sizeof was), sl_dest_shown(last_name(path), is));
    r->in->voice->say(r->in->voice->who, SL_SAY_WARNING, text);
}

void sl_short_names_sum_up(const struct restore *r)
{
    char text[200];

    if (r->shortened <= SAID_MOST)
        return;
    (void)snprintf(text, sizeof text,
                   _("names that were too long for this disk and were shortened: %u"),
                   r->shortened);
    r->in->voice->say(r->in->voice->who, SL_SAY_WARNING, text);
}
