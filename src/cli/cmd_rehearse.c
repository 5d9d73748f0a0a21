/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight rehearse: simulates a production and two raids on this machine, with sample footage.
 */
#include "base/say.h"
#include "cli/cmd.h"

#define CLIP_MB_MAX 100000u

const char *sl_cli_rehearse_page(void)
{
    return _("rehearse everything on this machine, with two raids\n"
             "\n"
             "usage: safelight rehearse [--card DIR] [--dir DIR] [--keep]\n"
             "\n"
             "Makes a production of five folders of which any three suffice, with a maker,\n"
             "three trustees of whom any two open a locker, an editor and a kit; offloads a\n"
             "card made with ffmpeg, lets two raids happen and restores every byte. Then the\n"
             "film is released, and its director is forced to take it back. Touches nothing\n"
             "but its own folder, which it removes again.\n"
             "\n"
             "      --card DIR   rehearse with a copy of this card; it is only read\n"
             "      --dir DIR    work in this folder (else one in $TMPDIR or /var/tmp)\n"
             "      --keep       leave everything there\n"
             "      --clip-mb N  size of the one large clip in MB (else 300)\n");
}

sl_rc sl_cli_rehearse(struct sl_cli *c, struct sl_err *err)
{
    struct sl_rehearse job = { .tmp = c->tmp };
    struct sl_order card = { 0 };
    const struct sl_cli_option own[] = {
        { "card", .word = &job.card },
        { "dir", .word = &job.dir },
        { "keep", .yes = &job.keep },
        { "clip-mb", .number = &job.clip_mb, .most = CLIP_MB_MAX },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    if (job.card != NULL) { /* a real one, of which nothing was kept */
        sl_order_add(&card, job.card, false);
        sl_cli_order(&c->out, &card);
    }
    return sl_rehearse_all(c->sl, &job, err);
}
