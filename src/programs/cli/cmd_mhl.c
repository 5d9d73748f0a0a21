/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight mhl: verifies a folder of footage against the checksum manifests (MHL) in it. It needs
 * no production.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_mhl_help(void)
{
    return _("verify footage against its checksum manifests (MHL)\n"
             "\n"
             "usage: safelight mhl verify [--write [--mhl-hash c4] [--accept-folders]]\n"
             "                            [--roll ROLL] DIR\n"
             "\n"
             "Reads everything under DIR once, and compares it with every ASC MHL history\n"
             "(folders named ascmhl, including nested ones) and every MHL file there. Reports\n"
             "files that are altered, missing or in no manifest. Also reports faults in the\n"
             "manifests themselves: a broken chain, or a manifest that was changed or removed.\n"
             "One mismatch fails the check, even if other manifests match. DIR is the folder\n"
             "with the footage, not the ascmhl folder. Send SIGUSR1 to see the progress.\n"
             "\n"
             "Nothing is written to DIR unless you give --write. With --low-memory, or with\n"
             "very many files, data that does not fit in memory is temporarily stored,\n"
             "encrypted, in /var/tmp.\n"
             "\n"
             "Exit 0: all listed files are present and unaltered; 4: they are not; 3: there is\n"
             "no checksum manifest; 1: all is unaltered, but --write could not record that.\n"
             "\n"
             "      --write         add the result to every ASC MHL history as a new\n"
             "                      generation; a damaged history is left unchanged\n"
             "      --mhl-hash c4   write these hashes in addition to xxh128\n"
             "      --accept-folders  write even if folders are missing or their contents\n"
             "                      differ from the manifest; the next check then expects them\n"
             "                      as they are\n"
             "      --roll ROLL     DIR was restored from this roll (camera/A001): compare\n"
             "                      with the history stored in the production, to detect a\n"
             "                      removed generation\n");
}

static sl_rc print_finding(struct sl_cli_out *o, const struct sl_mhl_finding_line *finding,
                           struct sl_err *err)
{
    struct sl_view path = { (const uint8_t *)finding->path, finding->path_bytes };
    char *name = malloc(SL_ESCAPED_BYTES(path.len));

    SL_TRY(sl_check_alloc(name, err));
    (void)sl_message_escape(path, name, SL_ESCAPED_BYTES(path.len));
    sl_cli_print(o, "'%s': %s%s%s%s\n", name, finding->description,
                 finding->detail[0] != '\0' ? " (" : "", finding->detail,
                 finding->detail[0] != '\0' ? ")" : "");
    free(name);
    return SL_OK;
}

static sl_rc show_finding(void *ctx, const struct sl_mhl_finding_line *finding, struct sl_err *err)
{
    struct sl_cli_rows *rows = ctx;

    sl_cli_erase_progress(rows->out);
    SL_TRY(print_finding(rows->out, finding, err));
    sl_json_begin_object(rows->writer, NULL);
    sl_json_put_string(rows->writer, "what", finding->what);
    sl_json_put_name(rows->writer, "path", "path64",
                     (struct sl_view){ (const uint8_t *)finding->path, finding->path_bytes });
    sl_cli_json_message(rows->writer, "detail", finding->detail);
    sl_json_end(rows->writer);
    return sl_cli_flush_if_full(rows->out, err);
}

static void write_totals_json(struct sl_json_writer *writer, const struct sl_mhl_verified *r)
{
    sl_json_put_bool(writer, "agrees", r->agrees);
    sl_json_put_u64(writer, "histories", r->histories);
    sl_json_put_u64(writer, "generations", r->generations);
    sl_json_put_u64(writer, "lists", r->lists);
    sl_json_put_u64(writer, "files", r->files);
    sl_json_put_u64(writer, "bytes", r->bytes);
    sl_json_put_u64(writer, "agreed", r->agreed);
    sl_json_put_u64(writer, "existed", r->existed);
    sl_json_put_u64(writer, "later", r->later);
    sl_json_put_u64(writer, "altered", r->altered);
    sl_json_put_u64(writer, "missing", r->missing);
    sl_json_put_u64(writer, "moved", r->moved);
    sl_json_put_u64(writer, "new", r->fresh);
    sl_json_put_u64(writer, "uncompared", r->uncompared);
    sl_json_put_u64(writer, "faults", r->faults);
    sl_json_put_u64(writer, "skipped", r->skipped);
    sl_json_put_u64(writer, "folders_agreed", r->folders_agreed);
    sl_json_put_u64(writer, "folders_altered", r->folders_altered);
    sl_json_put_u64(writer, "folders_uncompared", r->folders_uncompared);
    sl_json_put_u64(writer, "written", r->written);
    sl_json_put_u64(writer, "unwritten", r->unwritten);
}

