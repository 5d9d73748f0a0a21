/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts between the names and paths of proxy rolls and those of their originals.
 */
#include "select/proxies.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "select/clip_name.h"

#define END_BYTES (sizeof SL_PROXIES_END - 1)

/* Where the end of such a name begins in the first `len` bytes; NULL: it is none. */
static const char *end_of(const char *name, size_t len)
{
    const char *twin = memchr(name, '~', len);
    size_t own = twin != NULL ? (size_t)(twin - name) : len;

    if (own <= END_BYTES || memcmp(name + own - END_BYTES, SL_PROXIES_END, END_BYTES) != 0)
        return NULL;
    return name + own - END_BYTES;
}

bool sl_proxies_are(const char *roll)
{
    return end_of(roll, strlen(roll)) != NULL;
}

void sl_proxies_original(const char *roll, char ret[SL_ROLL_NAME_TEXT])
{
    const char *end = end_of(roll, strlen(roll));
    int len = end != NULL ? (int)(end - roll) : (int)strlen(roll);

    (void)snprintf(ret, SL_ROLL_NAME_TEXT, "%.*s%s", len, roll, end != NULL ? end + END_BYTES : "");
}

void sl_proxies_of(const char *original, char ret[SL_ALIAS_MAX + 32])
{
    size_t own = strcspn(original, "~");

    (void)snprintf(ret, SL_ALIAS_MAX + 32, "%.*s%s%s", (int)own, original, SL_PROXIES_END,
                   original + own);
}

bool sl_proxies_belong(const struct sl_roll *copies, const struct sl_roll *original)
{
    const char *end = end_of(copies->name, strlen(copies->name));
    size_t len = end != NULL ? (size_t)(end - copies->name) : 0;

    return end != NULL && copies->locker == original->locker &&
           strcspn(original->name, "~") == len && memcmp(copies->name, original->name, len) == 0;
}

/* ---- a journal of them alone ---- */

/* Rolls stand by their names: between copies and their original are only those that begin alike. */
static bool has_original(const struct sl_journal *j, const struct sl_roll *copies, const char *name)
{
    for (size_t i = copies->index; i > 0; i--) {
        const struct sl_roll before = sl_roll_at(j, i - 1);
        if (before.locker != copies->locker || before.revoked != copies->revoked ||
            strncmp(before.name, name, strcspn(name, "~")) != 0)
            break;
        if (strcmp(before.name, name) == 0)
            return true;
    }
    return false;
}

static bool stays_as_original(const struct sl_journal *j, struct sl_roll *roll, void *together)
{
    char name[SL_ROLL_NAME_TEXT];

    if (!sl_proxies_are(roll->name))
        return false;
    sl_proxies_original(roll->name, name);
    if (*(const bool *)together && !has_original(j, roll, name))
        name[strcspn(name, "~")] = '\0';
    memcpy(roll->name, name, strlen(name) + 1);
    return true;
}

sl_rc sl_proxies_only(struct sl_journal *j, struct sl_err *err)
{
    bool together = false;

    return sl_journal_sift_rolls(j, stays_as_original, &together, err);
}

static bool rename_if_proxies(const struct sl_journal *j, struct sl_roll *roll, void *together)
{
    (void)stays_as_original(j, roll, together);
    return true;
}

sl_rc sl_proxies_merge(struct sl_journal *j, struct sl_roster *proxy_rolls, struct sl_err *err)
{
    bool together = true;

    for (size_t i = 0; i < sl_journal_all_rolls(j); i++) {
        const struct sl_roll roll = sl_roll_at(j, i);
        const char *end = end_of(roll.name, strlen(roll.name));
        if (end == NULL || roll.locker < 0)
            continue;
        const struct sl_view card = { (const uint8_t *)roll.name, (size_t)(end - roll.name) };
        SL_TRY(sl_roster_add(proxy_rolls, (uint32_t)roll.locker, card, &i, err));
    }
    SL_TRY(sl_roster_settle(proxy_rolls, err));
    return sl_journal_sift_rolls(j, rename_if_proxies, &together, err);
}

/* ---- what people type ---- */

char *sl_proxies_word(const char *word)
{
    char *own = strdup(word), *at = own;

    for (int i = 0; at != NULL && i < 2; i++) { /* a roll is the first name, or the second */
        size_t len = strcspn(at, "/");
        const char *end = end_of(at, len);
        if (end != NULL) {
            size_t from = (size_t)(end - own);
            memmove(own + from, own + from + END_BYTES, strlen(own + from + END_BYTES) + 1);
            break;
        }
        at = at[len] == '/' ? at + len + 1 : NULL;
    }
    return own;
}

char *sl_proxies_clip(const char *path)
{
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;
    const char *dot = strrchr(name, '.');
    size_t above = (size_t)(name - path), room = strlen(path) + sizeof "Proxy/";
    char ending[SL_ENDING_BYTES] = "";
    char *ret = NULL;

    for (size_t i = 0; dot != NULL && dot[i + 1] != '\0' && i + 1 < sizeof ending; i++)
        ending[i] =
            (char)(dot[i + 1] >= 'A' && dot[i + 1] <= 'Z' ? dot[i + 1] - 'A' + 'a' : dot[i + 1]);
    if (dot == NULL || dot == name || strlen(dot + 1) >= sizeof ending ||
        !sl_clip_is_footage(ending) || (ret = malloc(room)) == NULL)
        return NULL;
    bool there = above == 0 || (above >= 6 && strncmp(name - 6, "Proxy/", 6) == 0);
    (void)snprintf(ret, room, "%.*s%s%.*s", (int)above, path, there ? "" : "Proxy/",
                   (int)(dot - name), name);
    return ret;
}
