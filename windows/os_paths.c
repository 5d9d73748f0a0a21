/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resolves the program's paths to names that NtCreateFile() accepts. That call can open a name
 * relative to an open folder, has no limit of 260 characters, and does not treat "aux.wav" as a
 * device.
 */
#include "os_internal.h"

#include <string.h>
#include <wchar.h>
#include <xxhash.h>

#define DRIVE_PREFIX   "/media/"
#define NETWORK_PREFIX L"\\Device\\Mup\\"

HANDLE nt_open_or_create(HANDLE folder, const wchar_t *name, ACCESS_MASK access, ULONG disposition,
                         ULONG options)
{
    UNICODE_STRING text;
    OBJECT_ATTRIBUTES attributes = { .Length = sizeof attributes,
                                     .RootDirectory = folder,
                                     .ObjectName = &text,
                                     .Attributes = OBJ_CASE_INSENSITIVE };
    unsigned tries = 0;

    RtlInitUnicodeString(&text, name);
    if (access != 0) {
        access |= SYNCHRONIZE;
        options |= FILE_SYNCHRONOUS_IO_NONALERT;
    }
    do {
        IO_STATUS_BLOCK io;
        HANDLE handle = NULL;
        const NTSTATUS status = NtCreateFile(
            &handle, access | FILE_READ_ATTRIBUTES, &attributes, &io, NULL, FILE_ATTRIBUTE_NORMAL,
            FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, disposition, options, NULL, 0);
        if (nt_set_errno_if_status_failed(status) == 0)
            return handle;
        /* A deleted file occupies its name until every program has closed it. */
        if (status == NT_DELETE_PENDING && disposition != FILE_OPEN)
            errno = EBUSY;
    } while (errno == EBUSY && nt_sleep_before_retrying_busy_file(&tries));
    /* An empty card reader keeps its drive letter, but paths on it should count as missing. */
    if (errno == ENODEV && folder == NULL)
        errno = ENOENT;
    return NULL;
}

DWORD nt_get_reparse_tag(HANDLE handle)
{
    FILE_ATTRIBUTE_TAG_INFO info;

    /* FAT has no reparse points, and refuses the query. */
    if (!GetFileInformationByHandleEx(handle, FileAttributeTagInfo, &info, sizeof info))
        return 0;
    return (info.FileAttributes & FILE_ATTRIBUTE_REPARSE_POINT) != 0 ? info.ReparseTag : 0;
}

/* ---- finding the volume and parent folder of an open handle ---- */

int nt_get_kernel_path(HANDLE handle, wchar_t ret[NT_PATH_MAX])
{
    struct {
        UNICODE_STRING name;
        wchar_t text[NT_PATH_MAX - 4]; /* The spare units let callers append a backslash. */
    } info;
    ULONG bytes = 0;
    size_t len = 0;

    if (nt_set_errno_if_status_failed(
            NtQueryObject(handle, ObjectNameInformation, &info, sizeof info, &bytes)) != 0)
        return -1;
    if (info.name.Length == 0)
        return nt_fail_with_errno(ENODEV);
    memcpy(ret, info.name.Buffer, info.name.Length);
    ret[info.name.Length / sizeof *ret] = L'\0';
    /* The name of a network volume has two more components: the host and the shared folder. */
    const bool is_network = _wcsnicmp(ret, NETWORK_PREFIX, wcslen(NETWORK_PREFIX)) == 0;
    for (unsigned parts = is_network ? 4 : 2; parts > 0 && ret[len] != L'\0'; parts--)
        len += 1 + wcscspn(ret + len + 1, L"\\");
    return (int)len;
}

/* The ID is a hash of the volume's kernel name. The serial number would not do, because all cards
 * that one camera formatted may have the same one. */
uint64_t nt_get_device_id(HANDLE handle)
{
    wchar_t name[NT_PATH_MAX];
    const int len = nt_get_kernel_path(handle, name);

    return len < 0 ? 0 : XXH3_64bits(_wcsupr(name), (size_t)len * sizeof *name) | 1;
}

