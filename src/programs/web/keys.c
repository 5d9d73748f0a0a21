/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Supplies what a window cannot get from a command, because the command would ask at a terminal:
 * the available kits, homes and checklists, and suggestions and strength checks for a new
 * passphrase. It reads only names, and unlocks nothing.
 */
#include <safelight/plugged.h>

#include <stdio.h>
#include <string.h>

#include "base/raid_plan.h"
#include "crypto/secret.h"
#include "crypto/verification_code.h"
#include "home/home.h"
#include "home/passphrase_strength.h"
#include "web/internal.h"

struct listing {
    struct sl_json_pen *pen;
    const struct web_wish *wish;
    const struct sl_os *os;
};

static void write_kit(const struct listing *l, const char *path, bool clicked)
{
    sl_json_object(l->pen, NULL);
    sl_json_name(l->pen, "kit", "kit64", sl_view_of(path));
    sl_json_bool(l->pen, "clicked", clicked);
    sl_json_end(l->pen);
}

static sl_rc note_kit(void *who, const char *path, struct sl_err *)
{
    const struct listing *l = who;

    if (strcmp(path, l->wish->kit) != 0)
        write_kit(l, path, false);
    return SL_OK;
}

static void write_home(const struct listing *l, const char *path, const char *production)
{
    if (l->wish->production[0] != '\0' && strcmp(l->wish->production, production) != 0)
        return;
    sl_json_object(l->pen, NULL);
    sl_json_name(l->pen, "home", "home64", sl_view_of(path));
    sl_json_name(l->pen, "production", "production64", sl_view_of(production));
    sl_json_bool(l->pen, "own", strcmp(path, l->wish->home) == 0);
    sl_json_end(l->pen);
}

static sl_rc note_own(void *who, const char *production, struct sl_err *)
{
    const struct listing *l = who;

    write_home(l, l->wish->home, production);
    return SL_OK;
}

static sl_rc note_plugged(void *who, const struct sl_plugged_home *one, struct sl_err *)
{
    const struct listing *l = who;

    if (strcmp(one->path, l->wish->home) != 0)
        write_home(l, one->path, one->production);
    return SL_OK;
}

/* Such a key folder may have no production yet. */
static void note_checklist(const struct listing *l, const char *home)
{
    char path[SL_PATH_MAX + 1];
    struct stat st;
    int len = snprintf(path, sizeof path, "%s/setup/list.age", home);

    if (len < 0 || (size_t)len >= sizeof path ||
        l->os->fstatat(l->os->self, SL_OS_CWD, path, &st) != 0)
        return;
    sl_json_object(l->pen, NULL);
    sl_json_name(l->pen, "home", "home64", sl_view_of(home));
    sl_json_end(l->pen);
}

static sl_rc note_checklists_on(void *who, const char *disk, struct sl_err *)
{
    char home[SL_PATH_MAX + 1];
    int len = snprintf(home, sizeof home, "%s/safelight", disk);

    note_checklist(who, disk);
    if (len > 0 && (size_t)len < sizeof home)
        note_checklist(who, home);
    return SL_OK;
}

static sl_rc note_drive(void *who, const char *disk, struct sl_err *)
{
    const struct listing *l = who;
    char name[WEB_DRIVE_TEXT];

    web_system_drive(disk, name);
    if (name[0] != '\0')
        sl_json_text(l->pen, NULL, sl_view_of(name));
    return SL_OK;
}

unsigned web_keys(const struct web_asked *a)
{
    SL_AUTO_FREE(home) *home = NULL;
    const struct web *w = a->web;
    struct listing l = { a->pen, a->wish, w->os };
    const struct sl_home_at at = { .home = l.wish->home };

    if (w->job->person != NULL)
        sl_json_name(a->pen, "person", "person64", sl_view_of(w->job->person));
    sl_json_array(a->pen, "keys");
    if (l.wish->kit[0] != '\0')
        write_kit(&l, l.wish->kit, true);
    bool well = sl_home_open(w->os, at.home, false, &home, NULL) != SL_OK ||
                sl_home_productions(home, note_own, &l, NULL) == SL_OK;
    well &= sl_kit_list_near(w->sl, &at, NULL, note_kit, &l, NULL) == SL_OK;
    well &= sl_plugged_homes(w->sl, note_plugged, &l, NULL) == SL_OK;
    sl_json_end(a->pen);
    sl_json_name(a->pen, "home", "home64", sl_view_of(at.home));
    sl_json_array(a->pen, "setups");
    note_checklist(&l, at.home);
    well &= sl_plugged_folders(w->sl, note_checklists_on, &l, NULL) == SL_OK;
    sl_json_end(a->pen);
    sl_json_array(a->pen, "drives");
    well &= sl_plugged_folders(w->sl, note_drive, &l, NULL) == SL_OK;
    sl_json_end(a->pen);
    sl_json_array(a->pen, "proposed_need"); /* by the number of disks */
    for (unsigned disks = 0; disks <= SL_KEEPERS_MAX; disks++)
        sl_json_u64(a->pen, NULL, sl_proposed_need(disks));
    sl_json_end(a->pen);
    return well ? 200 : 503;
}

/* From a pipe the command takes a weak one and only warns: so the window asks first. */
unsigned web_passphrase(const struct web_asked *a)
{
    char words[SL_WORDS_BYTES];

    if (a->input.len > 0) {
        sl_json_bool(a->pen, "weak", sl_passphrase_weakness(a->input) != NULL);
        return 200;
    }
    sl_words_draw(words);
    sl_json_word(a->pen, "drawn", words);
    sl_wipe(words, sizeof words);
    return 200;
}
