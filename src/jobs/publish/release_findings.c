/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which names a release must not contain, and reports the names and location tags that its
 * files have.
 */
#include "publish/release_findings.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/path_probe.h"
#include "journal/duplicate_names.h"
#include "user_files/files.h"

/* ---- private names that must not appear in a released film ---- */
#define HOSTNAME_FILE      "/proc/sys/kernel/hostname"
#define HOSTNAME_BYTES_MAX 256u

/* Some systems have no such file. */
static sl_rc add_hostname_to_search(struct sl *sl, struct sl_name_search *search,
                                    struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) name = sl_buf_upto(HOSTNAME_BYTES_MAX);
    const struct sl_view nul = { (const uint8_t *)"", 1 };

    if (sl_path_is_absent(sl_context_os(sl), SL_OS_CWD, HOSTNAME_FILE))
        return SL_OK;
    struct sl_err cause = { 0 };
    if (sl_file_read(sl, HOSTNAME_FILE, "", &name, &cause) != SL_OK) {
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
        return SL_OK;
    }
    while (name.len > 0 && name.at[name.len - 1] <= ' ')
        name.len--;
    if (sl_buf_put(&name, nul, NULL) != SL_OK || strcmp((const char *)name.at, "localhost") == 0)
        return SL_OK;
    return sl_name_search_add(search, _("the name of this machine"), (const char *)name.at, err);
}

static sl_rc add_aliases_to_search(struct sl_journal *j, struct sl_name_search *search,
                                   struct sl_err *err)
{
    struct sl_journal_author *people = NULL;
    size_t count = 0;

    if (j == NULL)
        return SL_OK;
    sl_rc rc = sl_journal_list_authors(j, &people, &count, err);
    for (size_t i = 0; i < count && rc == SL_OK; i++)
        rc = sl_name_search_add(search, _("the name of a person"), people[i].alias, err);
    free(people);
    return rc;
}

/* RELEASE-2: the names of lockers are not searched for, because they are common words such as
 * "camera". */
static sl_rc collect_private_names(const struct sl_sign_collector *collector,
                                   const struct sl_release_make *job, struct sl_name_search *ret,
                                   struct sl_err *err)
{
    const struct sl_vault *v = collector->prod.vault;

    for (size_t i = 0; i < job->private_count; i++)
        SL_TRY(sl_name_search_add(ret, _("a name used on this machine"), job->private_strings[i],
                                  err));
    SL_TRY(add_hostname_to_search(collector->sl, ret, err));
    SL_TRY(sl_name_search_add(ret, _("the production's name in this key folder"), v->alias, err));
    for (size_t i = 0; i < v->trustee_count; i++)
        SL_TRY(sl_name_search_add(ret, _("the name of a trustee"), v->trustees[i].alias, err));
    for (size_t i = 0; i < v->successors.count; i++)
        SL_TRY(sl_name_search_add(ret, _("the name of a trustee"), v->successors.trustees[i].alias,
                                  err));
    for (size_t i = 0; i < v->keeper_count; i++)
        SL_TRY(sl_name_search_add(ret, _("the name of a keeper"), v->keepers[i].alias, err));
    return add_aliases_to_search(collector->journal, ret, err);
}

sl_rc sl_release_findings_new(const struct sl_sign_collector *collector,
                              const struct sl_release_make *job, struct sl_release_findings **ret,
                              struct sl_err *err)
{
    SL_AUTO_FREE(release_findings) *findings = calloc(1, sizeof *findings);

    SL_TRY(sl_check_alloc(findings, err));
    findings->sl = collector->sl;
    findings->although = job->although;
    sl_name_search_init(&findings->private_names);
    SL_TRY(collect_private_names(collector, job, &findings->private_names, err));
    *ret = SL_TAKE(findings);
    return SL_OK;
}

void sl_release_findings_free(struct sl_release_findings *findings)
{
    if (findings != NULL)
        sl_name_search_clear(&findings->private_names);
    free(findings);
}

/* ---- reporting what a file reveals ---- */

