/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists each age file of a message once. Replies quote a file, often in part, and mails and chat
 * exports repeat it in a second format.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "text/age_scan.h"

/* The first line of armor reaches into the file's random key or salt, so it identifies a quote. */
#define FIRST_LINE_BYTES 48u
#define FILES_MAX        1000u /* Each copy is compared with all of them. */

struct listing {
    struct sl_age_scan *scan;
    bool has_fragment; /* Nothing shows whether it is a quote, or all that is left of a file. */
};

void sl_age_scan_clear(struct sl_age_scan *scan)
{
    for (size_t i = 0; i < scan->count; i++)
        sl_buf_clear(&scan->files[i].storage);
    free(scan->files);
    *scan = (struct sl_age_scan){ 0 };
}

static bool begin_alike(struct sl_view a, struct sl_view b, size_t len)
{
    return a.len >= len && b.len >= len && memcmp(a.at, b.at, len) == 0;
}

/* Prose that follows a cut is decoded with the file, but not to the text of a header. */
static bool has_first_line(struct sl_view file)
{
    for (size_t i = 0; i < FIRST_LINE_BYTES; i++)
        if (i == file.len || file.at[i] > '~' || (file.at[i] < ' ' && file.at[i] != '\n'))
            return false;
    return true;
}

/* Anybody can imitate a first line, but a valid header ends with a MAC. */
static bool is_same_file(const struct sl_age_scan_file *a, const struct sl_age_scan_file *b)
{
    return begin_alike(a->bytes, b->bytes,
                       a->header_len > 0 && b->header_len > 0 ? a->header_len : FIRST_LINE_BYTES);
}

static sl_rc store_file(struct sl_age_scan_file *slot, const struct sl_age_scan_file *file,
                        struct sl_err *err)
{
    struct sl_buf storage = sl_buf_upto(file->bytes.len);

    SL_TRY(sl_buf_put(&storage, file->bytes, err));
    sl_buf_clear(&slot->storage);
    *slot = *file;
    slot->storage = storage;
    slot->bytes = sl_buf_view(&storage);
    return SL_OK;
}

static sl_rc keep_better_copy(struct sl_age_scan *scan, struct sl_age_scan_file *kept,
                              const struct sl_age_scan_file *copy, struct sl_err *err)
{
    if (copy->state != SL_AGE_SCAN_WHOLE)
        return SL_OK;
    if (kept->state != SL_AGE_SCAN_WHOLE)
        return store_file(kept, copy, err);
    const bool longer = copy->bytes.len > kept->bytes.len;
    const bool differs = !begin_alike(kept->bytes, copy->bytes, (longer ? kept : copy)->bytes.len);
    /* People edit quotes, so a binary attachment gives way only to a copy that continues it. */
    const bool better = differs && kept->armored != copy->armored ? kept->armored : longer;
    scan->copies_differ |= differs;
    kept->in_archive &= copy->in_archive;
    return better ? store_file(kept, copy, err) : SL_OK;
}

static sl_rc append_file(struct sl_age_scan *scan, const struct sl_age_scan_file *file,
                         struct sl_err *err)
{
    if (scan->count == FILES_MAX)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-has-several"),
                          _("this file has more than %u encrypted texts or attachments\n"
                            "  save fewer messages in each file"),
                          FILES_MAX);
    SL_TRY(sl_array_grow((void **)&scan->files, scan->count, &scan->capacity, sizeof *file, err));
    scan->files[scan->count] = (struct sl_age_scan_file){ 0 };
    return store_file(&scan->files[scan->count++], file, err);
}

static sl_rc list_copy(void *ctx, const struct sl_age_scan_file *copy, struct sl_err *err)
{
    struct listing *listing = ctx;
    struct sl_age_scan *scan = listing->scan;

    if (copy->state == SL_AGE_SCAN_CUT && !has_first_line(copy->bytes)) {
        listing->has_fragment = true;
        return SL_OK;
    }
    for (size_t i = 0; i < scan->count; i++)
        if (is_same_file(&scan->files[i], copy))
            return keep_better_copy(scan, &scan->files[i], copy, err);
    return append_file(scan, copy, err);
}

sl_rc sl_age_scan_list(struct sl_view message, struct sl_age_scan *ret, struct sl_err *err)
{
    const struct sl_age_scan_file fragment = { .state = SL_AGE_SCAN_CUT, .armored = true };
    struct listing listing = { .scan = ret };

    SL_TRY(sl_age_scan_each((struct sl_age_scanner){ .visit = list_copy, .ctx = &listing }, message,
                            err));
    return listing.has_fragment ? append_file(ret, &fragment, err) : SL_OK;
}

const struct sl_age_scan_file *sl_age_scan_first_armored(const struct sl_age_scan *scan)
{
    for (size_t i = 0; i < scan->count; i++)
        if (scan->files[i].armored)
            return &scan->files[i];
    return NULL;
}

sl_rc sl_age_scan_check(const struct sl_age_scan_file *file, struct sl_err *err)
{
    if (file->state == SL_AGE_SCAN_CONTAINER)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG(file->in_archive ? "archive" : "rich-text"),
                          _("the encrypted text is inside a saved mail or formatted text\n"
                            "  open it, and save its attachment, or copy the lines from BEGIN AGE "
                            "to END AGE into a plain text file (UTF-8)"));
    if (file->state == SL_AGE_SCAN_WHOLE || !file->armored)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_USAGE, SL_TAG("file-damaged"),
        file->state == SL_AGE_SCAN_CUT
            ? _("the encrypted text is incomplete: its start or its end is missing\n"
                "  copy all of it, from BEGIN to END")
            : _("the encrypted text has extra or missing characters\n"
                "  copy it from the mail or chat into a plain text file, and cut away names and "
                "times between its lines; if that fails, ask for it as an attached file"));
}
