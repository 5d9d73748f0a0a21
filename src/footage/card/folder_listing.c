/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists one folder for the walk: validates the names, sorts them in byte order, and enforces the
 * walk's memory limit.
 */
#include <errno.h>
#include <string.h>

#include "base/message.h"
#include "card/internal.h"

#define NAME_OVERHEAD_BYTES 4u /* added to each name's length when counting memory */

static sl_rc fail_too_many_names(struct sl_card_walk *w, struct sl_err *err)
{
    char shown[SL_CARD_SHOWN_BYTES];

    return sl_fail_as(err, SL_E_USAGE, SL_TAG("card-too-large"),
                      _("too many names in folder '%s': they take more than %u MiB\n"
                        "  offload its parts as separate cards"),
                      sl_card_display_path(sl_card_walk_path(w), shown),
                      SL_CARD_NAMES_BYTES_MAX >> 20);
}

/* An intact file system never lists an invalid name, but a damaged or unusual card may. */
static bool is_valid_name(const char *name)
{
    return name[0] != '\0' && strchr(name, '/') == NULL && strcmp(name, ".") != 0 &&
           strcmp(name, "..") != 0;
}

static sl_rc add_name_to_listing(struct sl_card_walk *w, struct sl_card_folder *f, const char *name,
                                 struct sl_err *err)
{
    size_t len = strlen(name) + 1;

    if (!is_valid_name(name) || len > sizeof f->name)
        return sl_card_fail_changed(sl_card_walk_path(w), _("the folder lists an invalid name"),
                                    err);
    if (w->name_bytes + len + NAME_OVERHEAD_BYTES > SL_CARD_NAMES_BYTES_MAX)
        return fail_too_many_names(w, err);
    SL_TRY(sl_external_sort_add(&f->names, (struct sl_view){ (const uint8_t *)name, len }, err));
    w->name_bytes += len + NAME_OVERHEAD_BYTES;
    f->name_bytes += len + NAME_OVERHEAD_BYTES;
    f->count++;
    return SL_OK;
}

sl_rc sl_card_listing_read(struct sl_card_walk *w, struct sl_card_folder *f, struct sl_err *err)
{
    const struct sl_os *os = w->card->os;
    struct sl_card_retry retry = sl_card_retry_start(w->card);
    ssize_t got = 0;

    for (size_t i = 0; i < w->card->listed_count; i++)
        SL_TRY(add_name_to_listing(w, f, w->card->listed_files[i].name, err));
    if (w->card->listed_count > 0)
        return SL_OK;
    while ((got = os->list(os->self, w->current_dir.fd, w->batch, SL_CARD_BATCH)) > 0 ||
           (got < 0 && sl_card_wait_to_retry(w->card, &retry)))
        for (ssize_t i = 0; i < got; i++)
            SL_TRY(add_name_to_listing(w, f, w->batch[i].name, err));
    int errnum = errno;
    sl_wipe(w->batch, sizeof w->batch);
    errno = errnum;
    f->listing_failed = got < 0 && sl_card_errno_is_skippable_bad_area(w->card);
    return got == 0 || f->listing_failed ? SL_OK : sl_card_fail_read(sl_card_walk_path(w), err);
}

sl_rc sl_card_listing_next_name(struct sl_card_walk *w, struct sl_card_folder *f,
                                struct sl_err *err)
{
    struct sl_view name;

    SL_TRY(sl_external_sort_next(&f->names, &name, err));
    f->next++;
    if (strcmp(f->name, (const char *)name.at) == 0) {
        w->path_bytes = f->path_bytes;
        return sl_card_fail_changed(sl_card_walk_path(w), _("the folder lists the same name twice"),
                                    err);
    }
    memcpy(f->name, name.at, name.len);
    return SL_OK;
}

void sl_card_listing_drop(struct sl_card_walk *w, struct sl_card_folder *f)
{
    w->name_bytes -= f->name_bytes;
    sl_external_sort_clear(&f->names);
    sl_wipe(f->name, sizeof f->name);
}
