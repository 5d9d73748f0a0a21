/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight hand-over: encrypts a clip, a folder or a roll for someone who has no access to the
 * production.
 */
#include <getopt.h>
#include <safelight/page.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/print_cut.h"

const char *sl_cli_hand_over_page(void)
{
    return _("encrypt clips for a person to open in a browser\n"
             "\n"
             "usage: safelight hand-over WHAT... --to CONTACT --out FILE [OPTIONS]\n"
             "       safelight hand-over [WHAT...] --used-in CUT --to CONTACT --out FILE\n"
             "\n"
             "WHAT is a roll (camera/A001-proxies), a file or folder in it, a clip's name\n"
             "(C0001) or a pattern, as for `safelight restore`. It is encrypted while it is\n"
             "restored, so no unencrypted copy is written to disk. FILE appears only after\n"
             "every byte has been verified against the original from the card. It is an age\n"
             "file, and only the owner of the contact file CONTACT can decrypt it. The page\n"
             "safelight.html shows or saves it. If it is too large for a browser, use\n"
             "`age -d -i KEYS FILE`.\n"
             "\n"
             "More than one file becomes a tar archive, which a double click unpacks. If it is\n"
             "too large for a browser, it is split into more files (FILE-2 and so on), each of\n"
             "which can be decrypted alone. On standard output (--out -) it is not split.\n"
             "\n"
             "      --to CONTACT  the recipient's contact file; compare its verification code\n"
             "                    with them aloud\n"
             "      --out FILE    the encrypted file to write; it must not exist\n"
             "      --used-in CUT\n"
             "                    only the clips that this cut uses; can be repeated\n"
             "      --dry-run     show what would be written; write nothing\n"
             "      --revoked     include data written with a key after it was revoked\n");
}

/* The cuts, or else the arguments, as one text. */
static struct sl_cli_shown show_selection(const struct sl_hand_over *job)
{
    const char *const *names = job->used_in_count > 0 ? job->used_in : job->words;
    const size_t count = job->used_in_count > 0 ? job->used_in_count : job->word_count;
    char text[SL_PATH_MAX + 1] = "";

    for (size_t i = 0, used = 0; i < count; i++, used = strlen(text))
        (void)snprintf(text + used, sizeof text - used, "%s%s", i > 0 ? ", " : "", names[i]);
    return sl_cli_show(text);
}

static void print(struct sl_cli *c, const struct sl_hand_over *job, const struct sl_handed_over *h)
{
    struct sl_cli_shown clip = show_selection(job), out = sl_cli_show(job->out);

    if (h->tars > 0)
        sl_cli_print(&c->out,
                     job->dry_run
                         ? _("would encrypt '%s' (files %llu, %s) for '%s', into the file '%s'\n")
                         : _("'%s' (files %llu, %s) is encrypted for '%s', in the file '%s'\n"),
                     clip.text, (unsigned long long)h->files, sl_amount_of(h->bytes).text,
                     h->to.name, out.text);
    else
        sl_cli_print(&c->out,
                     job->dry_run ? _("would encrypt '%s' (%s) for '%s', into the file '%s'\n")
                                  : _("'%s' (%s) is encrypted for '%s', in the file '%s'\n"),
                     clip.text, sl_amount_of(h->bytes).text, h->to.name, out.text);
    for (unsigned i = 1; i < h->tars; i++) {
        char name[SL_PATH_MAX + 1];
        sl_handed_name(job->out, i, name, sizeof name);
        sl_cli_print(&c->out, _("  the encrypted clips continue in the file '%s'\n"),
                     sl_cli_show(name).text);
    }
    sl_cli_print_words(&c->out, _("verification code (contact file):"), h->to.words);
    sl_cli_print_compare(&c->out, _("Before you send the encrypted file, call the recipient. Make "
                                    "sure that you recognise their voice."));
    if (!h->page_opens)
        sl_cli_sentence(
            &c->out,
            _("A browser can decrypt at most %s. This clip needs a computer with the program age:\n"
              "  age -d -i KEYS -o CLIP FILE\n"),
            sl_amount_of(SL_PAGE_CLIP_MAX).text);
}

static void show(struct sl_cli *c, const struct sl_hand_over *job, const struct sl_handed_over *h,
                 bool done)
{
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "hand-over");

    if (done)
        print(c, job, h);
    if (done) {
        sl_cli_pen_name(pen, "out", "out64", job->out);
        sl_json_bool(pen, "dry_run", job->dry_run);
        sl_cli_pen_name(pen, "name", "name64", h->to.name);
        sl_cli_pen_words(pen, "words", h->to.words);
        sl_json_word(pen, "recipient", h->to.recipient);
        sl_json_u64(pen, "bytes", h->bytes);
        sl_json_u64(pen, "sealed_bytes", h->sealed_bytes);
        sl_json_bool(pen, "page_opens", h->page_opens);
        sl_json_u64(pen, "files", h->files);
        if (h->tars > 0) {
            sl_json_array(pen, "outs");
            for (unsigned i = 0; i < h->tars; i++) {
                char name[SL_PATH_MAX + 1];
                sl_handed_name(job->out, i, name, sizeof name);
                sl_json_object(pen, NULL);
                sl_cli_pen_name(pen, "out", "out64", name);
                sl_json_end(pen);
            }
            sl_json_end(pen);
        }
        sl_json_u64(pen, "elapsed_ms", h->restored.elapsed_ms);
    }
    sl_cli_keepers_json(pen, h->restored.keepers, h->restored.keeper_count);
}

sl_rc sl_cli_hand_over(struct sl_cli *c, struct sl_err *err)
{
    SL_AUTO_CLEAR(cut_report) report = { 0 };
    struct sl_handed_over handed = { 0 };
    struct sl_hand_over job = { 0 };
    const struct sl_cli_option own[] = {
        { "to", .word = &job.to },
        { "out", .word = &job.out },
        { "dry-run", .yes = &job.dry_run },
        { "revoked", .yes = &job.revoked },
        { "used-in", .list = &job.used_in, .count = &job.used_in_count },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    if (job.used_in_count == 0 || optind < c->argc)
        SL_TRY(sl_cli_all_words(c, "WHAT", &job.words, &job.word_count, err));
    SL_TRY(sl_cli_take_stdout(&c->out, job.out, err));
    job.at = c->at;
    sl_rc rc = sl_hand_over_cut(c->sl, &job, &handed, &report, err);
    sl_cli_bar_off(&c->out);
    if (report.file_count > 0 && rc != SL_E_CANCELLED)
        sl_cli_print_cut(&c->out, sl_cli_pen(&c->out, "hand-over"), &report, !job.dry_run);
    if (handed.written || handed.restored.keeper_count > 0)
        show(c, &job, &handed, handed.written);
    return rc;
}
