/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a file that somebody sent, which may be a saved mail. See incoming.h.
 */
#include "user_files/incoming.h"

#include <string.h>
#include <strings.h>

#include "base/fields.h"
#include "base/message.h"
#include "context/context.h"
#include "home/keys.h"
#include "text/age_scan.h"
#include "text/container.h"
#include "text/text.h"

#define CHUNK_BYTES 4096u

/* ---- Finding items ---- */

struct attachment_search {
    enum sl_incoming_item wanted;
    struct sl_buf *found;
};

static sl_rc copy_if_wanted(void *ctx, const struct sl_age_scan_file *file, struct sl_err *err)
{
    const struct attachment_search *search = ctx;

    if (file->state == SL_AGE_SCAN_CONTAINER ||
        file->needs_passphrase != (search->wanted == SL_INCOMING_KIT))
        return SL_OK;
    if (search->found->len == 0)
        return sl_buf_put(search->found, file->bytes, err);
    if (sl_field_equal(file->bytes, sl_buf_view(search->found)))
        return SL_OK;
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-has-several"),
                      _("this mail has several encrypted attachments: save each as a file"));
}

sl_rc sl_incoming_extract_attachment(struct sl_view mail, enum sl_incoming_item wanted,
                                     struct sl_buf *ret, struct sl_err *err)
{
    struct attachment_search search = { wanted, ret };
    const struct sl_age_scanner scanner = { copy_if_wanted, &search, .binary_only = true };

    *ret = sl_buf_upto(mail.len);
    return sl_text_is_binary_age_file(mail) ? SL_OK : sl_age_scan_each(scanner, mail, err);
}

static sl_rc note_whole_armor(void *found, const struct sl_age_scan_file *file, struct sl_err *)
{
    *(bool *)found |= file->armored && file->state == SL_AGE_SCAN_WHOLE;
    return SL_OK;
}

static bool contains_armored_text(struct sl_view file, enum sl_armor_text_kind kind)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    sl_rc rc = SL_E_BROKEN;

    for (size_t i = 0; rc == SL_E_BROKEN; i++)
        rc = sl_armor_text_extract(kind, file, i, &bytes, NULL);
    return rc == SL_OK;
}

static bool contains_item(struct sl_view file, enum sl_incoming_item item)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_TEXT_OUTPUT_MAX(file.len));
    SL_AUTO_FREE(secret) *line = NULL;
    bool found = false;
    const struct sl_age_scanner scanner = { .visit = note_whole_armor, .ctx = &found };

    switch (item) {
    case SL_INCOMING_CONTACT: return contains_armored_text(file, SL_ARMOR_TEXT_CONTACT);
    case SL_INCOMING_REQUEST: return contains_armored_text(file, SL_ARMOR_TEXT_REQUEST);
    case SL_INCOMING_ANSWER: return contains_armored_text(file, SL_ARMOR_TEXT_ANSWER);
    case SL_INCOMING_ARMORED_AGE: return sl_age_scan_each(scanner, file, NULL) == SL_OK && found;
    case SL_INCOMING_KEEPER_INVITATION:
        return sl_text_find_keeper_invitation(file, &line, NULL) == SL_E_REFUSED || line != NULL;
    case SL_INCOMING_KIT:
    case SL_INCOMING_ENCRYPTED:
    case SL_INCOMING_ANY: break;
    }
    (void)sl_incoming_extract_attachment(file, item, &bytes, NULL);
    return bytes.len > 0;
}

/* After an error it returns false, so the file is refused. */
static bool contains_wanted(struct sl_view file, enum sl_incoming_item wanted)
{
    for (enum sl_incoming_item item = 0; item < SL_INCOMING_ANY; item++)
        if ((wanted == item || wanted == SL_INCOMING_ANY) && contains_item(file, item))
            return true;
    return false;
}

/* ---- Naming rich text and archives ---- */