static void print_totals(struct sl_cli_out *o, const struct sl_mhl_verified *r)
{
    const uint64_t matching = r->agreed + r->existed;

    sl_cli_print_wrapped(
        /* Missing files are listed separately, because the total counts only the files that
         * exist. */
        o,
        _("files %llu: matching %llu, altered %llu, new %llu, not compared %llu; missing %llu\n"),
        (unsigned long long)r->files, (unsigned long long)matching, (unsigned long long)r->altered,
        (unsigned long long)r->fresh, (unsigned long long)r->uncompared,
        (unsigned long long)r->missing);
    if (r->moved > 0)
        sl_cli_print_wrapped(
            o, _("files found under a different name than in the checksum manifest: %llu\n"),
            (unsigned long long)r->moved);
    if (r->existed > 0)
        sl_cli_print(o,
                     _("files that exist, but cannot be verified because the manifests list no "
                       "checksum for them: %llu\n"),
                     (unsigned long long)r->existed);
    if (r->later > 0)
        sl_cli_print(o,
                     _("matching files that are not in the first checksum manifest, and so were "
                       "compared only with later ones: %llu\n"),
                     (unsigned long long)r->later);
    if (r->folders_agreed + r->folders_altered + r->folders_uncompared > 0)
        sl_cli_print(o, _("folder checksums: matching %llu, altered %llu, not compared %llu\n"),
                     (unsigned long long)r->folders_agreed, (unsigned long long)r->folders_altered,
                     (unsigned long long)r->folders_uncompared);
    sl_cli_print_wrapped(
        o,
        _("checksum manifests: ASC MHL folders %llu, manifests in them %llu, other MHL "
          "files %llu, faults %llu\n"),
        (unsigned long long)r->histories, (unsigned long long)r->generations,
        (unsigned long long)r->lists, (unsigned long long)r->faults);
    if (r->written > 0)
        sl_cli_print(o, _("new checksum manifests (MHL) written: %llu\n"),
                     (unsigned long long)r->written);
}

sl_rc sl_cmd_mhl(struct sl_cli *c, struct sl_err *err)
{
    static const char *const subcommands[] = { "verify", NULL };
    struct sl_mhl_verify job = { 0 };
    const char *hash = NULL;
    const struct sl_cli_option options[] = {
        { "write", .flag = &job.write },
        { "mhl-hash", .text = &hash },
        { "accept-folders", .flag = &job.accept_folders },
        { "roll", .text = &job.roll, .is_path = true },
        { 0 },
    };
    struct sl_mhl_verified result = { 0 };
    unsigned subcommand = 0;

    SL_TRY(sl_cli_parse_options(c, options, err));
    if (hash != NULL && strcmp(hash, "c4") != 0)
        return sl_fail(err, SL_E_USAGE,
                       _("--mhl-hash, the extra checksum type for manifests, must be c4 (xxh128 is "
                         "always included), not '%s'"),
                       sl_cli_escape(hash).text);
    job.write_c4 = hash != NULL;
    job.at = c->at;
    if (job.write_c4 && !job.write)
        return sl_fail(
            err, SL_E_USAGE,
            _("--mhl-hash needs --write: it chooses a checksum type for the new manifest"));
    if (job.accept_folders && !job.write)
        return sl_fail(err, SL_E_USAGE,
                       _("--accept-folders needs --write: it accepts folders whose checksums have "
                         "changed by writing a new checksum manifest"));
    SL_TRY(sl_cli_parse_subcommand(c, subcommands, &subcommand, err));
    SL_TRY(sl_cli_get_args(c, 1, 1, "DIR", &job.dir, err));
    struct sl_cli_rows rows = { &c->out, sl_cli_json_begin(&c->out, "mhl"), 0 };
    sl_json_begin_array(rows.writer, "findings");
    sl_rc rc = sl_mhl_verify_tree(c->sl, &job, show_finding, &rows, &result, err);
    sl_json_end(rows.writer);
    write_totals_json(rows.writer, &result);
    if (result.histories + result.lists > 0)
        print_totals(&c->out, &result);
    return rc;
}
