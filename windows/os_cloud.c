/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects folders that a cloud service uploads: those of OneDrive, and those of any service that
 * uses the Cloud Files API of Windows, such as iCloud and Dropbox.
 */
#include "os_internal.h"

#include <wchar.h>

#define CLOUD_TAG             0x9000001Au
#define CLOUD_TAG_VARIANTS    0x0000F000u
#define RECALL_ON_DATA_ACCESS 0x00400000u

/* Writes an open file's path with links and short names resolved, and one backslash at the end.
 * Returns its length, or 0 on failure. */
static int get_canonical_path(HANDLE handle, wchar_t ret[NT_PATH_MAX])
{
    DWORD len = GetFinalPathNameByHandleW(handle, ret, NT_PATH_MAX, 0);

    if (len == 0 || len >= NT_PATH_MAX)
        return 0;
    if (ret[len - 1] != L'\\')
        ret[len++] = L'\\';
    return (int)len;
}

static bool is_inside_env_folder(HANDLE handle, const wchar_t *variable)
{
    wchar_t root[NT_PATH_MAX], path[NT_PATH_MAX];
    const DWORD value_len = GetEnvironmentVariableW(variable, root, NT_PATH_MAX);

    if (value_len == 0 || value_len >= NT_PATH_MAX)
        return false;
    HANDLE folder = CreateFileW(root, 0, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE,
                                NULL, OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS, NULL);
    if (folder == INVALID_HANDLE_VALUE)
        return false;
    const int len = get_canonical_path(folder, root);
    (void)CloseHandle(folder);
    return len > 0 && get_canonical_path(handle, path) >= len &&
           CompareStringOrdinal(root, len, path, len, TRUE) == CSTR_EQUAL;
}

static bool is_cloud_placeholder(HANDLE handle)
{
    FILE_BASIC_INFO info;

    return (nt_get_reparse_tag(handle) & ~CLOUD_TAG_VARIANTS) == CLOUD_TAG ||
           (GetFileInformationByHandleEx(handle, FileBasicInfo, &info, sizeof info) &&
            (info.FileAttributes & RECALL_ON_DATA_ACCESS) != 0);
}

/* This also detects a new folder that the cloud service has not yet marked as a placeholder. The
 * DLL is loaded at run time, because older Windows versions lack it. */
static bool is_inside_cloud_sync_root(HANDLE handle)
{
    typedef HRESULT WINAPI get_root_info_fn(HANDLE file, int kind, void *ret, DWORD size,
                                            DWORD *ret_size);
    HMODULE library = LoadLibraryExW(L"cldapi.dll", NULL, LOAD_LIBRARY_SEARCH_SYSTEM32);
    LARGE_INTEGER root_id;

    if (library == NULL)
        return false;
    get_root_info_fn *get_root_info =
        (get_root_info_fn *)(void (*)(void))GetProcAddress(library, "CfGetSyncRootInfoByHandle");
    const bool is_inside = get_root_info != NULL &&
                           SUCCEEDED(get_root_info(handle, 0, &root_id, sizeof root_id, NULL));
    (void)FreeLibrary(library);
    return is_inside;
}

bool nt_is_cloud_synced(HANDLE handle)
{
    return is_inside_env_folder(handle, L"OneDrive") ||
           is_inside_env_folder(handle, L"OneDriveConsumer") ||
           is_inside_env_folder(handle, L"OneDriveCommercial") || is_cloud_placeholder(handle) ||
           is_inside_cloud_sync_root(handle);
}
