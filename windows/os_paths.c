/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resolves the program's paths to names that NtCreateFile takes. That call can open a name relative
 * to an open folder, has no limit of 260 characters, and does not take "aux.wav" for a device.
 */
#include "os_internal.h"

#include <string.h>
#include <wchar.h>
#include <xxhash.h>

#define DRIVES "/media/"
#define SHARES L"\\Device\\Mup\\"

HANDLE nt_create(HANDLE folder, const wchar_t *name, ACCESS_MASK access, ULONG disposition,
                 ULONG options)
{
    UNICODE_STRING text;
    OBJECT_ATTRIBUTES where = { .Length = sizeof where,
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
            &handle, access | FILE_READ_ATTRIBUTES, &where, &io, NULL, FILE_ATTRIBUTE_NORMAL,
            FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, disposition, options, NULL, 0);
        if (nt_status(status) == 0)
            return handle;
        /* A deleted file occupies its name until every program has closed it. */
        if (status == NT_DELETE_PENDING && disposition != FILE_OPEN)
            errno = EBUSY;
    } while (errno == EBUSY && nt_wait_for_scanner(&tries));
    if (errno == ENODEV && folder == NULL) /* an empty card reader keeps its letter */
        errno = ENOENT;
    return NULL;
}

DWORD nt_reparse_tag(HANDLE handle)
{
    FILE_ATTRIBUTE_TAG_INFO info;

    /* FAT has no reparse points, and refuses the query. */
    if (!GetFileInformationByHandleEx(handle, FileAttributeTagInfo, &info, sizeof info))
        return 0;
    return (info.FileAttributes & FILE_ATTRIBUTE_REPARSE_POINT) != 0 ? info.ReparseTag : 0;
}

/* ---- from a handle to its volume ---- */

int nt_kernel_name(HANDLE handle, wchar_t ret[NT_PATH_MAX])
{
    struct {
        UNICODE_STRING name;
        wchar_t text[NT_PATH_MAX - 4]; /* callers may append a backslash */
    } info;
    ULONG bytes = 0;
    size_t len = 0;

    if (nt_status(NtQueryObject(handle, ObjectNameInformation, &info, sizeof info, &bytes)) != 0)
        return -1;
    if (info.name.Length == 0)
        return nt_fail(ENODEV);
    memcpy(ret, info.name.Buffer, info.name.Length);
    ret[info.name.Length / sizeof *ret] = L'\0';
    const bool shared =
        _wcsnicmp(ret, SHARES, wcslen(SHARES)) == 0; /* then host and share follow */
    for (unsigned parts = shared ? 4 : 2; parts > 0 && ret[len] != L'\0'; parts--)
        len += 1 + wcscspn(ret + len + 1, L"\\");
    return (int)len;
}

/* Not the serial number of the volume: cards that one camera formatted may all have the same. */
uint64_t nt_device(HANDLE handle)
{
    wchar_t name[NT_PATH_MAX];
    const int len = nt_kernel_name(handle, name);

    return len < 0 ? 0 : XXH3_64bits(_wcsupr(name), (size_t)len * sizeof *name) | 1;
}

static HANDLE open_prefix(wchar_t *name, size_t len)
{
    name[len] = L'\\';
    name[len + 1] = L'\0';
    return nt_create(NULL, name, SYNCHRONIZE, FILE_OPEN, FILE_DIRECTORY_FILE);
}

HANDLE nt_open_volume_root(HANDLE handle)
{
    wchar_t name[NT_PATH_MAX];
    const int len = nt_kernel_name(handle, name);

    return len < 0 ? NULL : open_prefix(name, (size_t)len);
}

/* The kernel knows no "..". The root of a volume is its own parent. */
static HANDLE open_parent(HANDLE folder)
{
    wchar_t name[NT_PATH_MAX];
    const int root = nt_kernel_name(folder, name);

    if (root < 0)
        return NULL;
    size_t len = wcslen(name);
    while (len > (size_t)root && name[len - 1] == L'\\')
        len--;
    while (len > (size_t)root && name[--len] != L'\\') {
    }
    return open_prefix(name, len);
}

/* ---- where a path starts ---- */

static bool is_letter(char c)
{
    return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
}

static bool is_separator(char c)
{
    return c == '/' || c == '\\';
}

static bool ends_name(char c)
{
    return c == '/' || c == '\0';
}

static int check_length(DWORD len)
{
    return len >= PATH_MAX ? nt_fail(ENAMETOOLONG) : nt_check(len > 0);
}

