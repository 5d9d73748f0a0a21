/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the XML text of an ASC MHL manifest, one record at a time.
 */
#include "mhl/write.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "mhl/paths.h"
#include "mhl/text.h"
#include "mhl/write_internal.h"

#define PIECE_BYTES  (64u << 10)
#define RECORD_BYTES (256u << 10) /* of one record; a path of 4096 escaped bytes is 25 KiB */
#define HEAD_BYTES   (4u << 20)   /* patterns and all */

struct sl_mhl_writer {
    struct sl_mhl_write how;
    struct sl_mhl_sink sink;
    struct sl_mhl_folders folders;
    char now[SL_DATE_TEXT_ROOM];
    struct sl_buf waiting, references;
    struct sl_buf path;      /* where the walk is */
    struct sl_buf left_path; /* a folder that is left out */
    size_t head_bytes;
    bool any; /* a record was written: the element <hashes> is open */
    uint64_t left_out;
};

static sl_rc put(struct sl_mhl_writer *w, const char *text, struct sl_err *err)
{
    return sl_mhl_put_text(&w->waiting, text, err);
}

static sl_rc drain(struct sl_mhl_writer *w, size_t most, struct sl_err *err)
{
    if (w->waiting.len <= most)
        return SL_OK;
    SL_TRY(w->sink.put(w->sink.who, sl_buf_view(&w->waiting), err));
    w->waiting.len = 0;
    return SL_OK;
}

/* ---- pieces of records ---- */

static sl_rc put_digests(struct sl_mhl_writer *w, const struct sl_digests *d, const char *indent,
                         const char *action, struct sl_err *err)
{
    for (int k = 0; k < SL_HASH_XXH32; k++) {
        char text[SL_HASH_TEXT_ROOM], line[320];
        const char *name = sl_hash_name((enum sl_trade_hash)k);
        if ((d->have & SL_HASH_BIT(k)) == 0)
            continue;
        sl_hash_text((enum sl_trade_hash)k, d->at[k], text);
        (void)snprintf(line, sizeof line, "%s<%s%s%s%s hashdate=\"%s\">%s</%s>\n", indent, name,
                       action[0] != '\0' ? " action=\"" : "", action, action[0] != '\0' ? "\"" : "",
                       w->now, text, name);
        SL_TRY(put(w, line, err));
    }
    return SL_OK;
}

static sl_rc put_both(struct sl_mhl_writer *w, const struct sl_mhl_roots *r, struct sl_err *err)
{
    SL_TRY(put(w, "      <content>\n", err));
    SL_TRY(put_digests(w, &r->content, "        ", "", err));
    SL_TRY(put(w, "      </content>\n      <structure>\n", err));
    SL_TRY(put_digests(w, &r->structure, "        ", "", err));
    return put(w, "      </structure>\n", err);
}

static sl_rc put_path(struct sl_mhl_writer *w, struct sl_view path, int64_t mtime_s,
                      struct sl_err *err)
{
    char date[SL_DATE_TEXT_ROOM];

    if (sl_date_text(mtime_s, date)) {
        SL_TRY(put(w, " lastmodificationdate=\"", err));
        SL_TRY(put(w, date, err));
        SL_TRY(put(w, "\"", err));
    }
    SL_TRY(put(w, ">", err));
    SL_TRY(sl_mhl_put_escaped(&w->waiting, path, err));
    return put(w, "</path>\n", err);
}

static sl_rc begin_record(struct sl_mhl_writer *w, struct sl_err *err)
{
    if (!w->any)
        SL_TRY(put(w, "  <hashes>\n", err));
    w->any = true;
    return SL_OK;
}

static sl_rc put_folder(struct sl_mhl_writer *w, struct sl_view path, int64_t mtime_s,
                        const struct sl_mhl_roots *r, struct sl_err *err)
{
    SL_TRY(begin_record(w, err));
    SL_TRY(put(w, "    <directoryhash>\n      <path", err));
    SL_TRY(put_path(w, path, mtime_s, err));
    SL_TRY(put_both(w, r, err));
    SL_TRY(put(w, "    </directoryhash>\n", err));
    SL_TRY(drain(w, PIECE_BYTES, err));
    return sl_mhl_folders_child(&w->folders, sl_mhl_name_of(path), &r->content, &r->structure, err);
}

