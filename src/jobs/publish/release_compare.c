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

struct comparison {
    struct sl_release_folder folder;
    const struct sl_release *list;
    struct sl_view signers_text;
    /* This build cannot check voice.html. That is reported last, so that it hides no difference in
     * the film. */
    bool has_unchecked_page;
};

static sl_rc require_file_matches_listed_hash(struct comparison *cmp,
                                              const struct sl_release_file *f, struct sl_err *err)
{
    uint8_t actual[SL_SHA256_BYTES];

    sl_rc rc = sl_release_folder_scan_file(&cmp->folder, f->path, NULL, actual, err);
    /* The files that `release make` adds are not part of the film, and a copy that was watched
     * earlier does not have them. */
    if (rc == SL_E_MISSING && sl_release_is_generated_file(f, cmp->signers_text))
        return SL_OK;
    if (rc == SL_E_MISSING && sl_release_is_uncheckable_voice_html(f, cmp->signers_text)) {
        cmp->has_unchecked_page = true;
        return SL_OK;
    }
    if (rc == SL_E_MISSING)
        return sl_fail(
            err, SL_E_REFUSED,
            _("the release is not the film in '%s': it includes '%s', which is not in that folder"),
            sl_printable(cmp->folder.path).text, sl_printable(f->path).text);
    SL_TRY(rc);
    if (sl_constant_time_equal(actual, f->sha256, sizeof actual))
        return SL_OK;
    return sl_fail(
        err, SL_E_REFUSED,
        _("the release is not the film in '%s': '%s' differs from the file that would be released"),
        sl_printable(cmp->folder.path).text, sl_printable(f->path).text);
}

/* Systems and programs hide files whose names begin with a dot, so the trustee has not watched
 * those. */
static bool is_hidden_file(const char *path)
{
    const char *slash = strrchr(path, '/');

    return (slash != NULL ? slash + 1 : path)[0] == '.';
}

/* An unlisted file is an error, because the trustee may have watched it, and it would not be
 * released. */
static sl_rc refuse_unlisted_file(void *ctx, const char *path, const struct stat *st,
                                  struct sl_err *err)
{
    struct comparison *cmp = ctx;

    cmp->folder.progress.all_bytes += (uint64_t)st->st_size;
    if (sl_release_is_ignored_path(path) || is_hidden_file(path) ||
        sl_release_is_backup_checksum_file(path) || sl_release_find_file(cmp->list, path) != NULL)
        return SL_OK;
    return sl_fail(
        err, SL_E_REFUSED,
        _("the release is not the film in '%s': '%s' is in that folder, but would not be released"),
        sl_printable(cmp->folder.path).text, sl_printable(path).text);
}

static sl_rc compare_folder_with_list(struct comparison *cmp, struct sl_err *err)
{
    SL_TRY(sl_release_folder_walk(&cmp->folder, refuse_unlisted_file, cmp, err));
    cmp->folder.progress.all_files = cmp->list->file_count;
    for (size_t i = 0; i < cmp->list->file_count; i++)
        SL_TRY(require_file_matches_listed_hash(cmp, &cmp->list->files[i], err));
    if (cmp->has_unchecked_page) {
        (void)sl_fail(err, SL_E_REFUSED,
                      _("the film's files match, but the release also includes 'voice.html', which "
                        "this build of Safelight cannot check\n"
                        "  ask a trustee who has the installed program to compare too"));
        return sl_set_error_kind(err, SL_E_REFUSED, "page-unchecked");
    }
    sl_log(cmp->folder.sl, SL_LEVEL_INFO,
           _("the files to be released are exactly those of the film in '%s'"),
           sl_printable(cmp->folder.path).text);
    return SL_OK;
}

sl_rc sl_release_compare_with_folder(struct sl *sl, const char *folder, struct sl_view list,
                                     struct sl_view signers_text, struct sl_err *err)
{
    SL_AUTO_FREE(release) *release = NULL;

    if (!sl_release_has_header(list))
        return sl_fail(
            err, SL_E_USAGE,
            _("this text does not release a film, so it has no list of files to compare with '%s'"),
            sl_printable(folder).text);
    SL_TRY(sl_release_new(&release, err));
    SL_TRY(sl_release_read(list, release, err));
    struct comparison cmp = { .list = release, .signers_text = signers_text };
    sl_rc rc = sl_release_folder_open(sl, folder, "approve", &cmp.folder, err);
    if (rc == SL_OK)
        rc = compare_folder_with_list(&cmp, err);
    sl_release_folder_clear(&cmp.folder);
    return rc;
}