/* RELEASE-2: a private name in a file is an error, or only a warning with --although. */
static sl_rc report_private_name(const struct sl_release_findings *findings, const char *path,
                                 const struct sl_release_folder_search *search, struct sl_err *err)
{
    if (search->found == NULL)
        return SL_OK;
    if (!findings->although)
        return sl_fail(err, SL_E_REFUSED,
                       _("'%s' contains '%s' at byte %llu: %s\n"
                         "  publishing the file would reveal this name: create the file again "
                         "without it, or add --although to continue anyway"),
                       path, sl_printable(search->found->name).text,
                       (unsigned long long)search->offset, search->found->description);
    sl_warn(findings->sl,
            SL_TAG("release-reveals-name", .file = path,
                   .name = sl_printable(search->found->name).text),
            _("'%s' contains '%s' at byte %llu: %s; publishing the file reveals this name"), path,
            sl_printable(search->found->name).text, (unsigned long long)search->offset,
            search->found->description);
    return SL_OK;
}

static sl_rc report_location(const struct sl_release_findings *findings, const char *path,
                             struct sl_err *err)
{
    if (!findings->location.found)
        return SL_OK;
    if (!findings->although)
        return sl_fail(err, SL_E_REFUSED,
                       _("'%s' contains a location tag at byte %llu\n"
                         "  publishing the file would reveal where it was made: create the file "
                         "again without the tag, or add --although to continue anyway"),
                       path, (unsigned long long)findings->location.offset);
    sl_warn(findings->sl, SL_TAG("release-reveals-location", .file = path),
            _("'%s' contains a location tag at byte %llu; publishing the file reveals where it was "
              "made"),
            path, (unsigned long long)findings->location.offset);
    return SL_OK;
}

/* RELEASE-2: file names are published too, so they are also searched for private names. */
static sl_rc check_path_for_private_names(const struct sl_release_findings *findings,
                                          const char *path, struct sl_err *err)
{
    size_t offset = 0;
    const struct sl_name_search_term *found =
        sl_name_search_find(&findings->private_names, sl_view_of(path), &offset);

    if (found == NULL)
        return SL_OK;
    if (!findings->although)
        return sl_fail(err, SL_E_REFUSED,
                       _("the file name '%s' contains '%s': %s\n"
                         "  publishing the file would reveal this name: rename the file, or add "
                         "--although to continue anyway"),
                       path, sl_printable(found->name).text, found->description);
    sl_warn(findings->sl,
            SL_TAG("release-reveals-name", .file = path, .name = sl_printable(found->name).text),
            _("the file name '%s' contains '%s': %s; publishing the file reveals this name"), path,
            sl_printable(found->name).text, found->description);
    return SL_OK;
}

/* --although allows every finding, so the user must see all of them before she adds it. The first
 * becomes the error, and the others are warnings. */
static void keep_finding(struct sl_release_findings *findings, sl_rc rc, const struct sl_err *one)
{
    if (rc != SL_OK && findings->first.rc == SL_OK)
        findings->first = *one;
    else if (rc != SL_OK)
        sl_warn(findings->sl, NULL, "%.*s", (int)strcspn(one->text, "\n"), one->text);
}

sl_rc sl_release_findings_scan_file(struct sl_release_findings *findings,
                                    struct sl_release_folder *folder, const char *path,
                                    uint8_t sha256[SL_SHA256_BYTES], struct sl_err *err)
{
    struct sl_release_folder_search search = { .private_names = &findings->private_names,
                                               .location = &findings->location };
    struct sl_err one = { 0 };

    keep_finding(findings, check_path_for_private_names(findings, path, &one), &one);
    SL_TRY(sl_release_folder_scan_file(folder, path, &search, sha256, err));
    keep_finding(findings, report_private_name(findings, path, &search, &one), &one);
    keep_finding(findings, report_location(findings, path, &one), &one);
    return SL_OK;
}

sl_rc sl_release_findings_conclude(const struct sl_release_findings *findings, struct sl_err *err)
{
    if (findings->first.rc != SL_OK)
        return sl_fail_from(err, findings->first.rc, &findings->first);
    sl_log(findings->sl, SL_LEVEL_INFO,
           _("the files were searched only for location tags, and for the names of people, "
             "keepers, this production and this machine: they may still contain serial numbers"));
    return SL_OK;
}
