/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares the folder of a film that a trustee watched with the release list that they are asked to
 * sign.
 */
#include "publish/release_compare.h"

#include <string.h>

#include "base/message.h"
#include "publish/release_extras.h"
#include "publish/release_folder.h"
#include "signing/release.h"

struct watching {
    struct sl_package package;
    const struct sl_release *list;
    struct sl_view voice;
    bool unknown_page; /* reported last, so that it hides no difference in the film */
};

static sl_rc compare_file(struct watching *w, const struct sl_release_file *f, struct sl_err *err)
{
    uint8_t have[SL_SHA256_BYTES];

    sl_rc rc = sl_package_hash(&w->package, f->path, NULL, have, err);
    if (rc == SL_E_MISSING && sl_release_laid(f, w->voice))
        return SL_OK; /* who watched the film before has none of these, and it is no part of it */
    if (rc == SL_E_MISSING && sl_release_is_unknown_page(f, w->voice)) {
        w->unknown_page = true;
        return SL_OK;
    }
    if (rc == SL_E_MISSING)
        return sl_fail(
            err, SL_E_REFUSED,
            _("the release is not the film in '%s': it includes '%s', which is not in that folder"),
            sl_show(w->package.path).text, sl_show(f->path).text);
    SL_TRY(rc);
    if (sl_same(have, f->sha256, sizeof have))
        return SL_OK;
    return sl_fail(
        err, SL_E_REFUSED,
        _("the release is not the film in '%s': '%s' differs from the file that would be released"),
        sl_show(w->package.path).text, sl_show(f->path).text);
}

/* Nobody has watched a file that systems and programs hide. */
static bool is_hidden(const char *path)
{
    const char *slash = strrchr(path, '/');

    return (slash != NULL ? slash + 1 : path)[0] == '.';
}

/* Somebody may have watched that file, and it would not go out. */
static sl_rc refuse_others(void *who, const char *path, const struct stat *st, struct sl_err *err)
{
    struct watching *w = who;

    w->package.progress.all_bytes += (uint64_t)st->st_size;
    if (sl_release_passes_over(path) || is_hidden(path) || sl_release_find(w->list, path) != NULL)
        return SL_OK;
    return sl_fail(
        err, SL_E_REFUSED,
        _("the release is not the film in '%s': '%s' is in that folder, but would not be released"),
        sl_show(w->package.path).text, sl_show(path).text);
}

static sl_rc compare(struct watching *w, struct sl_err *err)
{
    SL_TRY(sl_package_walk(&w->package, refuse_others, w, err));
    w->package.progress.all_files = w->list->file_count;
    for (size_t i = 0; i < w->list->file_count; i++)
        SL_TRY(compare_file(w, &w->list->files[i], err));
    if (w->unknown_page) {
        (void)sl_fail(err, SL_E_REFUSED,
                      _("the film's files match, but the release also includes 'voice.html', which "
                        "this build of Safelight cannot check\n"
                        "  ask a trustee who has the installed program to compare too"));
        return sl_fail_kind(err, SL_E_REFUSED, "page-unchecked");
    }
    sl_tell(w->package.sl, SL_SAY_INFO,
            _("the files to be released are exactly those of the film in '%s'"),
            sl_show(w->package.path).text);
    return SL_OK;
}

sl_rc sl_watched_judge(struct sl *sl, const char *folder, struct sl_view list, struct sl_view voice,
                       struct sl_err *err)
{
    SL_AUTO_FREE(release) *release = NULL;

    if (!sl_release_is(list))
        return sl_fail(
            err, SL_E_USAGE,
            _("this text does not release a film, so it has no list of files to compare with '%s'"),
            sl_show(folder).text);
    SL_TRY(sl_release_new(&release, err));
    SL_TRY(sl_release_read(list, release, err));
    struct watching w = { .list = release, .voice = voice };
    sl_rc rc = sl_package_open(sl, folder, "approve", &w.package, err);
    if (rc == SL_OK)
        rc = compare(&w, err);
    sl_package_clear(&w.package);
    return rc;
}
