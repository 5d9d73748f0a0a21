/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rolls of small copies, and the names that people give them. See proxies.h.
 */
#include "api/proxies.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/clip_name.h"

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
static bool has_original(const struct sl_roll *rolls, size_t copies, const char *name)
{
    const size_t len = strcspn(name, "~");

    for (size_t i = copies; i > 0 && rolls[i - 1].locker == rolls[copies].locker &&
                            strncmp(rolls[i - 1].name, name, len) == 0;
         i--)
        if (strcmp(rolls[i - 1].name, name) == 0)
            return true;
    return false;
}

/* From the last on, while the originals are still there. Those that are to go have no name. */
static sl_rc name_them(struct sl_journal *j, struct sl_roll *rolls, size_t count, bool together,
                       struct sl_err *err)
{
    for (size_t i = count; i > 0; i--) {
        struct sl_roll *r = &rolls[i - 1];
        char name[SL_ROLL_NAME_TEXT];
        if (!sl_proxies_are(r->name)) {
            r->name = NULL;
            continue;
        }
        sl_proxies_original(r->name, name);
        if (together && !has_original(rolls, i - 1, name))
            name[strcspn(name, "~")] = '\0';
        SL_TRY(sl_journal_call_roll(j, r, name, err));
    }
    return SL_OK;
}

static sl_rc leave_them(struct sl_journal *j, struct sl_roll *rolls, size_t *count, bool together,
                        struct sl_err *err)
{
    size_t left = 0;

    SL_TRY(name_them(j, rolls, *count, together, err));
    for (size_t i = 0; i < *count; i++) {
        if (rolls[i].name != NULL)
            rolls[left++] = rolls[i];
        else
            free(rolls[i].parts);
    }
    *count = left;
    return SL_OK;
}

sl_rc sl_proxies_only(struct sl_journal *j, bool together, struct sl_err *err)
{
    SL_TRY(leave_them(j, j->rolls, &j->roll_count, together, err));
    return leave_them(j, j->revoked, &j->revoked_count, together, err);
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