/* ---- the head ---- */

static sl_rc put_word(struct sl_mhl_writer *w, const char *element, const char *word,
                      struct sl_err *err)
{
    char tag[64];

    if (word == NULL)
        return SL_OK;
    (void)snprintf(tag, sizeof tag, "    <%s>", element);
    SL_TRY(put(w, tag, err));
    SL_TRY(sl_mhl_put_escaped(&w->waiting, sl_view_of(word), err));
    (void)snprintf(tag, sizeof tag, "</%s>\n", element);
    return put(w, tag, err);
}

static sl_rc put_creator(struct sl_mhl_writer *w, struct sl_err *err)
{
    const struct sl_mhl_write *h = &w->how;

    SL_TRY(put(w,
               "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
               "<hashlist version=\"2.0\" xmlns=\"urn:ASC:MHL:v2.0\">\n  <creatorinfo>\n",
               err));
    SL_TRY(put_word(w, "creationdate", w->now, err));
    SL_TRY(put_word(w, "hostname", h->hostname != NULL ? h->hostname : SL_MHL_HOSTNAME, err));
    SL_TRY(put(w, "    <tool version=\"", err));
    SL_TRY(sl_mhl_put_escaped(&w->waiting, sl_view_of(h->tool_version), err));
    SL_TRY(put(w, "\">", err));
    SL_TRY(sl_mhl_put_escaped(&w->waiting, sl_view_of(h->tool), err));
    SL_TRY(put(w, "</tool>\n", err));
    SL_TRY(put_word(w, "author", h->author, err));
    SL_TRY(put_word(w, "location", h->location, err));
    SL_TRY(put_word(w, "comment", h->comment, err));
    return put(w, "  </creatorinfo>\n", err);
}

static sl_rc put_patterns(struct sl_mhl_writer *w, struct sl_err *err)
{
    static const char *const always[] = { ".DS_Store", "ascmhl", "ascmhl/" };
    const size_t given = w->how.ignore != NULL ? w->how.ignore->count : 0;

    SL_TRY(put(w, "    <ignore>\n", err));
    for (size_t i = 0; i < 3 + given; i++) {
        const char *pattern = i < 3 ? always[i] : sl_mhl_ignore_at(w->how.ignore, i - 3);
        bool again = false;
        for (size_t k = 0; i >= 3 && k < 3; k++)
            again = again || strcmp(pattern, always[k]) == 0;
        if (again)
            continue;
        SL_TRY(put(w, "      <pattern>", err));
        SL_TRY(sl_mhl_put_escaped(&w->waiting, sl_view_of(pattern), err));
        SL_TRY(put(w, "</pattern>\n", err));
    }
    return put(w, "    </ignore>\n", err);
}

/* Its length does not depend on the hashes' values. */
static sl_rc put_head(struct sl_mhl_writer *w, const struct sl_mhl_roots *roots, struct sl_err *err)
{
    SL_TRY(put_creator(w, err));
    SL_TRY(put(w, "  <processinfo>\n", err));
    SL_TRY(put_word(w, "process", w->how.transfer ? "transfer" : "in-place", err));
    SL_TRY(put(w, "    <roothash>\n", err));
    SL_TRY(put_both(w, roots, err));
    SL_TRY(put(w, "    </roothash>\n", err));
    SL_TRY(put_patterns(w, err));
    return put(w, "  </processinfo>\n", err);
}

static sl_rc words_fit(const struct sl_mhl_write *h, struct sl_err *err)
{
    const char *const words[] = { h->tool,   h->tool_version, h->hostname,
                                  h->author, h->location,     h->comment };

    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        if (words[i] != NULL && !sl_mhl_can_carry(sl_view_of(words[i])))
            return sl_fail(
                err, SL_E_USAGE,
                _("the author, location, comment or host name cannot be written to a checksum "
                  "manifest (MHL): it is not UTF-8, or has control characters"));
    }
    return SL_OK;
}

sl_rc sl_mhl_writer_new(const struct sl_mhl_write *how, const struct sl_mhl_sink *sink,
                        struct sl_mhl_writer **ret, struct sl_err *err)
{
    SL_AUTO_FREE(mhl_writer) *w = calloc(1, sizeof *w);
    struct sl_mhl_roots none = { { how->hashes, { { 0 } } }, { how->hashes, { { 0 } } } };

