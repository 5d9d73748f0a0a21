/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stubs for the features that the app page lacks, because it has no network, no other programs and
 * no OpenSSL. Each stub fails with an error that says so. tools/modules.txt lists the files that
 * the stubs replace.
 */
#include "base/message.h"
#include "cli/cmd.h"
#include "context/context.h"
#include "crypto/secret.h"
#include "media/sandbox.h"
#include "no_servers.h"
#include "signing/browser_pages.h"
#include "testimony/export_views.h"
#include "testimony/internal.h"

/* ---- commands that do not work in a browser ---- */

static const char *not_in_browser_text(void)
{
    return "this command does not work in a browser: use the installed program\n";
}

#define UNAVAILABLE_COMMAND(name)                                                                  \
    const char *sl_cmd_##name##_help(void)                                                         \
    {                                                                                              \
        return not_in_browser_text();                                                              \
    }                                                                                              \
    sl_rc sl_cmd_##name(struct sl_cli *, struct sl_err *err)                                       \
    {                                                                                              \
        (void)sl_fail(err, SL_E_REFUSED,                                                           \
                      "'" #name "' does not work in a browser: use the installed program");        \
        return sl_set_error_kind(err, SL_E_REFUSED, "not-in-browser");                             \
    }

UNAVAILABLE_COMMAND(app)
UNAVAILABLE_COMMAND(keep)
UNAVAILABLE_COMMAND(mount)
UNAVAILABLE_COMMAND(rehearse)
UNAVAILABLE_COMMAND(web)

/* ---- testimony: timestamps need OpenSSL, and copies without metadata need FFmpeg ---- */

const bool sl_timestamp_can_verify = false;

/* Chromium holds a rename to a script's name, which would stop the export. A court must take the
 * script from elsewhere anyway. */
const char sl_record_check_sh[] = "";

static sl_rc fail_needs_linux(const char *what, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_REFUSED, SL_CODE("not-in-browser"),
                      "%s does not work in a browser: it needs Safelight on Linux", what);
}

sl_rc sl_timestamp_testimony(struct sl *, const struct sl_key_location *, struct sl_timestamped *,
                             struct sl_err *err)
{
    return fail_needs_linux("'testimony date'", err);
}

sl_rc sl_export_verify(struct sl *, const struct sl_export_verify *, sl_export_each_finding *,
                       void *, struct sl_export_verified *, struct sl_err *err)
{
    return fail_needs_linux("'testimony verify'", err);
}

sl_rc sl_timestamp_read_claimed_time(struct sl_view, const uint8_t[SL_SHA256_BYTES],
                                     struct sl_timestamp *, struct sl_err *err)
{
    return fail_needs_linux("checking a timestamp", err);
}

sl_rc sl_timestamp_verify_reply(struct sl_view, const uint8_t[SL_SHA256_BYTES], const uint8_t *,
                                struct sl_view, struct sl_timestamp *, struct sl_err *err)
{
    return fail_needs_linux("checking a timestamp", err);
}

sl_rc sl_timestamp_export_root_certificate(struct sl_view, struct sl_view, bool, struct sl_buf *,
                                           struct sl_err *err)
{
    return fail_needs_linux("checking a timestamp", err);
}

sl_rc sl_timestamp_copy_pem_certificates(struct sl_view, struct sl_buf *, struct sl_err *err)
{
    return fail_needs_linux("checking a timestamp", err);
}

sl_rc sl_testimony_check_can_scrub(struct sl *, struct sl_err *err)
{
    return fail_needs_linux("'testimony export --files'", err);
}

sl_rc sl_testimony_export_scrubbed_attachment(struct sl_testimony_record *,
                                              const struct sl_testimony_entry *,
                                              const struct sl_testimony_scrub_args *,
                                              struct sl_testimony_scrubbed_file *,
                                              struct sl_err *err)
{
    return sl_testimony_check_can_scrub(NULL, err);
}

/* ---- remote keepers, which count as unreachable ---- */

sl_rc sl_no_servers_fail(sl_rc rc, struct sl_err *err)
{
    (void)sl_fail(err, rc, "a page in a browser cannot reach servers");
    return rc == SL_E_REFUSED ? sl_set_error_kind(err, rc, "not-in-browser") : rc;
}

/* ---- the sandbox for FFmpeg, whose usual advice applies only to Debian ---- */

enum sl_media_sandbox_status sl_media_sandbox_check_ffmpeg_runs(const struct sl_os *)
{
    return SL_MEDIA_SANDBOX_NO_BWRAP;
}

const char *sl_media_sandbox_problem_text(enum sl_media_sandbox_status)
{
    return "a page in a browser cannot run FFmpeg";
}

/* No browser page can ever lock memory, so this is reported as information and not as a warning.
 * The threat model also states this limit. */
void sl_warn_if_memory_unlocked(struct sl *sl)
{
    static bool reported;

    if (!reported && !sl_secret_memory_is_locked())
        sl_log(sl, SL_LEVEL_INFO, "a browser cannot lock memory: keys may be swapped to disk");
    reported = reported || !sl_secret_memory_is_locked();
}

/* ---- constants that Meson generates for the installed program ---- */

const char sl_cli_build_text[] = "app page";
const char sl_cli_locale_dir[] = "/";

/* These embedded HTML pages are empty, so the commands that write them report that this build lacks
 * them. page/engine.py embeds voice.html and tell.html. */
const char sl_trustee_page[] = "", sl_letter_page_head[] = "", sl_letter_page_tail[] = "",
           sl_app_page_text[] = "";
