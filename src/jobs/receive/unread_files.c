/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises and names the files that hold parcels, but cannot be read yet: compressed archives,
 * a cloud's placeholders and unfinished downloads (RECEIVED-8).
 */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/message.h"
#include "card/placeholders.h"
#include "parcel/reader.h"
#include "receive/again.h"
#include "receive/internal.h"

#define ZIP_TAIL_BYTES (256u << 10) /* enough for the names of about 2,000 files */

/* A folder has no extension, and neither has Chrome's "Unconfirmed 482913". */
static bool may_name_parcels(const char *name)
{
    static const char *const EXTENSIONS[] = { ".bin", ".sha256", ".tar", ".zip",
                                              ".gz",  ".tgz",    ".7z",  ".rar" };
    const char *extension = strrchr(name, '.');

    for (size_t i = 0; extension != NULL && i < sizeof EXTENSIONS / sizeof *EXTENSIONS; i++)
        if (strcasecmp(extension, EXTENSIONS[i]) == 0)
            return true;
    return extension == NULL;
}

bool sl_receive_is_unfinished_download(const char *path, uint64_t bytes,
                                       struct sl_catalogue_unread *ret)
{
    /* Safari downloads into "NAME.download/NAME". */
    static const char SAFARI[] = ".download/";
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;
    const size_t safari_len = sizeof SAFARI - 1;
    char real[SL_PATH_MAX + 1];

    if (strncmp(name, "._", 2) == 0) /* macOS's metadata */
        return false;
    if (!sl_card_match_placeholder_name(name, bytes, real)) {
        const bool is_in_safari = (size_t)(name - path) > safari_len &&
                                  memcmp(name - safari_len, SAFARI, safari_len) == 0;
        if ((bytes > 0 && !is_in_safari) || strchr(name, '.') == NULL || !may_name_parcels(name))
            return false;
        (void)snprintf(real, sizeof real, "%s", name);
    }
    ret->kind = may_name_parcels(real) ? SL_UNREAD_DOWNLOAD : SL_UNREAD_OTHER_DOWNLOAD;
    if (ret->kind == SL_UNREAD_DOWNLOAD &&
        sl_parcel_name_parse(sl_view_of(real), &ret->series, &ret->first))
        ret->last = ret->first;
    return true;
}

/* A zip file ends with the uncompressed names of its files. They show whether it has new parcels,
 * or was extracted already. */
sl_rc sl_receive_note_archive(struct sl_receive_run *run, const char *path,
                              const struct sl_parcel_reader *archive, struct sl_err *err)
{
    const uint64_t start =
        archive->file_bytes > ZIP_TAIL_BYTES ? archive->file_bytes - ZIP_TAIL_BYTES : 0;
    const ssize_t got = archive->is_in_tar ? 0
                                           : sl_os_pread_all(run->os, archive->file.fd, run->buffer,
                                                             ZIP_TAIL_BYTES, (off_t)start);
    const size_t stem = strlen("3fa9c01e-000012"), extension = strlen(".bin");
    struct sl_catalogue_unread unread = { .kind = SL_UNREAD_ARCHIVE };

    run->result->archives++;
    for (size_t at = 0; got > 0 && at + stem + extension <= (size_t)got; at++) {
        const struct sl_view name = { run->buffer + at, stem };
        if (memcmp(name.at + stem, ".bin", extension) != 0 ||
            !sl_parcel_name_parse(name, &unread.series, &unread.first))
            continue;
        unread.last = unread.first;
        SL_TRY(sl_catalogue_add_unread(&run->catalogue, path, unread, err));
    }
    return unread.first > 0 ? SL_OK : sl_catalogue_add_unread(&run->catalogue, path, unread, err);
}

void sl_receive_warn_of_unread_files(struct sl_receive_run *run)
{
    struct sl_parcels_received *result = run->result;
    const bool lacks_parcels = result->series_count == 0 || sl_again_is_any_asked_for(result);
    const char *archive = "", *download = "";

    for (size_t i = 0; i < run->catalogue.unread_count; i++) {
        const struct sl_catalogue_unread *u = &run->catalogue.unread[i];
        if (u->is_superfluous || (u->kind == SL_UNREAD_OTHER_DOWNLOAD && !lacks_parcels))
            continue;
        if (u->kind != SL_UNREAD_ARCHIVE) {
            download = run->must_download ? download : u->path;
            run->must_download |= u->first > 0;
            result->not_downloaded++;
        } else if (strcmp(archive, u->path) != 0) {
            archive = u->path;
            run->must_extract |= u->first > 0;
            sl_warn(
                run->sl, SL_TAG("parcels-in-archive", .file = sl_printable(archive).text),
                _("'%s' is a zip or similar archive, and was not read\n"
                  "  if it contains parcels, extract it into the same folder, and run this again"),
                sl_printable(archive).text);
        }
    }
    result->has_unread_files = run->must_download || run->must_extract;
    if (result->not_downloaded > 0)
        sl_warn(
            run->sl,
            SL_TAG("parcels-not-downloaded", .count = &result->not_downloaded,
                   .file = sl_printable(download).text),
            _("placeholders, or files that are not downloaded completely: %ju, such as '%s'\n"
              "  download them with the cloud service's app or the browser, and run this again"),
            (uintmax_t)result->not_downloaded, sl_printable(download).text);
}