static sl_rc fail_container(const char *name, enum sl_container container, bool attached,
                            struct sl_err *err)
{
    if (container == SL_CONTAINER_ARCHIVE)
        (void)sl_fail_as(err, SL_E_USAGE, SL_TAG("archive"),
                         attached ? _("'%s' has an attachment that is an archive (zip or similar)\n"
                                      "  save the attachment, extract it, and use the file inside")
                                  : _("'%s' is an archive (zip or similar)\n"
                                      "  extract it, and use the file inside"),
                         name);
    else
        (void)sl_fail_as(
            err, SL_E_USAGE, SL_TAG("rich-text"),
            attached ? _("'%s' has an attachment that is rich text (RTF, Word, Pages or similar)\n"
                         "  open the attachment, save it as plain text (.txt), and use that file")
                     : _("'%s' is rich text (RTF, Word, Pages or similar)\n"
                         "  save it as plain text (.txt), and use that file; in TextEdit, first "
                         "choose Format > Make Plain Text"),
            name);
    return sl_set_error_kind(err, SL_E_USAGE, sl_container_code(container));
}

sl_rc sl_incoming_refuse_container(const char *name, struct sl_view file, struct sl_err *err)
{
    const enum sl_container container = sl_container_find(file);

    return container == SL_CONTAINER_NONE
               ? SL_OK
               : fail_container(name, container, sl_container_detect(file) != container, err);
}

void sl_incoming_warn_of_container(struct sl *sl, const char *path, struct sl_view file)
{
    struct sl_err cause = { 0 };

    if (sl_container_detect(file) != SL_CONTAINER_RICH_TEXT &&
        sl_incoming_refuse_container(sl_printable(path).text, file, &cause) != SL_OK)
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
}

static bool has_extension(const char *path, const char *extension)
{
    const char *dot = path != NULL ? strrchr(path, '.') : NULL;
    const size_t len = strlen(extension);

    return dot != NULL && strncasecmp(dot, extension, len) == 0 &&
           dot[len + strspn(dot + len, "/")] == '\0';
}

/* ---- Reading ---- */

void sl_incoming_clear(struct sl_incoming *file)
{
    sl_secret_free(file->guarded);
    sl_buf_clear(&file->unguarded);
    *file = (struct sl_incoming){ 0 };
}

sl_rc sl_incoming_open(const struct sl *sl, const char *path, struct sl_stream_in *ret,
                       struct sl_err *err)
{
    const sl_rc rc = sl_stream_in_open(sl, path, ret, err);

    if (rc == SL_E_USAGE && (has_extension(path, ".rtfd") || has_extension(path, ".pages")))
        return fail_container(sl_printable(path).text, SL_CONTAINER_RICH_TEXT, false, err);
    return rc;
}

static sl_rc fail_too_large(const char *name, size_t max, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("wrong-file"),
                      _("'%s' is too large: %zu bytes is the limit for any %s"), name, max,
                      _("file of this kind"));
}

/* Stops after `max` + 1 bytes. The buffer grows in steps, because little memory can be locked. */
static sl_rc read_guarded(const struct sl *sl, struct sl_stream_in *in, size_t max,
                          struct sl_incoming *file, struct sl_err *err)
{
    for (size_t capacity = 0, got = 1; got > 0 && file->bytes.len <= max; file->bytes.len += got) {
        const size_t used = file->bytes.len;
        if (used == capacity) {
            struct sl_secret *larger = NULL;
            capacity = 2 * used + CHUNK_BYTES < max ? 2 * used + CHUNK_BYTES : max + 1;
            SL_TRY(sl_secret_new_zeroed(capacity, &larger, err));
            if (used > 0)
                memcpy(sl_secret_fill(larger), file->bytes.at, used);
            sl_secret_free(file->guarded);
            file->guarded = larger;
            file->bytes.at = sl_secret_expose(larger).at;
        }
        SL_TRY(sl_stream_in_read(sl, in, sl_secret_fill(file->guarded) + used, capacity - used,
                                 &got, err));
    }
    return SL_OK;
}

