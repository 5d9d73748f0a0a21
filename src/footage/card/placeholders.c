/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises placeholders and unfinished downloads by name and size, which is all that a browser or
 * a copied folder shows. A placeholder with the file's own name and size, such as OneDrive's, needs
 * no rule: reading it downloads the file, or fails.
 */
#include "card/placeholders.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/system_files.h"
#include "card/internal.h"
#include "card/proxy_pairs.h"

#define STUB_BYTES_MAX (64u << 10)
#define ANCESTORS_MAX  16u
#define RCLONE_TAG_LEN 8u

static const struct pattern {
    const char *prefix, *suffix; /* around the name of the real file */
    uint64_t bytes_max;
    bool only_clips; /* other programs use this suffix too */
} PATTERNS[] = {
    { ".", ".icloud", STUB_BYTES_MAX, false },
    { "", ".icloud", STUB_BYTES_MAX, false },
    { "", ".nextcloud", STUB_BYTES_MAX, false },
    { "", ".owncloud", STUB_BYTES_MAX, false },
    /* odrive */
    { "", ".cloud", 0, false },
    { "", ".cloud", STUB_BYTES_MAX, true },
    { "", ".cloudf", STUB_BYTES_MAX, false },
    /* Resilio: any file, video, audio, image */
    { "", ".rsls", STUB_BYTES_MAX, false },
    { "", ".rslsv", STUB_BYTES_MAX, false },
    { "", ".rslsa", STUB_BYTES_MAX, false },
    { "", ".rslsi", STUB_BYTES_MAX, false },
    /* An unfinished download may have its full length before it has its data. */
    { "", ".!sync", UINT64_MAX, false },
    { ".syncthing.", ".tmp", UINT64_MAX, false },
    { "~syncthing~", ".tmp", UINT64_MAX, false },
    { "", ".crdownload", UINT64_MAX, false }, /* also "Unconfirmed 482913.crdownload" */
    { "", ".part", UINT64_MAX, true },
    { "", ".partial", UINT64_MAX, true },
};

/* On a match, writes the name of the real file, which is shorter than `name`. */
static bool match_name(const struct pattern *p, const char *name, char *ret)
{
    const size_t len = strlen(name), before = strlen(p->prefix), after = strlen(p->suffix);

    if (len <= before + after || strncasecmp(name, p->prefix, before) != 0 ||
        strcasecmp(name + len - after, p->suffix) != 0)
        return false;
    (void)snprintf(ret, len, "%.*s", (int)(len - before - after), name + before);
    /* rclone writes "A.MOV.3fa9c1d2.partial". */
    char *tag = strrchr(ret, '.');
    if (strcmp(p->suffix, ".partial") == 0 && tag != NULL && strlen(tag + 1) == RCLONE_TAG_LEN)
        *tag = '\0';
    return true;
}

bool sl_card_match_placeholder_name(const char *name, uint64_t bytes, char *ret)
{
    for (size_t i = 0; i < sizeof PATTERNS / sizeof *PATTERNS; i++)
        if (bytes <= PATTERNS[i].bytes_max && match_name(&PATTERNS[i], name, ret))
            return true;
    return false;
}

/* Copying a downloaded folder over an earlier copy leaves the old placeholders beside the files. */
static bool is_downloaded(const struct sl_card *card, const char *path)
{
    struct stat st;

    return card->os->fstatat(card->os->self, card->root.fd, path, &st) == 0 &&
           (S_ISDIR(st.st_mode) || (S_ISREG(st.st_mode) && st.st_size > 0));
}

/* Dropbox marks its top folder and shared folders with this file. A folder of the same name holds
 * only its settings. `path` begins with `len` bytes that name a folder, and is overwritten. */
static bool is_in_dropbox(const struct sl_card *card, char path[SL_PATH_MAX + 1], size_t len)
{
    static const char marker[] = ".dropbox", up[] = "../";
    struct stat st;

    for (unsigned i = 0; i < ANCESTORS_MAX && len + sizeof marker <= SL_PATH_MAX; i++) {
        memcpy(path + len, marker, sizeof marker);
        if (card->os->fstatat(card->os->self, card->root.fd, path, &st) == 0 && S_ISREG(st.st_mode))
            return true;
        memcpy(path + len, up, sizeof up);
        len += strlen(up);
    }
    return false;
}

/* Safari downloads into "A.MOV.download/A.MOV". On a match, writes the path of the real file. */
static bool match_safari_download(const char *path, const char *name, char ret[SL_PATH_MAX + 1])
{
    static const char suffix[] = ".download/";
    const size_t folder_len = (size_t)(name - path), suffix_len = sizeof suffix - 1;

    if (folder_len <= suffix_len || memcmp(name - suffix_len, suffix, suffix_len) != 0)
        return false;
    (void)snprintf(ret, SL_PATH_MAX + 1, "%.*s", (int)(folder_len - suffix_len), path);
    return sl_proxy_pairs_is_recording(ret) && sl_proxy_pairs_is_recording(name);
}

bool sl_card_is_placeholder(const struct sl_card *card, const struct sl_card_item *item)
{
    const char *slash = strrchr(item->path, '/'), *name = slash != NULL ? slash + 1 : item->path;
    const size_t folder_len = (size_t)(name - item->path);
    char path[SL_PATH_MAX + 1], *real_name = path + folder_len;

    /* "._.A.MOV.icloud" is macOS's metadata for a placeholder. `is_os_file` cannot decide, because
     * "._DSC0001.MOV.icloud" is the placeholder of "_DSC0001.MOV". */
    if (strncmp(name, "._.", 3) == 0)
        return false;
    if (!item->is_os_file && match_safari_download(item->path, name, path))
        return !is_downloaded(card, path);
    memcpy(path, item->path, folder_len);
    for (size_t i = 0; i < sizeof PATTERNS / sizeof *PATTERNS; i++)
        if (item->stamp.size <= PATTERNS[i].bytes_max &&
            match_name(&PATTERNS[i], name, real_name) &&
            (!PATTERNS[i].only_clips || sl_proxy_pairs_is_recording(real_name)))
            return !sl_system_files_match_name(real_name) && !is_downloaded(card, path);
    /* Outside Dropbox, an empty clip is an interrupted recording, which no download can cure. */
    return item->stamp.size == 0 && !item->is_os_file && sl_proxy_pairs_is_recording(name) &&
           is_in_dropbox(card, path, folder_len);
}
