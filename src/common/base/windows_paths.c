/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks names against the rules of Windows, and keeps secrets out of folders that are uploaded.
 */
#include "base/windows_paths.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/disk_kind.h"
#include "base/limits.h"
#include "base/message.h"
#include "base/utf8.h"

#define SEPARATORS    "/\\"
#define ESCAPED_BYTES 200u

/* Detects Windows without sl_os_space.windows, because a name is checked before its folder
 * exists. */
static bool is_windows(const struct sl_os *os)
{
    return os->cannot_bypass_cache;
}

static bool is_forbidden_in_windows_name(uint8_t byte)
{
    return byte < ' ' || strchr("\"*/:<>?\\|", byte) != NULL;
}

/* On Windows, "aux", "AUX.tar.gz" and "aux .wav" all name a device. */
static bool is_reserved_device_name(struct sl_view name)
{
    static const char *const devices[] = { "con", "prn", "aux", "nul", "conin$", "conout$" };
    const char *text = (const char *)name.at, *dot = memchr(text, '.', name.len);
    size_t len = dot != NULL ? (size_t)(dot - text) : name.len, bytes = 0;

    while (len > 0 && text[len - 1] == ' ')
        len--;
    for (size_t i = 0; i < sizeof devices / sizeof *devices; i++)
        if (len == strlen(devices[i]) && strncasecmp(text, devices[i], len) == 0)
            return true;
    if (len < 4 || (strncasecmp(text, "com", 3) != 0 && strncasecmp(text, "lpt", 3) != 0))
        return false;
    const uint32_t digit = sl_utf8_decode_char((struct sl_view){ name.at + 3, len - 3 }, &bytes);
    const bool superscript = digit == 0xb9 || digit == 0xb2 || digit == 0xb3;
    return len == 3 + bytes && ((digit >= '0' && digit <= '9') || superscript);
}

bool sl_windows_is_valid_name(struct sl_view name)
{
    for (size_t i = 0; i < name.len; i++)
        if (is_forbidden_in_windows_name(name.at[i]))
            return false;
    return name.len > 0 && name.at[name.len - 1] != '.' && name.at[name.len - 1] != ' ' &&
           sl_utf8_is_valid(name) && !is_reserved_device_name(name);
}

sl_rc sl_windows_check_name(const struct sl_os *os, struct sl_view name, struct sl_err *err)
{
    char escaped[ESCAPED_BYTES];

    if (!is_windows(os) || sl_windows_is_valid_name(name))
        return SL_OK;
    return sl_fail_as(
        err, SL_E_USAGE, SL_TAG("bad-name", .code = "windows-name"),
        _("Windows cannot use '%s' as the name of a file or folder\n"
          "  choose another name: avoid %s, a dot or space at the end, and device names "
          "such as AUX"),
        sl_message_escape(name, escaped, sizeof escaped), "\\ : * ? \" < > |");
}

sl_rc sl_windows_check_path(const struct sl_os *os, const char *path, struct sl_err *err)
{
    const char *at = path + (strncmp(path, "\\\\?\\", 4) == 0 ? 4 : 0);

    at += at[0] != '\0' && at[1] == ':' ? 2 : 0; /* This skips a drive letter such as "C:". */
    while (*(at += strspn(at, SEPARATORS)) != '\0') {
        const struct sl_view name = { (const uint8_t *)at, strcspn(at, SEPARATORS) };
        if (!sl_view_is(name, ".") && !sl_view_is(name, ".."))
            SL_TRY(sl_windows_check_name(os, name, err));
        at += name.len;
    }
    return SL_OK;
}

static int open_deepest_existing_folder(const struct sl_os *os, const char *path)
{
    char folder[SL_PATH_MAX + 1];

    for (size_t len = strlen(path); len > 0; len--) {
        if (path[len] != '\0' && strchr(SEPARATORS, path[len - 1]) == NULL)
            continue;
        (void)snprintf(folder, sizeof folder, "%.*s", (int)len, path);
        const int fd = os->open(os->self, SL_OS_CWD, folder, O_PATH | O_DIRECTORY, 0, 0);
        if (fd >= 0)
            return fd;
    }
    const bool absolute = strchr(SEPARATORS, path[0]) != NULL || path[1] == ':';
    return absolute ? -1 : os->open(os->self, SL_OS_CWD, ".", O_PATH | O_DIRECTORY, 0, 0);
}

sl_rc sl_windows_check_not_cloud_synced(const struct sl_os *os, const char *path,
                                        struct sl_err *err)
{
    struct sl_os_space space = { 0 };
    char escaped[ESCAPED_BYTES];

    if (!is_windows(os) || path == NULL || strcmp(path, "-") == 0)
        return SL_OK;
    SL_TRY(sl_windows_check_path(os, path, err));
    (void)sl_message_escape(sl_view_of(path), escaped, sizeof escaped);
    SL_AUTO_FD folder = { os, open_deepest_existing_folder(os, path) };
    if (folder.fd < 0) /* The drive is missing, and the caller will report that. */
        return SL_OK;
    if (os->space(os->self, folder.fd, &space) != 0)
        return sl_fail_errno(err, _("cannot examine '%s'"), escaped);
    return space.cloud_synced ? sl_windows_fail_cloud_synced(path, err) : SL_OK;
}

sl_rc sl_windows_fail_cloud_synced(const char *path, struct sl_err *err)
{
    char escaped[ESCAPED_BYTES];

    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("folder-in-cloud", .code = "cloud-folder"),
        _("'%s' is in a folder that OneDrive or another cloud service uploads: keys and "
          "unencrypted files must not be stored there\n"
          "  use a folder on a USB disk instead"),
        sl_message_escape(sl_view_of(path), escaped, sizeof escaped));
}

bool sl_windows_has_no_disk(const struct sl_os *os, const char *path)
{
    if (!is_windows(os) || path == NULL || strcmp(path, "-") == 0)
        return false;
    SL_AUTO_FD folder = { os, open_deepest_existing_folder(os, path) };
    return folder.fd >= 0 && sl_disk_kind_of(os, folder.fd).no_disk;
}

bool sl_windows_escape_name(const struct sl_os *os, const char *alias, char ret[SL_NAME_MAX + 1])
{
    const struct sl_view name = sl_view_of(alias);
    size_t len = 0;

    for (size_t i = 0; i < name.len && len + 3 <= SL_NAME_MAX; i++) {
        if (is_windows(os) &&
            (is_forbidden_in_windows_name(name.at[i]) || (i == 0 && is_reserved_device_name(name))))
            len += (size_t)snprintf(ret + len, sizeof "%00", "%%%02X", name.at[i]);
        else
            ret[len++] = alias[i];
    }
    ret[len] = '\0';
    return len != name.len;
}
