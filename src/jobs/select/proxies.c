/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts between the names and paths of proxy rolls and those of their originals.
 */
#include "select/proxies.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "clip_names/clip_name.h"

#define SUFFIX_BYTES (sizeof SL_PROXIES_SUFFIX - 1)

/* Returns the position of the suffix "-proxies" in a roll name of `len` bytes, or NULL if it has
 * none. */
static const char *find_proxies_suffix(const char *name, size_t len)
{
    const char *tilde = memchr(name, '~', len);
    size_t base_len = tilde != NULL ? (size_t)(tilde - name) : len;

    if (base_len <= SUFFIX_BYTES ||
        memcmp(name + base_len - SUFFIX_BYTES, SL_PROXIES_SUFFIX, SUFFIX_BYTES) != 0)
        return NULL;
    return name + base_len - SUFFIX_BYTES;
}

bool sl_proxies_is_proxy_roll(const char *roll)
{
    return find_proxies_suffix(roll, strlen(roll)) != NULL;
}

void sl_proxies_original_roll_name(const char *roll, char ret[SL_ROLL_NAME_TEXT])
{
    const char *suffix = find_proxies_suffix(roll, strlen(roll));
    int len = suffix != NULL ? (int)(suffix - roll) : (int)strlen(roll);

    (void)snprintf(ret, SL_ROLL_NAME_TEXT, "%.*s%s", len, roll,
                   suffix != NULL ? suffix + SUFFIX_BYTES : "");
}

void sl_proxies_roll_name_for(const char *original, char ret[SL_ALIAS_MAX + 32])
{
    size_t base_len = strcspn(original, "~");

    (void)snprintf(ret, SL_ALIAS_MAX + 32, "%.*s%s%s", (int)base_len, original, SL_PROXIES_SUFFIX,
                   original + base_len);
}

bool sl_proxies_belong_to_roll(const struct sl_roll *proxy_roll, const struct sl_roll *original)
{
    const char *suffix = find_proxies_suffix(proxy_roll->name, strlen(proxy_roll->name));
    size_t len = suffix != NULL ? (size_t)(suffix - proxy_roll->name) : 0;

    return suffix != NULL && proxy_roll->locker == original->locker &&
           strcspn(original->name, "~") == len &&
           memcmp(proxy_roll->name, original->name, len) == 0;
}

/* ---- giving proxy rolls their originals' names in the loaded journal ---- */

/* Rolls are sorted by name, so the search goes backwards from the proxy roll, and stops at the
 * first name with another prefix. */
static bool has_original_roll(const struct sl_journal *j, const struct sl_roll *proxy_roll,
                              const char *name)
{
    for (size_t i = proxy_roll->index; i > 0; i--) {
        const struct sl_roll previous = sl_journal_roll_at(j, i - 1);
        if (previous.locker != proxy_roll->locker || previous.revoked != proxy_roll->revoked ||
            strncmp(previous.name, name, strcspn(name, "~")) != 0)
            break;
        if (strcmp(previous.name, name) == 0)
            return true;
    }
    return false;
}

/* Returns false, and changes nothing, if the roll is not a proxy roll. */
static bool rename_proxy_roll_to_original(const struct sl_journal *j, struct sl_roll *roll,
                                          void *keeps_originals)
{
    char name[SL_ROLL_NAME_TEXT];

    if (!sl_proxies_is_proxy_roll(roll->name))
        return false;
    sl_proxies_original_roll_name(roll->name, name);
    /* A trusted roll has its suffix from sl_proxy_origins_match_suffixes(). */
    if (*(const bool *)keeps_originals && roll->revoked && !has_original_roll(j, roll, name))
        name[strcspn(name, "~")] = '\0';
    memcpy(roll->name, name, strlen(name) + 1);
    return true;
}

sl_rc sl_proxies_reduce_journal(struct sl_journal *j, struct sl_err *err)
{
    bool keeps_originals = false;

    return sl_journal_filter_rolls(j, rename_proxy_roll_to_original, &keeps_originals, err);
}

static bool use_original_name_if_proxy(const struct sl_journal *j, struct sl_roll *roll,
                                       void *keeps_originals)
{
    (void)rename_proxy_roll_to_original(j, roll, keeps_originals);
    return true;
}

sl_rc sl_proxies_rename_rolls_as_originals(struct sl_journal *j, struct sl_name_index *proxy_rolls,
                                           struct sl_err *err)
{
    bool keeps_originals = true;

    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        const char *suffix = find_proxies_suffix(roll.name, strlen(roll.name));
        if (suffix == NULL || roll.locker < 0)
            continue;
        const struct sl_view card = { (const uint8_t *)roll.name, (size_t)(suffix - roll.name) };
        SL_TRY(sl_name_index_add(proxy_rolls, (uint32_t)roll.locker, card, &i, err));
    }
    SL_TRY(sl_name_index_build(proxy_rolls, err));
    return sl_journal_filter_rolls(j, use_original_name_if_proxy, &keeps_originals, err);
}

/* ---- converting typed paths between originals and their proxy clips ---- */

char *sl_proxies_strip_roll_suffix(const char *arg)
{
    char *copy = strdup(arg), *at = copy;

    /* The roll is the first component of the path, or the second if a locker precedes it. */
    for (int i = 0; at != NULL && i < 2; i++) {
        size_t len = strcspn(at, "/");
        const char *suffix = find_proxies_suffix(at, len);
        if (suffix != NULL) {
            size_t from = (size_t)(suffix - copy);
            memmove(copy + from, copy + from + SUFFIX_BYTES,
                    strlen(copy + from + SUFFIX_BYTES) + 1);
            break;
        }
        at = at[len] == '/' ? at + len + 1 : NULL;
    }
    return copy;
}

char *sl_proxies_path_for_clip(const char *path)
{
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;
    const char *dot = strrchr(name, '.');
    size_t folder_len = (size_t)(name - path), capacity = strlen(path) + sizeof "Proxy/";
    char extension[SL_CLIP_EXTENSION_BYTES] = "";
    char *ret = NULL;

    for (size_t i = 0; dot != NULL && dot[i + 1] != '\0' && i + 1 < sizeof extension; i++)
        extension[i] =
            (char)(dot[i + 1] >= 'A' && dot[i + 1] <= 'Z' ? dot[i + 1] - 'A' + 'a' : dot[i + 1]);
    if (dot == NULL || dot == name || strlen(dot + 1) >= sizeof extension ||
        !sl_clip_name_is_footage_ext(extension) || (ret = malloc(capacity)) == NULL)
        return NULL;
    bool omit_proxy_folder =
        folder_len == 0 || (folder_len >= 6 && strncmp(name - 6, "Proxy/", 6) == 0);
    (void)snprintf(ret, capacity, "%.*s%s%.*s", (int)folder_len, path,
                   omit_proxy_folder ? "" : "Proxy/", (int)(dot - name), name);
    return ret;
}
