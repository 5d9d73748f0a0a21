/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The first steps of a sandboxed helper program, before it reads any untrusted byte.
 */
#include <stdlib.h>
#include <string.h>

#include "base/locale_folder.h"
#include "base/message.h"
#include "sandbox/confine.h"
#include "sandbox/hello.h"
#include "sandbox/sockets.h"

static void set_message_language(const char *language)
{
    struct sl_program_paths paths;

    sl_program_paths_find(&paths);
    (void)setenv("LANGUAGE", language, 1);
    (void)sl_locale_folder_load(sl_os_real(), LC_MESSAGES, paths.locale);
    (void)bindtextdomain(SL_TEXT_DOMAIN, paths.catalogues);
    (void)bind_textdomain_codeset(SL_TEXT_DOMAIN, "UTF-8");
}

bool sl_hello_start_sandboxed(void)
{
    struct sl_hello theirs;

    if (!sl_socket_receive_all(SL_HELPER_SOCKET, (uint8_t *)&theirs, sizeof theirs))
        return false;
    theirs.language[sizeof theirs.language - 1] = '\0';
    if (theirs.language[0] != '\0')
        set_message_language(theirs.language);
    /* Creating the reply also makes gettext open the translations, which it cannot do in the
     * sandbox. */
    struct sl_hello ours = sl_hello_create(false);
    ours.confined = sl_sandbox_enter();
    return sl_socket_send_all(SL_HELPER_SOCKET,
                              (struct sl_view){ (const uint8_t *)&ours, sizeof ours }) &&
           ours.confined && memcmp(theirs.build_id, ours.build_id, sizeof ours.build_id) == 0;
}