    assert(how->hashes != 0 && (how->hashes & ~SL_HASH_WRITTEN) == 0);
    SL_TRY(sl_have(w, err));
    w->how = *how;
    w->sink = *sink;
    w->waiting = sl_buf_upto(HEAD_BYTES);
    w->references = sl_buf_upto(HEAD_BYTES);
    w->path = sl_buf_upto(SL_PATH_MAX);
    w->left_path = sl_buf_upto(SL_PATH_MAX);
    w->folders.hashes = how->hashes;
    w->folders.aside = how->aside;
    SL_TRY(words_fit(how, err));
    if (!sl_date_text(how->now_s, w->now))
        return sl_fail(err, SL_E_USAGE, _("this machine's clock is wrong: set it, then try again"));
    SL_TRY(sl_digest_set_new(&w->folders.set, err));
    SL_TRY(put_head(w, &none, err));
    w->head_bytes = w->waiting.len;
    SL_TRY(drain(w, 0, err));
    *ret = SL_TAKE(w);
    return SL_OK;
}

void sl_mhl_writer_free(struct sl_mhl_writer *w)
{
    if (w == NULL)
        return;
    sl_mhl_folders_clear(&w->folders);
    sl_buf_clear(&w->waiting);
    sl_buf_clear(&w->references);
    sl_buf_clear(&w->path);
    sl_buf_clear(&w->left_path);
    free(w);
}

/* ---- the walk ---- */

static sl_rc close_deepest(struct sl_mhl_writer *w, struct sl_err *err)
{
    struct sl_mhl_folder *f = &w->folders.open[w->folders.count - 1];
    struct sl_view path = { w->path.at, f->path_bytes };
    int64_t mtime_s = f->mtime_s;
    struct sl_mhl_roots roots;

    SL_TRY(sl_mhl_folders_close(&w->folders, &roots, err));
    return put_folder(w, path, mtime_s, &roots, err);
}

/* Close the folders that `path` is not in; whether it is written at all. */
static sl_rc come_to(struct sl_mhl_writer *w, struct sl_view path, bool folder, bool *takes,
                     struct sl_err *err)
{
    assert(w->folders.count > 0);
    *takes = false;
    if (w->left_path.len > 0 && sl_mhl_is_beneath(path, sl_buf_view(&w->left_path)))
        return SL_OK;
    w->left_path.len = 0;
    if (!sl_mhl_can_carry(path)) {
        w->left_out++;
        return folder ? sl_buf_put(&w->left_path, path, err) : SL_OK;
    }
    for (;;) {
        struct sl_view in = { w->path.at, w->folders.open[w->folders.count - 1].path_bytes };
        if (sl_mhl_is_beneath(path, in))
            break;
        SL_TRY(close_deepest(w, err));
    }
    *takes = true;
    return SL_OK;
}

static bool is_ignored(const struct sl_mhl_writer *w, struct sl_view path, bool folder)
{
    static const struct sl_mhl_ignore nothing;

    return sl_mhl_ignores(w->how.ignore != NULL ? w->how.ignore : &nothing, path, folder);
}

sl_rc sl_mhl_writer_folder(struct sl_mhl_writer *w, struct sl_view path, int64_t mtime_s,
                           struct sl_err *err)
{
    bool takes = false;

    if (w->folders.count == 0) {
        assert(sl_mhl_is_here(path));
        return sl_mhl_folders_open(&w->folders, 0, mtime_s, err);
    }
    if (is_ignored(w, path, true))
        return SL_OK;
    SL_TRY(come_to(w, path, true, &takes, err));
    if (!takes)
        return SL_OK;
    w->path.len = 0;
    SL_TRY(sl_buf_put(&w->path, path, err));
    return sl_mhl_folders_open(&w->folders, path.len, mtime_s, err);
}

sl_rc sl_mhl_writer_file(struct sl_mhl_writer *w, const struct sl_mhl_written *file,
                         struct sl_err *err)
{
    static const char *const actions[] = { "", "original", "verified", "failed" };
    char size[48];
    bool takes = false;