static HANDLE open_path_prefix(wchar_t *name, size_t len)
{
    name[len] = L'\\';
    name[len + 1] = L'\0';
    return nt_open_or_create(NULL, name, SYNCHRONIZE, FILE_OPEN, FILE_DIRECTORY_FILE);
}

HANDLE nt_open_volume_root(HANDLE handle)
{
    wchar_t name[NT_PATH_MAX];
    const int len = nt_get_kernel_path(handle, name);

    return len < 0 ? NULL : open_path_prefix(name, (size_t)len);
}

/* The Windows kernel does not understand "..", so this shortens the folder's path. The root of a
 * volume is its own parent. */
static HANDLE open_parent_folder(HANDLE folder)
{
    wchar_t name[NT_PATH_MAX];
    const int root_len = nt_get_kernel_path(folder, name);

    if (root_len < 0)
        return NULL;
    size_t len = wcslen(name);
    while (len > (size_t)root_len && name[len - 1] == L'\\')
        len--;
    while (len > (size_t)root_len && name[--len] != L'\\') {
    }
    return open_path_prefix(name, len);
}

/* ---- finding the drive, network folder or working folder at which a path starts ---- */

static bool is_letter(char c)
{
    return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
}

static bool is_separator(char c)
{
    return c == '/' || c == '\\';
}

static bool is_component_end(char c)
{
    return c == '/' || c == '\0';
}

static int check_path_length(DWORD len)
{
    return len >= PATH_MAX ? nt_fail_with_errno(ENAMETOOLONG)
                           : nt_set_errno_if_win32_failed(len > 0);
}

/* Writes the drive root, network prefix or working folder at which *path starts, in Windows'
 * notation. Advances *path to the rest. */
static int split_off_base_folder(const char **path, wchar_t ret[PATH_MAX])
{
    const char *at = *path + (strncmp(*path, "\\\\?\\", 4) == 0 ? 4 : 0);
    const size_t prefix_len = strlen(DRIVE_PREFIX);
    wchar_t start[] = L"?:\\";

    if (strncmp(at, DRIVE_PREFIX, prefix_len) == 0 && is_letter(at[prefix_len]) &&
        is_component_end(at[prefix_len + 1])) {
        start[0] = (wchar_t)at[prefix_len];
        *path = at + prefix_len + 1;
    } else if (is_letter(at[0]) && at[1] == ':' && (is_separator(at[2]) || at[2] == '\0')) {
        start[0] = (wchar_t)at[0];
        *path = at + 2;
    } else if (is_separator(at[0]) && is_separator(at[1])) {
        /* Paths that start with \\. or \\? name a device and not a network folder. */
        if (at[2] == '.' || at[2] == '?')
            return nt_fail_with_errno(EINVAL);
        *path = at + 2;
        return nt_to_wide(sl_view_of("\\\\"), ret, PATH_MAX) < 0 ? -1 : 0;
    } else if (at[0] == '/') {
        return nt_fail_with_errno(ENOENT);
    } else {
        return check_path_length(
            GetFullPathNameW(at[0] == '\\' ? L"\\" : L".", PATH_MAX, ret, NULL));
    }
    memcpy(ret, _wcsupr(start), sizeof start);
    return 0;
}

int nt_to_absolute_path(const char *path, wchar_t ret[PATH_MAX])
{
    wchar_t joined[NT_PATH_MAX];

    if (split_off_base_folder(&path, joined) != 0)
        return -1;
    size_t len = wcslen(joined);
    if (joined[len - 1] != L'\\')
        joined[len++] = L'\\';
    if (nt_to_wide(sl_view_of(path + strspn(path, "/\\")), joined + len, NT_PATH_MAX - len) < 0)
        return -1;
    return check_path_length(GetFullPathNameW(joined, PATH_MAX, ret, NULL));
}

/* ---- resolving a path, one component at a time ---- */

void nt_location_clear(struct nt_location *location)
{
    nt_handle_clear(&location->owned);
}

