/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Scrubs HEIC pictures, of which FFmpeg reads only one tile. libheif decodes them inside the
 * sandbox, into its scratch folder, and FFmpeg encodes the primary image from there.
 */
#include <stdio.h>

#include "base/message.h"
#include "base/own.h"
#include "media/internal.h"
#include "media/scrub_internal.h"

#define INFO_MAX (1u << 20)

static sl_rc run_sandboxed_script(const struct sl_os *os, const struct sl_reporter *reporter,
                                  int file, const char *script, const char *const *args,
                                  struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CHILD child = { 0 };

    SL_TRY(sl_media_sandbox_start_script(os, script, args, file, &child, err));
    return sl_media_collect_output(os, reporter, &child, ret, err);
}

static sl_rc fail_unreadable_heic(struct sl_err *err)
{
    return sl_fail(
        err, SL_E_USAGE,
        _("heif-convert cannot read this HEIC picture. Send it from the phone as a JPEG instead"));
}

sl_rc scrub_choose_primary_heic_image(const struct sl_os *os, const struct sl_reporter *reporter,
                                      int file, struct sl_media_scrub_plan *ret, struct sl_err *err)
{
    static const char script[] = "for p in /usr/bin/heif-convert /usr/bin/heif-info; do "
                                 "[ -f $p ] && [ -x $p ] || { echo missing; exit 0; }; done; "
                                 "exec /usr/bin/heif-info " SL_MEDIA_SANDBOX_CLIP;
    SL_AUTO_CLEAR(buf) info = sl_buf_upto(INFO_MAX);
    unsigned images = 0, primary = 0;

    sl_rc rc = run_sandboxed_script(os, reporter, file, script, NULL, &info, err);
    SL_TRY(rc == SL_E_BROKEN ? fail_unreadable_heic(err) : rc);
    struct sl_view left = sl_buf_view(&info);
    if (sl_view_is(left, "missing\n"))
        return sl_fail(err, SL_E_USAGE,
                       _("a HEIC picture needs heif-convert, which is not installed: apt install "
                         "libheif-examples"));
    while (left.len > 0) { /* heif-info prints lines such as "image: 4032x3024 (id=49), primary". */
        struct sl_view line = sl_view_until(&left, '\n');
        if (!sl_view_is(sl_view_until(&line, ':'), "image"))
            continue;
        images++;
        (void)sl_view_until(&line, ',');
        primary = sl_view_is(line, " primary") ? images : primary;
    }
    if (primary == 0)
        return fail_unreadable_heic(err);
    ret->kind = SL_MEDIA_PHOTO;
    /* heif-convert numbers its files, in the order of heif-info, only if there are several. */
    if (images == 1) {
        (void)snprintf(ret->decoded_path, sizeof ret->decoded_path,
                       SL_MEDIA_SANDBOX_SCRATCH "/image.png");
        return SL_OK;
    }
    (void)snprintf(ret->decoded_path, sizeof ret->decoded_path,
                   SL_MEDIA_SANDBOX_SCRATCH "/image-%u.png", primary);
    scrub_add_note(ret, _("the file contains %u images, and only the primary one is copied"),
                   images);
    return SL_OK;
}

sl_rc scrub_reencode_heic(const struct sl_os *os, const struct sl_reporter *reporter, int file,
                          const char *const *args, struct sl_buf *ret, struct sl_err *err)
{
    static const char script[] =
        "/usr/bin/heif-convert " SL_MEDIA_SANDBOX_CLIP " " SL_MEDIA_SANDBOX_SCRATCH
        "/image.png >&2 && exec /usr/bin/ffmpeg \"$@\"";
    sl_rc rc = run_sandboxed_script(os, reporter, file, script, args, ret, err);

    return rc == SL_E_BROKEN ? fail_unreadable_heic(err) : rc;
}
