/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses keeper specifications such as "attic=/mnt/attic,device=blue disk,country=FR", and reads
 * and edits their labels. Labels are parsed from the end, so that a path may contain commas.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "format/setup.h"
#include "keeper/internal.h"
#include "keeper/kind_support.h"
#include "keeper/sets.h"

/* The first IDENTIFYING_LABELS labels name a keeper's operator and country. The others describe its
 * set, the keeper that it replaces, its device and its connection. */
#define IDENTIFYING_LABELS 2u
static const char *const LABELS[] = { "operator", "country",   "set",          "replaces", "device",
                                      "tls",      "pin",       "key-pin",      "region",   "style",
                                      "host-key", "lock-days", "primarycache", "prepared" };

static bool starts_with_label(const char *text)
{
    for (size_t i = 0; i < sizeof LABELS / sizeof *LABELS; i++) {
        size_t len = strlen(LABELS[i]);
        if (strncmp(text, LABELS[i], len) == 0 && text[len] == '=')
            return true;
    }
    return false;
}

bool sl_keeper_is_declared_uncached(const char *labels)
{
    char value[16];

    sl_keeper_get_label(labels, "primarycache", value, sizeof value);
    return strcmp(value, "metadata") == 0 || strcmp(value, "none") == 0;
}

/* Rejects a primarycache= label that would have no effect, because the user would rely on it. */
static sl_rc validate_primarycache_label(const struct sl_keeper_info *k, struct sl_err *err)
{
    char value[16];

    sl_keeper_get_label(k->labels, "primarycache", value, sizeof value);
    if (value[0] == '\0')
        return SL_OK;
    if (!sl_keeper_is_declared_uncached(k->labels))
        return sl_keeper_prefix_error(
            k->alias,
            sl_fail(err, SL_E_USAGE,
                    _("unsupported value for primarycache=; use "
                      "primarycache=metadata if ZFS caches none of the keeper's files")),
            err);
    if (strstr(k->url, "://") != NULL && strncmp(k->url, "keep", 4) != 0)
        return sl_keeper_prefix_error(
            k->alias,
            sl_fail(err, SL_E_USAGE,
                    _("the cache setting primarycache= applies only to a folder on "
                      "ZFS or to keep://")),
            err);
    return SL_OK;
}

/* Validates the label set=, and moves it to the front (SHOOT-7). */
static sl_rc move_set_label_to_front(struct sl_keeper_info *k, struct sl_err *err)
{
    char labels[sizeof k->labels + 1];

    (void)snprintf(labels, sizeof labels, ",%s", k->labels);
    const char *label = strstr(labels, ",set=");
    if (label == NULL)
        return SL_OK;
    const char *value = label + strlen(",set=");
    const size_t len = strcspn(value, ",");
    const uint64_t set = sl_view_number((struct sl_view){ (const uint8_t *)value, len });
    if (set < 1 || set > SL_SETS_MAX || strstr(value, ",set=") != NULL)
        return sl_keeper_prefix_error(k->alias,
                                      sl_fail(err, SL_E_USAGE,
                                              _("the label set= needs one number from 1 to %u"),
                                              SL_SETS_MAX),
                                      err);
    (void)snprintf(k->labels, sizeof k->labels, "set=%u%.*s%s", (unsigned)set,
                   (int)(label - labels), labels, value + len);
    return SL_OK;
}

/* The labels are the longest suffix that consists only of ",label=value" items. */
size_t sl_keeper_labels_offset(const char *url)
{
    size_t end = strlen(url);

    for (size_t i = end; i > 0; i--) {
        if (url[i - 1] == ',' && !starts_with_label(url + i))
            break;
        if (url[i - 1] == ',')
            end = i - 1;
    }
    return end;
}

sl_rc sl_keeper_parse_setup_spec(const char *text, struct sl_keeper_info *ret, struct sl_err *err)
{
    struct sl_keeper_info k = *ret;
    const char *url = strchr(text, '=');
    char printable[SL_ESCAPED_BYTES(SL_ALIAS_MAX)];

    /* Messages show nothing after a ':' or '=', because an address may contain a password. */
    size_t shown = strcspn(text, ":=");
    (void)sl_message_escape(
        (struct sl_view){ (const uint8_t *)text, shown < SL_ALIAS_MAX ? shown : SL_ALIAS_MAX },
        printable, sizeof printable);
    /* In an address without a name, the first '=' belongs to a label. */
    bool starts_with_address = text[shown] == ':' && text[strcspn(text, "/=")] == '/';
    if (url == NULL || starts_with_address)
        return sl_fail(err, SL_E_USAGE, _("keeper '%s' is not of the form NAME=PLACE[,device=...]"),
                       printable);
    struct sl_view alias = { (const uint8_t *)text, (size_t)(url - text) };
    SL_TRY(sl_alias_check(alias, _("keeper"), err));
    url++;
    size_t len = sl_keeper_labels_offset(url);
    size_t labels_len = strlen(url + len);
    if (len == 0 || len > SL_KEEPER_URL_MAX || labels_len > SL_KEEPER_LABELS_MAX)
        return sl_fail(
            err, SL_E_USAGE,
            _("keeper '%s' needs a location of 1 to %u bytes, and at most %u bytes of labels"),
            printable, SL_KEEPER_URL_MAX, SL_KEEPER_LABELS_MAX);
    if (strpbrk(url, "\n\r") != NULL)
        return sl_fail(err, SL_E_USAGE, _("the location of keeper '%s' contains a line break"),
                       printable);
    (void)snprintf(k.alias, sizeof k.alias, "%.*s", (int)alias.len, text);
    (void)snprintf(k.url, sizeof k.url, "%.*s", (int)len, url);
    (void)snprintf(k.labels, sizeof k.labels, "%s", labels_len > 0 ? url + len + 1 : "");
    SL_TRY(sl_keeper_normalise_url(k.url, err));
    SL_TRY(validate_primarycache_label(&k, err));
    SL_TRY(move_set_label_to_front(&k, err));
    SL_TRY(sl_keeper_check_kind_supported(k.url, err));
    *ret = k;
    return SL_OK;
}

