/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the base folder of a classic MHL file's paths: its own folder, or a sibling folder, as some
 * tools write it ("A001.mhl" next to "A001"). The search runs before the manifest is read, and only
 * if none of its files is in its own folder.
 */
#include <ctype.h>
#include <dirent.h>
#include <fcntl.h>
#include <string.h>

#include "base/message.h"
#include "mhl/internal.h"
#include "mhl/paths.h"
#include "mhl/text.h"

#define PIECE_BYTES  (16u << 10)
#define SAMPLES_MOST 8u  /* paths that a folder is tried with */
#define FOLDERS_MOST 64u /* with more beside the list only one that is called like it is tried */
#define NAMES_ONCE   16u

struct seeking {
    const struct sl_mhl_reading_of *of;
    struct sl_view name, root; /* of the list, and of its folder ("" for the card) */
    struct sl_buf samples;     /* paths, each ended by NUL */
    size_t count;
    bool at_home; /* something that it names lies in its own folder */
    size_t folders, fitting;
    bool called_like_it; /* the folder that was chosen so far is */
    struct sl_buf *chosen;
};

/* Whether there is a file at `path`, beneath `folder`, beneath the list's own. */
static sl_rc is_there(const struct seeking *s, struct sl_view folder, struct sl_view path,
                      bool *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) whole = sl_buf_upto((size_t)8 * SL_PATH_MAX);

    SL_TRY(sl_mhl_path_add(&whole, s->root, err));
    SL_TRY(sl_mhl_path_add(&whole, folder, err));
    SL_TRY(sl_mhl_path_add(&whole, path, err));
    SL_AUTO_FD file = { .os = s->of->os,
                        .fd = sl_card_reach(s->of->card, sl_buf_view(&whole), O_NONBLOCK) };
    *ret = file.fd >= 0;
    return SL_OK;
}

/* ---- what the list names ---- */

static sl_rc record(void *who, const struct sl_mhl_record *r, struct sl_err *err)
{
    static const struct sl_view nul = { (const uint8_t *)"", 1 }, here = { NULL, 0 };
    struct seeking *s = who;
    SL_AUTO_CLEAR(buf) one = sl_buf_upto(r->path.len * SL_MHL_SPELLING_GROWS);

    SL_TRY(sl_mhl_path_spell(r->path, &one, err));
    if (!sl_mhl_path_is_safe(sl_buf_view(&one)))
        return SL_OK;
    if (sl_mhl_path_is_safe(r->path))
        SL_TRY(is_there(s, here, r->path, &s->at_home, err));
    if (!s->at_home)
        SL_TRY(is_there(s, here, sl_buf_view(&one), &s->at_home, err));
    if (s->at_home)
        return sl_fail(err, SL_E_CANCELLED,
                       _("stopped reading the checksum manifest (MHL): enough records were read"));
    /* Without a hash nothing tells a clip from a proxy of its name in another folder. */
    if (s->count == SAMPLES_MOST || r->digests.have == 0)
        return SL_OK;
    s->count++;
    SL_TRY(sl_buf_put(&s->samples, sl_buf_view(&one), err));
    return sl_buf_put(&s->samples, nul, err);
}

/* Until something lies in the list's own folder. What is wrong with the list is told by who reads
 * it in earnest. */
static sl_rc look_through(struct seeking *s, int fd, bool encoded, struct sl_err *err)
{
    struct sl_mhl_manifest_ears ears = { .who = s, .record = record };
    SL_AUTO_FREE(mhl_manifest) *m = NULL;
    uint8_t piece[PIECE_BYTES];
    struct sl_err bad = { 0 };
    ssize_t got = 1;

    SL_TRY(sl_mhl_manifest_new(s->of->xml, &ears, &m, err));
    if (encoded)
        sl_mhl_manifest_decode(m);
    for (uint64_t at = 0; got > 0 && at < SL_MHL_MANIFEST_BYTES_MAX; at += (uint64_t)got) {
        got = sl_os_pread_all(s->of->os, fd, piece, sizeof piece, (off_t)at);
        if (got > 0 &&
            sl_mhl_manifest_put(m, (struct sl_view){ piece, (size_t)got }, &bad) != SL_OK)
            break;
    }
    SL_TRY(sl_xml_parser_status(s->of->xml, err));
    return bad.rc == SL_E_SYSTEM ? sl_fail(err, bad.rc, "%s", bad.text) : SL_OK;
}

/* ---- folders beside it ---- */

