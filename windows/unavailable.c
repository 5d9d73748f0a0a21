/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What safelight.exe cannot do. Each of these fails before any work begins, with one sentence that
 * names the alternative.
 */
#include <safelight/record.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "keeper/internal.h"
#include "media/sandbox.h"
#include "page/app/engine/no_servers.h"

static sl_rc refuse(const char *sentence, struct sl_err *err)
{
    return sl_fail_kind(err, sl_fail(err, SL_E_REFUSED, "%s", sentence), "not-on-windows");
}

/* ---- commands ---- */

static const char *as_help(const char *sentence)
{
    static char page[512];

    (void)snprintf(page, sizeof page, "%s\n", sentence);
    return page;
}

#define UNAVAILABLE_COMMAND(name, sentence)                                                        \
    const char *sl_cli_##name##_page(void)                                                         \
    {                                                                                              \
        return as_help(sentence);                                                                  \
    }                                                                                              \
    sl_rc sl_cli_##name(struct sl_cli *, struct sl_err *err)                                       \
    {                                                                                              \
        return refuse(sentence, err);                                                              \
    }

UNAVAILABLE_COMMAND(keep, _("'keep' does not work on Windows: run the server on Linux"))
UNAVAILABLE_COMMAND(mount,
                    _("'mount' does not work on Windows: use 'safelight restore' to get the files"))

sl_rc __wrap_sl_record_date(struct sl *, const struct sl_home_at *, struct sl_record_dated *,
                            struct sl_err *err)
{
    return refuse(
        _("'record date' does not work on Windows: get the timestamps with Safelight on Linux"),
        err);
}

/* ---- options of offload ---- */

static bool is_set(const struct sl_cli_option *options, const char *name)
{
    for (; options != NULL && options->name != NULL; options++)
        if (strcmp(options->name, name) == 0)
            return *options->yes;
    return false;
}

sl_rc __real_sl_cli_read(struct sl_cli *c, const struct sl_cli_option *options, struct sl_err *err);

sl_rc __wrap_sl_cli_read(struct sl_cli *c, const struct sl_cli_option *options, struct sl_err *err)
{
    SL_TRY(__real_sl_cli_read(c, options, err));
    if (c->command == NULL || strcmp(c->command, "offload") != 0)
        return SL_OK;
    if (is_set(options, "clear"))
        return refuse(_("--clear does not work on Windows: offload without it, or use Safelight on "
                        "Linux to erase the card"),
                      err);
    if (is_set(options, "proxies"))
        return refuse(_("--proxies does not work on Windows: offload without it, or use Safelight "
                        "on Linux to make proxy clips"),
                      err);
    return SL_OK;
}

/* ---- FFmpeg, which runs only in Linux's sandbox ---- */

enum sl_cage_trouble __wrap_sl_cage_try(const struct sl_os *)
{
    return SL_CAGE_FORBIDDEN;
}

const char *__wrap_sl_cage_words(enum sl_cage_trouble)
{
    return _("Safelight cannot run FFmpeg safely on Windows: use Safelight on Linux for this");
}

/* ---- servers ---- */

sl_rc sl_no_servers(sl_rc rc, struct sl_err *err)
{
    const char *sentence =
        _("Safelight cannot reach servers on Windows: use keepers on disks, or Safelight on Linux");

    return rc == SL_E_REFUSED ? refuse(sentence, err) : sl_fail(err, rc, "%s", sentence);
}

sl_rc __real_sl_keeper_spec_read(const char *text, struct sl_keeper_info *ret, struct sl_err *err);

/* Every command that sets up, adds or moves a keeper reads its address here first. */
sl_rc __wrap_sl_keeper_spec_read(const char *text, struct sl_keeper_info *ret, struct sl_err *err)
{
    const struct sl_keeper_kind *kind = NULL;

    SL_TRY(__real_sl_keeper_spec_read(text, ret, err));
    if (sl_keeper_kind_of(ret->url, &kind, NULL) == SL_OK && kind != &sl_keeper_dir)
        return sl_no_servers(SL_E_REFUSED, err);
    return SL_OK;
}
