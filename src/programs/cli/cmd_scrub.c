/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight scrub: copies media files without their metadata, and warns about what remains in the
 * copies.
 */
#include <safelight.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_scrub_help(void)
{
    return _("copy pictures, video and sound without their metadata\n"
             "\n"
             "usage: safelight scrub FILE... --out DIR [--picture N] [--sound N] [--dry-run]\n"
             "\n"
             "The copies contain no location, time, camera, serial numbers, comments or names.\n"
             "Each file is decoded and encoded again, and nothing else is carried over. The\n"
             "copies are named 1.jpg, 2.mp4, 3.m4a, in the order of the files, and all have\n"
             "the same date. A copy appears only after it has been read back and found free of\n"
             "metadata. The originals are not changed. No production is needed.\n"
             "\n"
             "Everything that can be seen or heard remains: faces, voices, documents, the hum\n"
             "of mains electricity, and the noise pattern of the camera's sensor. Watch and\n"
             "listen to a copy before you show it.\n"
             "\n"
             "A copy contains only what a player shows and plays: no disabled track, and\n"
             "nothing that is cropped, cut or transparent. If it is unclear which track plays,\n"
             "the file is refused and its tracks are listed for you to choose from.\n"
             "\n"
             "PDF and office files are not copied; the message says what to do instead. scrub\n"
             "needs ffmpeg and bubblewrap, and heif-convert (libheif-examples) for HEIC\n"
             "pictures.\n"
             "\n"
             "      --out DIR     a new or empty folder for the copies\n"
             "      --picture N   copy video track N of each video, counted from 1; or none\n"
             "      --sound N     copy sound track N, counted from 1; or none\n"
             "      --dry-run     show what would be copied; write nothing\n");
}

struct scrub_output {
    struct sl_cli_rows rows;
    bool dry_run;
};

static void print_scrubbed_file(struct sl_cli_out *o, const struct sl_scrubbed_file *f,
                                bool dry_run)
{
    struct sl_cli_safe_text file = sl_cli_escape(f->file);

    if (f->why_not[0] != '\0')
        sl_cli_warn(o, SL_CAUSE(SL_MESSAGE_AS_ERROR(f->why_not)), _("'%s' was not copied: %s"),
                    file.text, f->why_not);
    else if (dry_run)
        sl_cli_print(o, _("would copy '%s': %s\n"), file.text, f->name);
    else
        sl_cli_print(o, _("'%s': %s (%s)\n"), file.text, f->name,
                     sl_amount_format_bytes(f->bytes).text);
    for (size_t i = 0; i < sizeof f->notes / sizeof *f->notes && f->notes[i][0] != '\0'; i++)
        sl_cli_warn(o, NULL, "'%s': %s", file.text, f->notes[i]);
}

static sl_rc show_scrubbed_file(void *ctx, const struct sl_scrubbed_file *f, struct sl_err *err)
{
    struct scrub_output *output = ctx;
    struct sl_json_writer *writer = output->rows.writer;

    sl_cli_erase_progress(output->rows.out);
    print_scrubbed_file(output->rows.out, f, output->dry_run);
    sl_json_begin_object(writer, NULL);
    sl_cli_json_name(writer, "file", "file64", f->file);
    sl_json_put_string(writer, "kind", f->kind);
    sl_json_put_string(writer, "name", f->name);
    sl_json_put_u64(writer, "bytes", f->bytes);
    sl_json_put_u64(writer, "frames", f->frames);
    sl_cli_json_message(writer, "why_not", f->why_not);
    sl_json_put_bool(writer, "sound", f->sound);
    sl_json_begin_array(writer, "notes");
    for (size_t i = 0; i < sizeof f->notes / sizeof *f->notes && f->notes[i][0] != '\0'; i++)
        sl_cli_json_message(writer, NULL, f->notes[i]);
    sl_json_end(writer);
    sl_json_end(writer);
    return sl_cli_flush_if_full(output->rows.out, err);
}

/* This warning appears in every run, because users may think that a file without metadata reveals
 * nothing. */
static void show_what_scrub_cannot_remove(struct sl_cli_out *o, struct sl_json_writer *writer)
{
    static const char *const risks[] = { "faces", "voices", "papers", "hum", "sensor" };

    sl_cli_print_wrapped(
        o, _("The copies still contain faces, voices, readable documents, the hum of "
             "mains electricity (which reveals the time) and the sensor's noise pattern "
             "(which identifies the camera). Watch and listen before you show them.\n"));
    sl_json_begin_array(writer, "stays");
    for (size_t i = 0; i < sizeof risks / sizeof *risks; i++)
        sl_json_put_string(writer, NULL, risks[i]);
    sl_json_end(writer);
}

static sl_rc parse_track_option(const char *option, const char *value, unsigned *ret,
                                struct sl_err *err)
{
    if (value == NULL)
        return SL_OK;
    uint64_t number = sl_view_number(sl_view_of(value));
    if (strcmp(value, "none") == 0)
        *ret = SL_SCRUB_NO_TRACK;
    else if (number >= 1 && number < SL_SCRUB_NO_TRACK)
        *ret = (unsigned)number;
    else
        return sl_fail(err, SL_E_USAGE, _("%s takes a track number from 1, or none, not '%s'"),
                       option, sl_cli_escape(value).text);
    return SL_OK;
}

sl_rc sl_cmd_scrub(struct sl_cli *c, struct sl_err *err)
{
    struct scrub_output output = { .rows = { .out = &c->out } };
    struct sl_scrubbed result = { 0 };
    struct sl_scrub job = { 0 };
    const char *picture = NULL, *sound = NULL;
    const struct sl_cli_option options[] = {
        { "out", .text = &job.out, .is_path = true },
        { "picture", .text = &picture },
        { "sound", .text = &sound },
        { "dry-run", .flag = &job.dry_run, .is_dry_run = true },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_one_or_more_args(c, "FILE...", &job.files, &job.file_count, err));
    SL_TRY(parse_track_option("--picture", picture, &job.picture_track, err));
    SL_TRY(parse_track_option("--sound", sound, &job.sound_track, err));
    output.dry_run = job.dry_run;
    output.rows.writer = sl_cli_json_begin(&c->out, "scrub");
    sl_json_begin_array(output.rows.writer, "files");
    sl_rc rc = sl_scrub_files(c->sl, &job, show_scrubbed_file, &output, &result, err);
    sl_cli_erase_progress(&c->out);
    sl_json_end(output.rows.writer);
    sl_cli_json_name(output.rows.writer, "out", "out64", job.out);
    sl_json_put_bool(output.rows.writer, "dry_run", job.dry_run);
    sl_json_put_u64(output.rows.writer, "made", result.made);
    sl_json_put_u64(output.rows.writer, "left_out", result.left_out);
    if (result.made > 0)
        show_what_scrub_cannot_remove(&c->out, output.rows.writer);
    return rc;
}
