/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists one folder for the walk: validates the names, sorts them in byte order, and enforces the
 * walk's memory limit.
 */
#include <errno.h>
#include <string.h>

#include "base/message.h"
#include "card/internal.h"

#define PLACE_BYTES 4u /* that a name counts for, besides its own */

static sl_rc too_many_names(struct sl_card_walk *w, struct sl_err *err)
{
    char shown[SL_CARD_SHOWN_BYTES];

    return sl_fail(err, SL_E_USAGE,
                   _("too many names in folder '%s': they take more than %u MiB\n"
                     "  offload its parts as separate cards"),
                   sl_card_shown(sl_card_here(w), shown), SL_CARD_NAMES_BYTES_MAX >> 20);
}

/* No sound file system gives such names, but a damaged card or a strange one may. */
static bool name_is_sound(const char *name)
{
    return name[0] != '\0' && strchr(name, '/') == NULL && strcmp(name, ".") != 0 &&
           strcmp(name, "..") != 0;
}

static sl_rc keep_name(struct sl_card_walk *w, struct sl_card_folder *f, const char *name,
                       struct sl_err *err)
{
    size_t len = strlen(name) + 1;

    if (!name_is_sound(name) || len > sizeof f->name)
        return sl_card_changed(sl_card_here(w), _("the folder lists an invalid name"), err);
    if (w->held_bytes + len + PLACE_BYTES > SL_CARD_NAMES_BYTES_MAX)
        return too_many_names(w, err);
    SL_TRY(sl_sorted_add(&f->names, (struct sl_view){ (const uint8_t *)name, len }, err));
    w->held_bytes += len + PLACE_BYTES;
    f->held_bytes += len + PLACE_BYTES;
    f->count++;
    return SL_OK;
}

sl_rc sl_card_names_read(struct sl_card_walk *w, struct sl_card_folder *f, struct sl_err *err)
{
    const struct sl_os *os = w->card->os;
    struct sl_card_patience p = sl_card_patience(w->card);
    ssize_t got = 0;

    for (size_t i = 0; i < w->card->given_count; i++)
        SL_TRY(keep_name(w, f, w->card->given[i].name, err));
    if (w->card->given_count > 0)
        return SL_OK;
    while ((got = os->list(os->self, w->here.fd, w->batch, SL_CARD_BATCH)) > 0 ||
           (got < 0 && sl_card_gives_again(w->card, &p)))
        for (ssize_t i = 0; i < got; i++)
            SL_TRY(keep_name(w, f, w->batch[i].name, err));
    int why = errno;
    sl_wipe(w->batch, sizeof w->batch);
    errno = why;
    f->cut_short = got < 0 && sl_card_passes(w->card);
    return got == 0 || f->cut_short ? SL_OK : sl_card_trouble(sl_card_here(w), err);
}

sl_rc sl_card_names_next(struct sl_card_walk *w, struct sl_card_folder *f, struct sl_err *err)
{
    struct sl_view name;

    SL_TRY(sl_sorted_next(&f->names, &name, err));
    f->next++;
    if (strcmp(f->name, (const char *)name.at) == 0) {
        w->path_bytes = f->path_bytes;
        return sl_card_changed(sl_card_here(w), _("the folder lists the same name twice"), err);
    }
    memcpy(f->name, name.at, name.len);
    return SL_OK;
}

void sl_card_names_drop(struct sl_card_walk *w, struct sl_card_folder *f)
{
    w->held_bytes -= f->held_bytes;
    sl_sorted_clear(&f->names);
    sl_wipe(f->name, sizeof f->name);
}
