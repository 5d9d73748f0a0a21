/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps Windows from loading a DLL from the program's folder: others can write to a USB stick. make_exe.py checks the DLLs that are loaded before this code runs.
 */
#include <windows.h>

/* Runs before the libraries' constructors. */
__attribute__((constructor(101))) static void search_system_folder_only(void)
{
    if (!SetDefaultDllDirectories(LOAD_LIBRARY_SEARCH_SYSTEM32))
        abort();
}