/* Stops soon after the size limit. */
static sl_rc read_rest(const struct sl *sl, struct sl_stream_in *in, struct sl_incoming *file,
                       struct sl_err *err)
{
    struct sl_buf *all = &file->unguarded;
    uint8_t chunk[CHUNK_BYTES];

    *all = sl_buf_upto(SL_ARMOR_TEXT_INPUT_MAX + CHUNK_BYTES);
    sl_rc rc = sl_buf_put(all, file->bytes, err);
    for (size_t got = 1; rc == SL_OK && got > 0 && all->len <= SL_ARMOR_TEXT_INPUT_MAX;) {
        rc = sl_stream_in_read(sl, in, chunk, sizeof chunk, &got, err);
        if (rc == SL_OK)
            rc = sl_buf_put(all, (struct sl_view){ chunk, got }, err);
    }
    sl_wipe(chunk, sizeof chunk);
    sl_secret_free(SL_TAKE(file->guarded));
    file->bytes = sl_buf_view(all);
    return rc;
}

sl_rc sl_incoming_read_stream(const struct sl *sl, struct sl_stream_in *in,
                              enum sl_incoming_item wanted, size_t guarded_max,
                              struct sl_incoming *ret, struct sl_err *err)
{
    if (guarded_max > 0)
        SL_TRY(read_guarded(sl, in, guarded_max, ret, err));
    if (guarded_max == 0 || ret->bytes.len > guarded_max)
        SL_TRY(read_rest(sl, in, ret, err));
    const bool too_large = ret->bytes.len > SL_ARMOR_TEXT_INPUT_MAX;
    if (too_large && sl_container_detect(ret->bytes) == SL_CONTAINER_NONE)
        return fail_too_large(in->display_name.text, SL_ARMOR_TEXT_INPUT_MAX, err);
    const bool is_plain = sl_container_find(ret->bytes) == SL_CONTAINER_NONE &&
                          sl_text_refuse_unmarked_utf16(ret->bytes, NULL) == SL_OK;
    if (is_plain || (!too_large && contains_wanted(ret->bytes, wanted)))
        return SL_OK;
    SL_TRY(sl_note(err, sl_text_refuse_unmarked_utf16(ret->bytes, err), _("reading '%s'"),
                   in->display_name.text));
    return sl_incoming_refuse_container(in->display_name.text, ret->bytes, err);
}

sl_rc sl_incoming_read(const struct sl *sl, const char *path, enum sl_incoming_item wanted,
                       size_t guarded_max, struct sl_incoming *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(stream_in) in = { .fd = -1 };

    SL_TRY(sl_incoming_open(sl, path, &in, err));
    return sl_incoming_read_stream(sl, &in, wanted, guarded_max, ret, err);
}

sl_rc sl_incoming_copy_secret(const char *path, struct sl_view file, size_t max,
                              struct sl_secret **ret, struct sl_err *err)
{
    if (file.len == 0)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("empty"), _("'%s' is empty"),
                          sl_printable(path).text);
    return file.len > max ? fail_too_large(sl_printable(path).text, max, err)
                          : sl_secret_copy(file, ret, err);
}

sl_rc sl_incoming_read_kit(const struct sl *sl, const char *path, struct sl_secret **ret,
                           bool *was_attached, struct sl_err *err)
{
    SL_AUTO_CLEAR(incoming) file = { 0 };
    SL_AUTO_CLEAR(buf) attached = { 0 };

    SL_TRY(sl_incoming_read(sl, path, SL_INCOMING_KIT, SL_KIT_FILE_MAX, &file, err));
    SL_TRY(sl_incoming_extract_attachment(file.bytes, SL_INCOMING_KIT, &attached, err));
    if (was_attached != NULL)
        *was_attached = attached.len > 0;
    return sl_incoming_copy_secret(path, attached.len > 0 ? sl_buf_view(&attached) : file.bytes,
                                   SL_KIT_FILE_MAX, ret, err);
}
