/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight help: prints the list of commands, or one command's help page. Also implements
 * safelight version.
 */
#include <string.h>

#include "base/say.h"
#include "cli/cmd.h"

const char *sl_cli_help_page(void)
{
    return _("say what there is, or how a verb is used\n"
             "\n"
             "usage: safelight help [VERB]\n");
}

const char *sl_cli_version_page(void)
{
    return _("say which version this is, and how it was built\n"
             "\n"
             "usage: safelight version\n");
}

static const char *common_page(void)
{
    return _("options of every verb:\n"
             "      --home DIR                 where productions and keys live\n"
             "                                 (else $SAFELIGHT_HOME, else XDG data folder)\n"
             "      --production NAME          which one, when the home knows several\n"
             "      --passphrase-file FILE     the passphrase is the one line of FILE\n"
             "      --passphrase-fd N          ... the next line of descriptor N\n"
             "      --passphrase-command CMD   ... the one line that CMD prints\n"
             "      --low-memory               stay below 64 MiB (its limits: man safelight)\n"
             "      --limit-up RATE            to keepers over the network: bytes a second\n"
             "      --limit-down RATE          from them (like 500K or 2M)\n"
             "      --connections N            to them at a time (1 to 256)\n"
             "      --json                     results as one JSON object\n"
             "      --progress bar|json|none   how progress is told on standard error\n"
             "  -q, --quiet                    only warnings and errors\n"
             "  -v, --verbose                  details too\n"
             "  -h, --help                     this page, or that of the verb\n"
             "      --version                  program, formats, build\n");
}

/* The first line of a verb's page. */
static struct sl_view summary_of(const struct sl_cli_verb *v)
{
    const char *page = v->page();

    return (struct sl_view){ (const uint8_t *)page, strcspn(page, "\n") };
}

static void list_for_machines(struct sl_json_pen *pen)
{
    sl_json_array(pen, "verbs");
    for (size_t i = 0; sl_cli_verb_at(i) != NULL; i++) {
        sl_json_object(pen, NULL);
        sl_json_word(pen, "name", sl_cli_verb_at(i)->name);
        sl_json_text(pen, "summary", summary_of(sl_cli_verb_at(i)));
        sl_json_end(pen);
    }
    sl_json_end(pen);
    sl_json_word(pen, "page", common_page());
}

static void list_group(struct sl_cli *c, enum sl_cli_group group)
{
    sl_cli_print(&c->out, "%s:\n", sl_cli_group_title(group));
    for (size_t i = 0; sl_cli_verb_at(i) != NULL; i++) {
        const struct sl_cli_verb *v = sl_cli_verb_at(i);
        struct sl_view summary = summary_of(v);
        if (v->group == group)
            sl_cli_print(&c->out, "  %-11s %.*s\n", v->name, (int)summary.len,
                         (const char *)summary.at);
    }
}

/* Completion reads the verbs from "verbs:" on, up to the first empty line. */
static void list_verbs(struct sl_cli *c)
{
    sl_cli_print(&c->out, "%s",
                 _("safelight keeps a film out of reach of a raid\n"
                   "\n"
                   "usage: safelight [OPTION]... VERB [WORD]...\n"
                   "\n"
                   "verbs: by who types them\n"));
    for (enum sl_cli_group group = SL_CLI_ON_SET; group < SL_CLI_GROUPS; group++)
        list_group(c, group);
    sl_cli_print(&c->out, "\n%s\n%s", common_page(),
                 _("`safelight VERB --help` tells a verb's own options, `man safelight-VERB` all.\n"
                   "exit: 0 done, 1 failed, 2 usage, 3 not found, 4 damaged, 5 refused, 6 try\n"
                   "again, 7 done but not yet safe, 130 interrupted\n"));
}

sl_rc sl_cli_show_page(struct sl_cli *c, const char *verb, struct sl_err *err)
{
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "help");
    const struct sl_cli_verb *v = NULL;

    if (verb == NULL) {
        list_verbs(c);
        list_for_machines(pen);
        return SL_OK;
    }
    SL_TRY(sl_cli_find_verb(verb, &v, err));
    sl_json_word(pen, "about", verb);
    sl_json_word(pen, "page", v->page());
    sl_cli_print(&c->out, "safelight %s: %s\n%s", verb, v->page(),
                 _("Options of every verb, such as --home, --passphrase-file and --json, are\n"
                   "listed by: safelight help\n"));
    return SL_OK;
}

sl_rc sl_cli_show_version(struct sl_cli *c)
{
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "version");

    sl_cli_print(&c->out, _("safelight %s\nformats: %s\nbuild: %s\n"), SL_VERSION_TEXT,
                 SL_FORMAT_TEXT, sl_cli_build_text);
    sl_json_word(pen, "version", SL_VERSION_TEXT);
    sl_json_word(pen, "formats", SL_FORMAT_TEXT);
    sl_json_word(pen, "build", sl_cli_build_text);
    return SL_OK;
}

sl_rc sl_cli_help(struct sl_cli *c, struct sl_err *err)
{
    const char *verb = NULL;

    SL_TRY(sl_cli_read(c, NULL, err));
    SL_TRY(sl_cli_words(c, 0, 1, "[VERB]", &verb, err));
    return sl_cli_show_page(c, verb, err);
}

sl_rc sl_cli_version(struct sl_cli *c, struct sl_err *err)
{
    SL_TRY(sl_cli_read(c, NULL, err));
    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    return sl_cli_show_version(c);
}