static int append_to_path(struct nt_location *location, const wchar_t *name)
{
    size_t len = wcslen(location->name);

    if (len + wcslen(name) + 2 > NT_PATH_MAX)
        return nt_fail_with_errno(ENAMETOOLONG);
    if (len > 0 && location->name[len - 1] != L'\\')
        location->name[len++] = L'\\';
    wmemcpy(location->name + len, name, wcslen(name) + 1);
    return 0;
}

/* Rejects a backslash, which could lead out of the folder, and a colon, which would name a hidden
 * NTFS data stream. */
static int append_component(struct nt_location *location, struct sl_view component)
{
    wchar_t name[SL_NAME_MAX + 1];

    if (nt_to_wide(component, name, ARRAYSIZE(name)) < 0)
        return -1;
    return wcspbrk(name, L"\\:") != NULL ? nt_fail_with_errno(EINVAL)
                                         : append_to_path(location, name);
}

static int set_base_folder(struct nt_location *location, HANDLE folder)
{
    nt_location_clear(location);
    location->folder = location->owned = folder;
    location->name[0] = L'\0';
    return folder != NULL ? 0 : -1;
}

/* Opens the path that has been collected in location->name, and makes it the new base folder. */
static int open_collected_path_as_base_folder(struct nt_location *location, bool follow_links)
{
    const ULONG options = FILE_DIRECTORY_FILE | (follow_links ? 0 : FILE_OPEN_REPARSE_POINT);

    if (location->name[0] == L'\0')
        return 0;
    if (set_base_folder(location, nt_open_or_create(location->folder, location->name, SYNCHRONIZE,
                                                    FILE_OPEN, options)) != 0)
        return -1;
    return !follow_links && IsReparseTagNameSurrogate(nt_get_reparse_tag(location->folder))
               ? nt_fail_with_errno(ELOOP)
               : 0;
}

static int set_starting_folder_of_path(int dir, const char **path, struct nt_location *ret)
{
    wchar_t start[PATH_MAX];

    if (dir != SL_OS_CWD && **path != '/') {
        ret->folder = sl_windows_handle_from_fd(dir);
        return ret->folder != INVALID_HANDLE_VALUE ? 0 : -1;
    }
    if (split_off_base_folder(path, start) != 0)
        return -1;
    const bool is_network = start[0] == L'\\';
    return append_to_path(ret, is_network ? L"\\??\\UNC" : L"\\??") != 0
               ? -1
               : append_to_path(ret, start + (is_network ? 2 : 0));
}

int nt_resolve_path(int dir, const char *path, uint64_t resolve, struct nt_location *ret)
{
    const char *separators = dir == SL_OS_CWD && path[0] != '/' ? "/\\" : "/";
    const bool follow_links = (resolve & NT_RESOLVE_NO_LINKS) == 0,
               beneath = (resolve & RESOLVE_BENEATH) != 0;

    if (path[0] == '\0')
        return nt_fail_with_errno(ENOENT);
    if (path[0] == '/' && beneath)
        return nt_fail_with_errno(EXDEV);
    if (set_starting_folder_of_path(dir, &path, ret) != 0)
        return -1;
    for (path += strspn(path, separators); *path != '\0';) {
        const struct sl_view component = { (const uint8_t *)path, strcspn(path, separators) };
        const bool is_parent = sl_view_is(component, "..");
        path += component.len;
        path += strspn(path, separators);
        if (is_parent && beneath)
            return nt_fail_with_errno(EXDEV);
        /* The kernel can resolve several components in one call, but then follows every link among
         * them. To refuse links, each folder is opened separately. */
        const bool must_open =
            is_parent || !follow_links || (*path == '\0' && (resolve & NT_RESOLVE_PARENT) != 0);
        if (must_open && open_collected_path_as_base_folder(ret, follow_links) != 0)
            return -1;
        if (is_parent && set_base_folder(ret, open_parent_folder(ret->folder)) != 0)
            return -1;
        if (!is_parent && !sl_view_is(component, ".") && append_component(ret, component) != 0)
            return -1;
    }
    return 0;
}