/* Writes the folder in which `*path` starts, as Windows spells it, and advances to the rest. */
static int take_start(const char **path, wchar_t ret[PATH_MAX])
{
    const char *at = *path + (strncmp(*path, "\\\\?\\", 4) == 0 ? 4 : 0);
    const size_t drives = strlen(DRIVES);
    wchar_t start[] = L"?:\\";

    if (strncmp(at, DRIVES, drives) == 0 && is_letter(at[drives]) && ends_name(at[drives + 1])) {
        start[0] = (wchar_t)at[drives];
        *path = at + drives + 1;
    } else if (is_letter(at[0]) && at[1] == ':' && (is_separator(at[2]) || at[2] == '\0')) {
        start[0] = (wchar_t)at[0];
        *path = at + 2;
    } else if (is_separator(at[0]) && is_separator(at[1])) {
        if (at[2] == '.' || at[2] == '?') /* a device, not a share */
            return nt_fail(EINVAL);
        *path = at + 2;
        return nt_to_wide(sl_view_of("\\\\"), ret, PATH_MAX) < 0 ? -1 : 0;
    } else if (at[0] == '/') {
        return nt_fail(ENOENT);
    } else {
        return check_length(GetFullPathNameW(at[0] == '\\' ? L"\\" : L".", PATH_MAX, ret, NULL));
    }
    memcpy(ret, _wcsupr(start), sizeof start);
    return 0;
}

int nt_full_path(const char *path, wchar_t ret[PATH_MAX])
{
    wchar_t joined[NT_PATH_MAX];

    if (take_start(&path, joined) != 0)
        return -1;
    size_t len = wcslen(joined);
    if (joined[len - 1] != L'\\')
        joined[len++] = L'\\';
    if (nt_to_wide(sl_view_of(path + strspn(path, "/\\")), joined + len, NT_PATH_MAX - len) < 0)
        return -1;
    return check_length(GetFullPathNameW(joined, PATH_MAX, ret, NULL));
}

/* ---- walking ---- */

void nt_place_clear(struct nt_place *place)
{
    nt_handle_clear(&place->owned);
}

static int append(struct nt_place *place, const wchar_t *name)
{
    size_t len = wcslen(place->name);

    if (len + wcslen(name) + 2 > NT_PATH_MAX)
        return nt_fail(ENAMETOOLONG);
    if (len > 0 && place->name[len - 1] != L'\\')
        place->name[len++] = L'\\';
    wmemcpy(place->name + len, name, wcslen(name) + 1);
    return 0;
}

/* A backslash would lead out of the folder, and a colon would name a hidden stream. */
static int append_component(struct nt_place *place, struct sl_view component)
{
    wchar_t name[SL_NAME_MAX + 1];

    if (nt_to_wide(component, name, ARRAYSIZE(name)) < 0)
        return -1;
    return wcspbrk(name, L"\\:") != NULL ? nt_fail(EINVAL) : append(place, name);
}

static int move_to(struct nt_place *place, HANDLE folder)
{
    nt_place_clear(place);
    place->folder = place->owned = folder;
    place->name[0] = L'\0';
    return folder != NULL ? 0 : -1;
}

/* Opens the folder that has been named so far. */
static int descend(struct nt_place *place, bool follow)
{
    const ULONG options = FILE_DIRECTORY_FILE | (follow ? 0 : FILE_OPEN_REPARSE_POINT);

    if (place->name[0] == L'\0')
        return 0;
    if (move_to(place, nt_create(place->folder, place->name, SYNCHRONIZE, FILE_OPEN, options)) != 0)
        return -1;
    return !follow && IsReparseTagNameSurrogate(nt_reparse_tag(place->folder)) ? nt_fail(ELOOP) : 0;
}

static int begin(int dir, const char **path, struct nt_place *ret)
{
    wchar_t start[PATH_MAX];

    if (dir != SL_OS_CWD && **path != '/') {
        ret->folder = sl_windows_handle(dir);
        return ret->folder != INVALID_HANDLE_VALUE ? 0 : -1;
    }
    if (take_start(path, start) != 0)
        return -1;
    const bool shared = start[0] == L'\\';
    return append(ret, shared ? L"\\??\\UNC" : L"\\??") != 0
               ? -1
               : append(ret, start + (shared ? 2 : 0));
}

int nt_resolve(int dir, const char *path, uint64_t resolve, struct nt_place *ret)
{
    const char *separators = dir == SL_OS_CWD && path[0] != '/' ? "/\\" : "/";
    const bool follow = (resolve & NT_RESOLVE_NO_LINKS) == 0,
               beneath = (resolve & RESOLVE_BENEATH) != 0;

    if (path[0] == '\0')
        return nt_fail(ENOENT);
    if (path[0] == '/' && beneath)
        return nt_fail(EXDEV);
    if (begin(dir, &path, ret) != 0)
        return -1;
    for (path += strspn(path, separators); *path != '\0';) {
        const struct sl_view component = { (const uint8_t *)path, strcspn(path, separators) };
        const bool up = sl_view_is(component, "..");
        path += component.len;
        path += strspn(path, separators);
        if (up && beneath)
            return nt_fail(EXDEV);
        /* The kernel walks several components at once, but follows every link on the way. */
        const bool stop = up || !follow || (*path == '\0' && (resolve & NT_RESOLVE_PARENT) != 0);
        if (stop && descend(ret, follow) != 0)
            return -1;
        if (up && move_to(ret, open_parent(ret->folder)) != 0)
            return -1;
        if (!up && !sl_view_is(component, ".") && append_component(ret, component) != 0)
            return -1;
    }
    return 0;
}
