/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The Windows implementation of web/system.h. Windows has no in-memory folder, so the runtime
 * folder is in the user's temporary folder, with an access list that admits only this user.
 */
#include "web_peer_user.h"

#include <aclapi.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "context/context.h"
#include "text.h"
#include "web/system.h"

#define DRIVE_PREFIX        "/media/"
#define RUNTIME_FOLDER_NAME L"safelight-window"
#define LABEL_MAX           32u /* the longest volume label on NTFS, in UTF-16 units */

struct web_system_features web_system_get_features(void)
{
    return (struct web_system_features){ .mount = false, .remote_keepers = false };
}

/* ---- creating the window's private folder for temporary files ---- */

/* Fails for a folder without a drive letter, which is on another computer. */
static bool get_runtime_folder_path(wchar_t wide[MAX_PATH], char path[WEB_RUNTIME_PATH_MAX])
{
    const DWORD len = GetTempPathW(MAX_PATH, wide);

    if (len < 3 || len + wcslen(RUNTIME_FOLDER_NAME) >= MAX_PATH || wide[1] != L':')
        return false;
    memcpy(wide + len, RUNTIME_FOLDER_NAME, sizeof RUNTIME_FOLDER_NAME);
    const char *windows_path = sl_windows_text_intern(sl_windows_text_to_utf8(wide));
    return (size_t)snprintf(path, WEB_RUNTIME_PATH_MAX, "%s",
                            sl_user_path_to_internal(windows_path)) < WEB_RUNTIME_PATH_MAX;
}

static bool create_private_folder(const wchar_t *folder, PSID user)
{
    DWORD
    buffer[(sizeof(ACL) + sizeof(ACCESS_ALLOWED_ACE) + SECURITY_MAX_SID_SIZE) / sizeof(DWORD)];
    ACL *acl = (ACL *)buffer;
    SECURITY_DESCRIPTOR descriptor;
    SECURITY_ATTRIBUTES attributes = { sizeof attributes, &descriptor, FALSE };

    return InitializeAcl(acl, sizeof buffer, ACL_REVISION) &&
           AddAccessAllowedAceEx(acl, ACL_REVISION, OBJECT_INHERIT_ACE | CONTAINER_INHERIT_ACE,
                                 FILE_ALL_ACCESS, user) &&
           InitializeSecurityDescriptor(&descriptor, SECURITY_DESCRIPTOR_REVISION) &&
           SetSecurityDescriptorOwner(&descriptor, user, FALSE) &&
           SetSecurityDescriptorDacl(&descriptor, TRUE, acl, FALSE) &&
           SetSecurityDescriptorControl(&descriptor, SE_DACL_PROTECTED, SE_DACL_PROTECTED) &&
           (CreateDirectoryW(folder, &attributes) || GetLastError() == ERROR_ALREADY_EXISTS);
}

/* Windows' SYSTEM account is allowed too, because it can read everything in any case. */
static bool acl_allows_only_user(ACL *acl, PSID user)
{
    for (DWORD i = 0; i < acl->AceCount; i++) {
        void *found = NULL;
        if (!GetAce(acl, i, &found))
            return false;
        ACCESS_ALLOWED_ACE *entry = found;
        if (entry->Header.AceType != ACCESS_ALLOWED_ACE_TYPE ||
            !(EqualSid(&entry->SidStart, user) ||
              IsWellKnownSid(&entry->SidStart, WinLocalSystemSid)))
            return false;
    }
    return true;
}

/* Creating the folder does not prove that it is private: it may have existed before, or be on FAT,
 * which has no access lists. */
static bool is_folder_private(const wchar_t *folder, PSID user)
{
    PSECURITY_DESCRIPTOR descriptor = NULL;
    PSID owner = NULL;
    ACL *acl = NULL;

    if (GetNamedSecurityInfoW(folder, SE_FILE_OBJECT,
                              OWNER_SECURITY_INFORMATION | DACL_SECURITY_INFORMATION, &owner, NULL,
                              &acl, NULL, &descriptor) != ERROR_SUCCESS)
        return false;
    const bool is_private =
        owner != NULL && EqualSid(owner, user) && acl != NULL && acl_allows_only_user(acl, user);
    LocalFree(descriptor);
    return is_private;
}

sl_rc web_system_open_runtime_dir(const struct sl_os *os, const char *, struct web_runtime *ret,
                                  struct sl_err *err)
{
    struct web_runtime runtime = { .dir = { os, -1 }, .on_disk = true };
    union sl_windows_user buffer;
    PSID user = sl_windows_get_process_user(GetCurrentProcess(), &buffer);
    wchar_t folder[MAX_PATH];

    if (user == NULL || !get_runtime_folder_path(folder, runtime.path) ||
        !create_private_folder(folder, user))
        return sl_fail(err, SL_E_SYSTEM, _("cannot write to the folder '%s'"), "%TMP%");
    runtime.dir.fd =
        os->open(os->self, SL_OS_CWD, runtime.path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, 0);
    if (runtime.dir.fd < 0 || !is_folder_private(folder, user)) {
        sl_web_runtime_clear(&runtime);
        return sl_fail(err, SL_E_REFUSED,
                       _("the folder '%s' is not private to your account\n"
                         "  remove it, and start Safelight again"),
                       sl_printable(runtime.path).text);
    }
    (void)SetFileAttributesW(folder, FILE_ATTRIBUTE_NOT_CONTENT_INDEXED);
    *ret = runtime;
    return SL_OK;
}

/* ---- preparing the window's web server ---- */

sl_rc web_system_prepare(const struct sl_os *os, struct sl_err *err)
{
    if (!sl_windows_peer_user_self_test(os))
        return sl_fail(err, SL_E_REFUSED,
                       _("the window does not start, because it cannot keep other accounts of this "
                         "computer out\n"
                         "  use the app page instead: safelight app"));
    /* Commands must print internal paths (/media/E/x) in their JSON, because the window's scripts
     * pass those paths back to the server. */
    if (!SetEnvironmentVariableW(L"SAFELIGHT_INTERNAL_PATHS", L"1"))
        return sl_fail_memory(err);
    return SL_OK;
}

void web_system_drive_label(const char *folder, char ret[WEB_DRIVE_TEXT])
{
    wchar_t wide[LABEL_MAX + 1];
    char label[3 * LABEL_MAX + 1];

    ret[0] = '\0';
    if (strncmp(folder, DRIVE_PREFIX, strlen(DRIVE_PREFIX)) != 0 ||
        strlen(folder) != strlen(DRIVE_PREFIX) + 1)
        return;
    const char letter = folder[strlen(DRIVE_PREFIX)];
    const wchar_t root[] = { (wchar_t)letter, L':', L'\\', L'\0' };
    if (GetVolumeInformationW(root, wide, LABEL_MAX + 1, NULL, NULL, NULL, NULL, 0) &&
        WideCharToMultiByte(CP_UTF8, 0, wide, -1, label, sizeof label, NULL, NULL) > 1)
        (void)snprintf(ret, WEB_DRIVE_TEXT, "%c: %s", letter, label);
    else
        (void)snprintf(ret, WEB_DRIVE_TEXT, "%c:", letter);
}
