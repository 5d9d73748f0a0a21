/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Entry point of safelight.exe. Prepares the arguments, the environment and the console, and calls
 * the main function of cli/main.c. A double click opens the window.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <windows.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "cli/signals.h"
#include "command_line.h"
#include "console.h"
#include "environment.h"
#include "text.h"

#define HOME_NAME  "safelight-home"
#define PATH_UNITS 32768

int sl_main(int argc, char **argv);
int wmain(void);

static const char *get_program_path(void)
{
    wchar_t wide[PATH_UNITS] = L"";

    (void)GetModuleFileNameW(NULL, wide, PATH_UNITS);
    return sl_user_path_to_internal(sl_windows_text_intern(sl_windows_text_to_utf8(wide)));
}

/* Keys and temporary files stay beside the program, so that they leave with its USB stick and not
 * with the laptop. */
static void set_portable_folders(const char *program)
{
    char *path = sl_windows_text_alloc(strlen(program) + sizeof "/" HOME_NAME);
    const char *name = strrchr(program, '/');
    const size_t len = name != NULL ? (size_t)(name - program) : 0;

    memcpy(path, program, len);
    (void)sl_windows_setenv("TMPDIR", path, false);
    memcpy(path + len, "/" HOME_NAME, sizeof HOME_NAME);
    (void)sl_windows_setenv("SAFELIGHT_HOME", path, false);
    free(path);
}

/* Sets the POSIX environment variables that the commands read, from their Windows equivalents. */
static void set_posix_environment(bool colours)
{
    (void)sl_windows_setenv("HOME", sl_windows_getenv("USERPROFILE"), true);
    (void)sl_windows_setenv("USER", sl_windows_getenv("USERNAME"), true);
    (void)sl_windows_setenv("TERM", colours ? "xterm" : "dumb", !colours);
}

/* Explorer starts a program in a new console, which disappears when the program ends. */
static bool has_own_console(void)
{
    DWORD processes[2];

    return sl_windows_is_console(GetStdHandle(STD_INPUT_HANDLE)) &&
           GetConsoleProcessList(processes, 2) == 1;
}

/* Explorer passes the full path of a kit or card that is dropped on the program. */
static bool is_dropped_path(const char *argument)
{
    const char *extension = strrchr(argument, '.');

    return argument[0] != '-' && ((extension != NULL && _stricmp(extension, ".kit") == 0) ||
                                  (argument[0] != '\0' && strncmp(argument + 1, ":\\", 2) == 0));
}

static void wait_for_enter(void)
{
    char typed[64];

    (void)sl_windows_console_prompt_secret(NULL, _("Press Enter to close this window."), typed,
                                           sizeof typed);
}

int wmain(void)
{
    static char web[] = "web";
    const bool typed_by_user = sl_windows_getenv("SAFELIGHT_INTERNAL_PATHS") == NULL;
    const bool own_console = has_own_console();
    int argc = 0;
    char **argv = sl_windows_split_command_line(sl_windows_text_to_utf8(GetCommandLineW()),
                                                typed_by_user, &argc);

    if (argv == NULL)
        return EXIT_FAILURE;
    /* An empty card reader must give an error, not a dialog. */
    (void)SetErrorMode(SEM_FAILCRITICALERRORS | SEM_NOOPENFILEERRORBOX);
    argv[0] = (char *)get_program_path();
    set_portable_folders(argv[0]);
    set_posix_environment(sl_windows_console_enable_ansi());

    const bool from_explorer = argc == 1 ? own_console : argc == 2 && is_dropped_path(argv[1]);
    if (from_explorer) {
        argv[argc++] = argv[1];
        argv[1] = web;
    }

    const int status = sl_main(argc, argv);
    if (status != 0 && from_explorer && own_console && !sl_cli_signals_stop_requested())
        wait_for_enter();
    sl_windows_console_restore();
    return status;
}