    assert((w->how.hashes & ~file->digests->have) == 0);
    if (is_ignored(w, file->path, false))
        return SL_OK;
    SL_TRY(come_to(w, file->path, false, &takes, err));
    if (!takes)
        return SL_OK;
    SL_TRY(begin_record(w, err));
    (void)snprintf(size, sizeof size, " size=\"%llu\"", (unsigned long long)file->size);
    SL_TRY(put(w, "    <hash>\n      <path", err));
    SL_TRY(put(w, size, err));
    SL_TRY(put_path(w, file->path, file->mtime_s, err));
    SL_TRY(put_digests(w, file->digests, "      ", actions[file->action], err));
    SL_TRY(put(w, "    </hash>\n", err));
    SL_TRY(sl_mhl_folders_child(&w->folders, sl_mhl_name_of(file->path), file->digests,
                                file->digests, err));
    return drain(w, PIECE_BYTES, err);
}

sl_rc sl_mhl_writer_nested(struct sl_mhl_writer *w, struct sl_view path, int64_t mtime_s,
                           const struct sl_mhl_roots *roots, struct sl_view manifest,
                           const uint8_t c4[64], struct sl_err *err)
{
    char text[SL_HASH_TEXT_ROOM];
    bool takes = false;

    SL_TRY(come_to(w, path, true, &takes, err));
    if (!takes)
        return SL_OK;
    SL_TRY(put_folder(w, path, mtime_s, roots, err));
    sl_hash_text(SL_HASH_C4, c4, text);
    SL_TRY(sl_mhl_put_text(&w->references, "    <hashlistreference>\n      <path>", err));
    SL_TRY(sl_mhl_put_escaped(&w->references, manifest, err));
    SL_TRY(sl_mhl_put_text(&w->references, "</path>\n      <c4>", err));
    SL_TRY(sl_mhl_put_text(&w->references, text, err));
    return sl_mhl_put_text(&w->references, "</c4>\n    </hashlistreference>\n", err);
}

sl_rc sl_mhl_writer_end(struct sl_mhl_writer *w, struct sl_mhl_roots *ret, struct sl_err *err)
{
    struct sl_mhl_roots roots;

    assert(w->folders.count > 0);
    while (w->folders.count > 1)
        SL_TRY(close_deepest(w, err));
    SL_TRY(sl_mhl_folders_close(&w->folders, &roots, err));
    if (w->any)
        SL_TRY(put(w, "  </hashes>\n", err));
    if (w->references.len > 0) {
        SL_TRY(put(w, "  <references>\n", err));
        SL_TRY(drain(w, 0, err));
        SL_TRY(w->sink.put(w->sink.who, sl_buf_view(&w->references), err));
        SL_TRY(put(w, "  </references>\n", err));
    }
    SL_TRY(put(w, "</hashlist>\n", err));
    SL_TRY(drain(w, 0, err));
    SL_TRY(put_head(w, &roots, err));
    assert(w->waiting.len == w->head_bytes);
    SL_TRY(w->sink.patch(w->sink.who, sl_buf_view(&w->waiting), err));
    w->waiting.len = 0;
    *ret = roots;
    return SL_OK;
}

uint64_t sl_mhl_writer_left_out(const struct sl_mhl_writer *w)
{
    return w->left_out;
}

sl_rc sl_mhl_manifest_name(uint32_t number, struct sl_view folder, int64_t now_s,
                           char ret[SL_NAME_MAX + 1], struct sl_err *err)
{
    char date[SL_DATE_TEXT_ROOM];
    char name[2 * SL_NAME_MAX];

    if (!sl_date_name(now_s, date))
        return sl_fail(err, SL_E_USAGE, _("this machine's clock is wrong: set it, then try again"));
    int len = (int)sizeof name;
    if (folder.len <= SL_NAME_MAX)
        len = snprintf(name, sizeof name, "%04u_%.*s_%s.mhl", number, (int)folder.len,
                       (const char *)folder.at, date);
    if (len > (int)SL_NAME_MAX || !sl_mhl_can_carry(folder) || folder.len == 0 ||
        memchr(folder.at, '/', folder.len) != NULL || memchr(folder.at, '\0', folder.len) != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("this folder's name cannot be used in the name of a checksum manifest "
                         "(MHL): it is too long, or not UTF-8"));
    memcpy(ret, name, (size_t)len + 1);
    return SL_OK;
}