/* "A001_2026-11-28.mhl" is called like "A001". */
static bool is_called_like(struct sl_view list, struct sl_view name)
{
    return list.len > name.len && memcmp(list.at, name.at, name.len) == 0 &&
           !isalnum(list.at[name.len]);
}

static sl_rc try_folder(struct seeking *s, struct sl_view name, struct sl_err *err)
{
    const char *sample = (const char *)s->samples.at;
    const bool like = is_called_like(s->name, name);
    bool fits = false;

    if (++s->folders > FOLDERS_MOST && !like)
        return SL_OK;
    for (size_t i = 0; i < s->count && !fits; i++, sample += strlen(sample) + 1)
        SL_TRY(is_there(s, name, sl_view_of(sample), &fits, err));
    if (!fits)
        return SL_OK;
    s->fitting++;
    if (s->called_like_it && (!like || name.len < s->chosen->len))
        return SL_OK;
    s->called_like_it = like;
    s->chosen->len = 0;
    return sl_buf_put(s->chosen, name, err);
}

static sl_rc try_folders(struct seeking *s, struct sl_err *err)
{
    const struct sl_os *os = s->of->os;
    const struct sl_view folder = s->root.len > 0 ? s->root : SL_MHL_HERE;
    SL_AUTO_FD in = { .os = os, .fd = sl_card_reach(s->of->card, folder, O_DIRECTORY) };
    struct sl_os_entry names[NAMES_ONCE];
    ssize_t count = 0;

    while (in.fd >= 0 && (count = os->list(os->self, in.fd, names, NAMES_ONCE)) > 0) {
        for (ssize_t i = 0; i < count; i++)
            if (names[i].type == DT_DIR || names[i].type == DT_UNKNOWN)
                SL_TRY(try_folder(s, sl_view_of(names[i].name), err));
    }
    return SL_OK;
}

/* The list may have been moved into the folder that it lay beside: its paths begin with the name
 * that this had, whatever it is called here. */
static sl_rc try_above(struct seeking *s, struct sl_mhl_meant *ret, struct sl_err *err)
{
    static const struct sl_view here = { NULL, 0 };
    const char *sample = (const char *)s->samples.at;

    for (size_t i = 0; i < s->count && !ret->above; i++, sample += strlen(sample) + 1) {
        const char *rest = strchr(sample, '/');
        if (rest == NULL)
            continue;
        SL_TRY(is_there(s, here, sl_view_of(rest + 1), &ret->above, err));
        ret->folder.len = 0;
        if (ret->above)
            SL_TRY(sl_buf_put(&ret->folder,
                              (struct sl_view){ (const uint8_t *)sample, (size_t)(rest - sample) },
                              err));
    }
    return SL_OK;
}

sl_rc sl_mhl_beside(const struct sl_mhl_reading_of *of, struct sl_view list, int fd, bool encoded,
                    struct sl_mhl_meant *ret, struct sl_err *err)
{
    const struct sl_view name = sl_mhl_name_of(list);
    const size_t above = list.len - name.len;
    struct seeking s = { .of = of,
                         .name = name,
                         .samples = sl_buf_upto((size_t)SAMPLES_MOST * (SL_PATH_MAX + 1)),
                         .chosen = &ret->folder };

    ret->folder.len = 0;
    ret->above = false;
    s.root = (struct sl_view){ list.at, above > 0 ? above - 1 : 0 };
    sl_rc rc = look_through(&s, fd, encoded, err);
    if (rc == SL_OK && !s.at_home && s.count > 0)
        rc = try_folders(&s, err);
    if (!s.called_like_it && (s.fitting != 1 || s.folders > FOLDERS_MOST))
        ret->folder.len = 0;
    if (rc == SL_OK && !s.at_home && s.fitting == 0)
        rc = try_above(&s, ret, err);
    sl_buf_clear(&s.samples);
    return rc;
}

sl_rc sl_mhl_meant_path(const struct sl_mhl_meant *m, struct sl_view path, struct sl_buf *ret,
                        struct sl_err *err)
{
    const struct sl_view folder = sl_buf_view(&m->folder);

    if (!m->above) {
        SL_TRY(sl_buf_put(ret, folder, err));
        return sl_mhl_path_add(ret, path, err);
    }
    SL_AUTO_CLEAR(buf) one = sl_buf_upto(path.len * SL_MHL_SPELLING_GROWS);
    SL_TRY(sl_mhl_path_spell(path, &one, err));
    if (sl_mhl_is_beneath(sl_buf_view(&one), folder))
        path = (struct sl_view){ one.at + folder.len + 1, one.len - folder.len - 1 };
    return sl_buf_put(ret, path, err);
}
