/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists a card's placeholders, lost clips and deleted files, and composes the messages about them.
 */
#include "card/notices.h"

#include <inttypes.h>
#include <string.h>
#include <strings.h>

#include "card/placeholders.h"
#include "card/proxy_pairs.h"

void sl_notices_clear(struct sl_notices *notices)
{
    sl_wipe(notices, sizeof *notices);
}

static bool has_component_prefix(const char *path, const char *prefix)
{
    while (strncasecmp(path, prefix, strlen(prefix)) != 0) {
        path = strchr(path, '/');
        if (path == NULL)
            return false;
        path++;
    }
    return true;
}

static bool is_in_trash_folder(const char *path)
{
    static const char *const folders[] = { ".Trash/", ".Trashes/", ".Trash-", "$RECYCLE.BIN/" };

    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++)
        if (has_component_prefix(path, folders[i]))
            return true;
    return false;
}

bool sl_notices_is_in_trash(const char *path)
{
    return has_component_prefix(path, ".trashed-") || is_in_trash_folder(path);
}

/* Clips come first, so that a phone's many deleted photos cannot push them out of the list. */
static void add_name(struct sl_notice_list *list, const char *path, bool is_clip)
{
    const unsigned at = is_clip ? list->named_clips : list->named;
    const char *slash = strrchr(path, '/');

    list->count++;
    if (at == SL_NOTICE_NAMES_MAX)
        return;
    list->named += list->named < SL_NOTICE_NAMES_MAX ? 1 : 0;
    list->named_clips += is_clip ? 1 : 0;
    memmove(list->names + at + 1, list->names + at, (list->named - 1 - at) * sizeof *list->names);
    /* A long path would be cut before the file's name. */
    if (slash != NULL && strlen(path) > SL_NOTICE_NAME_BYTES / 2)
        path = slash + 1;
    (void)sl_message_escape(sl_view_of(path), list->names[at], sizeof list->names[at]);
}

void sl_notices_add_item(struct sl_notices *notices, const struct sl_card *card,
                         const struct sl_card_item *item)
{
    sl_lost_clips_observe(&notices->lost_clips, item);
    if (item->type != SL_CARD_FILE)
        return;
    const bool is_clip = sl_proxy_pairs_is_recording(item->path);
    /* Android renames a deleted file where it is. A trash folder also holds its own records. */
    const bool renamed = has_component_prefix(item->path, ".trashed-");
    if (renamed || is_in_trash_folder(item->path)) {
        if (!item->is_os_file && (renamed || is_clip))
            add_name(&notices->of[SL_NOTICE_TRASH], item->path, is_clip);
    } else if (sl_card_is_placeholder(card, item)) {
        add_name(&notices->of[SL_NOTICE_PLACEHOLDER], item->path, is_clip);
    }
}

struct lost_clip_search {
    struct sl_notices *notices;
    const struct sl_card *card;
    const char *folder;
    const char *const *not_needed;
    size_t count;
};

static void add_lost_clip(void *ctx, const struct sl_card_item *item)
{
    const struct lost_clip_search *s = ctx;

    if (sl_card_is_placeholder(s->card, item))
        return;
    for (size_t i = 0; i < s->count; i++)
        if (sl_lost_clips_match_typed_path(s->not_needed[i], s->folder, item->path)) {
            s->notices->clips_not_needed = true;
            return;
        }
    add_name(&s->notices->of[SL_NOTICE_LOST_CLIP], item->path, !sl_lost_clips_is_description(item));
}

sl_rc sl_notices_add_lost_clips(struct sl_notices *notices, struct sl_card *card,
                                const char *folder, const char *const *not_needed, size_t count,
                                struct sl_err *err)
{
    struct lost_clip_search search = { notices, card, folder, not_needed, count };

    if (!notices->lost_clips.needs_search)
        return SL_OK;
    return sl_lost_clips_search(card, &(struct sl_card_observer){ add_lost_clip, &search }, err);
}

static void format_lost_clip_line(const struct sl_notice_list *list, unsigned index,
                                  struct sl_err *ret)
{
    if (index == 0)
        (void)sl_fail_as(ret, SL_E_UNSAFE,
                         SL_TAG("card-lost-clips", .count = SL_NUMBER(list->count)),
                         _("clips that are empty or missing: %" PRIu64
                           "; the camera may be able to recover them"),
                         list->count);
    else if (index <= list->named_clips)
        (void)sl_fail_as(ret, SL_E_UNSAFE, SL_TAG("file-empty", .file = list->names[index - 1]),
                         _("'%s' is empty (0 bytes)"), list->names[index - 1]);
    else
        (void)sl_fail_as(ret, SL_E_UNSAFE,
                         SL_TAG("file-without-clip", .file = list->names[index - 1]),
                         _("'%s' describes a clip that was not found"), list->names[index - 1]);
}

bool sl_notices_format_line(const struct sl_notices *notices, enum sl_notice_kind kind,
                            unsigned index, struct sl_err *ret)
{
    const struct sl_notice_list *list = &notices->of[kind];

    if (list->count == 0 || index > list->named)
        return false;
    if (kind == SL_NOTICE_LOST_CLIP)
        format_lost_clip_line(list, index, ret);
    else if (index > 0)
        (void)sl_fail_as(ret, SL_E_UNSAFE,
                         SL_TAG(kind == SL_NOTICE_TRASH ? "file-in-trash" : "file-placeholder",
                                .file = list->names[index - 1]),
                         kind == SL_NOTICE_TRASH ? _("'%s' is in the trash")
                                                 : _("'%s' is only a placeholder"),
                         list->names[index - 1]);
    else if (kind == SL_NOTICE_TRASH)
        (void)sl_fail_as(
            ret, SL_E_UNSAFE, SL_TAG("card-trash", .count = SL_NUMBER(list->count)),
            _("deleted files that are still in the trash: %" PRIu64
              "; an offload stores them too, and a roll cannot be deleted: to keep them "
              "out, empty the trash or remove these hidden files before you start"),
            list->count);
    else
        (void)sl_fail_as(ret, SL_E_UNSAFE,
                         SL_TAG("card-placeholders", .count = SL_NUMBER(list->count)),
                         _("files that are not downloaded, and so cannot be backed up: %" PRIu64
                           "; download them with the cloud service's app, copy the folder again if "
                           "this is a copy, then offload it"),
                         list->count);
    return true;
}

void sl_notices_warn_of_kind(const struct sl_notices *notices, enum sl_notice_kind kind,
                             const struct sl_reporter *reporter)
{
    struct sl_err line = { 0 };

    for (unsigned i = 0; sl_notices_format_line(notices, kind, i, &line); i++)
        sl_reporter_warn(reporter, SL_CAUSE(&line), "%s", line.text);
    sl_wipe(&line, sizeof line);
}

void sl_notices_warn(const struct sl_notices *notices, const struct sl_reporter *reporter)
{
    sl_notices_warn_of_kind(notices, SL_NOTICE_TRASH, reporter);
    sl_notices_warn_of_kind(notices, SL_NOTICE_PLACEHOLDER, reporter);
}