sl_rc sl_keeper_parse_spec(const char *text, struct sl_keeper_info *ret, struct sl_err *err)
{
    if (strstr(text, ",prepared=") != NULL)
        return sl_fail(err, SL_E_USAGE, _("the label prepared= is only for a new production"));
    return sl_keeper_parse_setup_spec(text, ret, err);
}

sl_rc sl_keeper_take_prepared_label(struct sl_keeper_info *k, bool *found, struct sl_err *err)
{
    char labels[sizeof k->labels + 1];

    (void)snprintf(labels, sizeof labels, ",%s", k->labels);
    const char *label = strstr(labels, ",prepared=");
    *found = label != NULL;
    if (label == NULL)
        return SL_OK;
    if (sl_keeper_is_server_url(k->url) ||
        sl_id_parse(sl_view_of(label + strlen(",prepared=")), &k->id, NULL) != SL_OK)
        return sl_fail(err, SL_E_USAGE,
                       _("prepared= must be the last label of a disk, with the name that "
                         "--prepare-disk printed"));
    k->labels[label > labels ? label - labels - 1 : 0] = '\0';
    return SL_OK;
}

void sl_keeper_get_label(const char *labels, const char *label, char *ret, size_t capacity)
{
    size_t len = strlen(label);
    const char *at = labels;

    ret[0] = '\0';
    while (at != NULL && *at != '\0') {
        const char *next = strchr(at, ',');
        while (next != NULL && !starts_with_label(next + 1))
            next = strchr(next + 1, ',');
        size_t item_len = next != NULL ? (size_t)(next - at) : strlen(at);
        if (item_len > len && strncmp(at, label, len) == 0 && at[len] == '=') {
            (void)snprintf(ret, capacity, "%.*s", (int)(item_len - len - 1), at + len + 1);
            return;
        }
        at = next != NULL ? next + 1 : NULL;
    }
}

/* The labels that authenticate a server are replaced together. Otherwise a new pinned key could be
 * combined with an old tls=no. */
static bool is_authentication_label(const char *label)
{
    static const char *const trust[] = { "tls", "pin", "key-pin", "host-key" };

    for (size_t i = 0; i < sizeof trust / sizeof *trust; i++)
        if (strcmp(label, trust[i]) == 0)
            return true;
    return false;
}

sl_rc sl_keeper_inherit_labels_except_trust(struct sl_keeper_info *k, const char *old_labels,
                                            struct sl_err *err)
{
    char value[SL_KEEPER_LABELS_MAX + 1], *labels = k->labels;

    for (size_t i = 0; i < sizeof LABELS / sizeof *LABELS; i++) {
        size_t used = strlen(labels), capacity = sizeof k->labels - used;
        sl_keeper_get_label(labels, LABELS[i], value, sizeof value);
        if (value[0] != '\0' || is_authentication_label(LABELS[i]))
            continue;
        sl_keeper_get_label(old_labels, LABELS[i], value, sizeof value);
        if (value[0] == '\0')
            continue;
        int len =
            snprintf(labels + used, capacity, "%s%s=%s", used > 0 ? "," : "", LABELS[i], value);
        if (len < 0 || (size_t)len >= capacity)
            return sl_fail(err, SL_E_USAGE, _("a keeper can have at most %u bytes of labels"),
                           SL_KEEPER_LABELS_MAX);
    }
    return move_set_label_to_front(k, err);
}

/* Gives each distinct device= label a number: 1 to 9, then letters. A number is one character, so
 * the labels never become longer. */
static void assign_symbols_to_device_labels(const struct sl_keeper_info *keepers, size_t count,
                                            char *ret)
{
    static const char symbols[] = "123456789abcdefghijklmnopqrstuvwxyz";
    char own[SL_KEEPER_LABELS_MAX + 1], other[SL_KEEPER_LABELS_MAX + 1];

    _Static_assert(sizeof symbols > SL_KEEPERS_MAX, "a character for every keeper's device");
    for (size_t i = 0; i < count; i++) {
        size_t first = 0;
        sl_keeper_get_label(keepers[i].labels, "device", own, sizeof own);
        for (; first < i; first++) {
            sl_keeper_get_label(keepers[first].labels, "device", other, sizeof other);
            if (strcmp(own, other) == 0)
                break;
        }
        ret[i] = symbols[first];
    }
}

void sl_keeper_anonymise_labels(struct sl_keeper_info *keepers, size_t count)
{
    char devices[SL_KEEPERS_MAX], value[SL_KEEPER_LABELS_MAX + 1];

    assign_symbols_to_device_labels(keepers, count, devices);
    for (size_t i = 0; i < count; i++) {
        char reduced[SL_KEEPER_LABELS_MAX + 1] = "";
        size_t used = 0;
        for (size_t l = IDENTIFYING_LABELS; l < sizeof LABELS / sizeof *LABELS; l++) {
            sl_keeper_get_label(keepers[i].labels, LABELS[l], value, sizeof value);
            if (value[0] == '\0')
                continue;
            if (strcmp(LABELS[l], "device") == 0)
                (void)snprintf(value, sizeof value, "%c", devices[i]);
            int len = snprintf(reduced + used, sizeof reduced - used, "%s%s=%s",
                               used > 0 ? "," : "", LABELS[l], value);
            used += (size_t)(len > 0 ? len : 0);
        }
        memcpy(keepers[i].labels, reduced, sizeof reduced);
    }
}
