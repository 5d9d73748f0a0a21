/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps Windows from loading a DLL from the program's folder: others can write to a USB stick.
 * make_exe.py checks the DLLs that are loaded before this code runs.
 */
#include <winsock2.h>

#include <iphlpapi.h>

/* The priority 101 makes this run before the libraries' constructors. */
__attribute__((constructor(101))) static void restrict_dll_search_path(void)
{
    if (!SetDefaultDllDirectories(LOAD_LIBRARY_SEARCH_SYSTEM32))
        abort();
}

/* Loads the real function from the system folder. An ordinary import would make Windows look for
 * its DLL beside the program. */
DWORD WINAPI GetExtendedTcpTable(void *table, DWORD *bytes, BOOL sorted, ULONG family,
                                 TCP_TABLE_CLASS kind, ULONG reserved)
{
    HMODULE dll = LoadLibraryExW(L"iphlpapi.dll", NULL, LOAD_LIBRARY_SEARCH_SYSTEM32);
    typeof(GetExtendedTcpTable) *function =
        dll != NULL ? (void *)GetProcAddress(dll, "GetExtendedTcpTable") : NULL;

    return function != NULL ? function(table, bytes, sorted, family, kind, reserved)
                            : ERROR_NOT_SUPPORTED;
}
