/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Supplies what a window cannot get from a command, because the command would ask at a terminal:
 * the available kits, homes and checklists, and suggestions and tests for a new
 * passphrase. It reads only names, and unlocks nothing.
 */
#include <safelight.h>

#include <stdio.h>
#include <string.h>

#include "base/io_error.h"
#include "base/raid_plan.h"
#include "crypto/secret.h"
#include "crypto/verification_code.h"
#include "home/home.h"
#include "home/passphrase.h"
#include "web/internal.h"

struct key_lister {
    struct sl_json_writer *writer;
    const struct web_settings *settings;
    const struct sl_os *os;
};

static void write_kit_json(const struct key_lister *lister, const char *path, bool clicked)
{
    sl_json_begin_object(lister->writer, NULL);
    sl_json_put_name(lister->writer, "kit", "kit64", sl_view_of(path));
    sl_json_put_bool(lister->writer, "clicked", clicked);
    sl_json_end(lister->writer);
}

static sl_rc write_kit_json_unless_clicked(void *ctx, const char *path, struct sl_err *)
{
    const struct key_lister *lister = ctx;

    if (strcmp(path, lister->settings->kit) != 0)
        write_kit_json(lister, path, false);
    return SL_OK;
}

static void write_home_json_unless_filtered(const struct key_lister *lister, const char *path,
                                            const char *production)
{
    if (lister->settings->production[0] != '\0' &&
        strcmp(lister->settings->production, production) != 0)
        return;
    sl_json_begin_object(lister->writer, NULL);
    sl_json_put_name(lister->writer, "home", "home64", sl_view_of(path));
    sl_json_put_name(lister->writer, "production", "production64", sl_view_of(production));
    sl_json_put_bool(lister->writer, "own", strcmp(path, lister->settings->home) == 0);
    sl_json_end(lister->writer);
}

static sl_rc write_own_production_json(void *ctx, const char *production, struct sl_err *)
{
    const struct key_lister *lister = ctx;

    write_home_json_unless_filtered(lister, lister->settings->home, production);
    return SL_OK;
}

static sl_rc write_plugged_home_json(void *ctx, const struct sl_plugged_key_folder *home,
                                     struct sl_err *)
{
    const struct key_lister *lister = ctx;

    if (strcmp(home->path, lister->settings->home) != 0)
        write_home_json_unless_filtered(lister, home->path, home->production);
    return SL_OK;
}

/* Key folders with a setup checklist are listed separately, because they may have no production
 * yet. */
static void list_home_if_has_checklist(const struct key_lister *lister, const char *home)
{
    char path[SL_PATH_MAX + 1];
    struct stat st;
    int len = snprintf(path, sizeof path, "%s/setup/list.age", home);

    if (len < 0 || (size_t)len >= sizeof path ||
        lister->os->fstatat(lister->os->self, SL_OS_CWD, path, &st) != 0)
        return;
    sl_json_begin_object(lister->writer, NULL);
    sl_json_put_name(lister->writer, "home", "home64", sl_view_of(home));
    sl_json_end(lister->writer);
}

static sl_rc list_checklists_on_disk(void *ctx, const char *disk, struct sl_err *)
{
    char home[SL_PATH_MAX + 1];
    int len = snprintf(home, sizeof home, "%s/safelight", disk);

    list_home_if_has_checklist(ctx, disk);
    if (len > 0 && (size_t)len < sizeof home)
        list_home_if_has_checklist(ctx, home);
    return SL_OK;
}

static sl_rc write_drive_label_json(void *ctx, const char *disk, struct sl_err *)
{
    const struct key_lister *lister = ctx;
    char name[WEB_DRIVE_TEXT];

    web_system_drive_label(disk, name);
    if (name[0] != '\0')
        sl_json_put_view(lister->writer, NULL, sl_view_of(name));
    return SL_OK;
}

unsigned web_handle_list_keys(const struct web_request *request)
{
    SL_AUTO_FREE(home) *home = NULL;
    const struct web_server *server = request->server;
    struct key_lister lister = { request->writer, request->settings, server->os };
    const struct sl_key_location at = { .key_folder = lister.settings->home };

    if (server->options->person != NULL)
        sl_json_put_name(request->writer, "person", "person64",
                         sl_view_of(server->options->person));
    sl_json_begin_array(request->writer, "keys");
    if (lister.settings->kit[0] != '\0')
        write_kit_json(&lister, lister.settings->kit, true);
    sl_rc rc = sl_home_open(server->os, at.key_folder, false, &home, NULL);
    if (rc == SL_OK)
        rc = sl_home_list_productions(home, write_own_production_json, &lister, NULL);
    const char *name = lister.settings->production;
    if (sl_is_io_error(rc)) /* Choosing this key shows the error, whatever its name. */
        write_home_json_unless_filtered(&lister, at.key_folder,
                                        name[0] != '\0' ? name : "safelight");
    bool ok = sl_kit_list_near(server->sl, &at, NULL, write_kit_json_unless_clicked, &lister,
                               NULL) == SL_OK;
    ok &= sl_plugged_key_folders(server->sl, write_plugged_home_json, &lister, NULL) == SL_OK;
    sl_json_end(request->writer);
    sl_json_put_name(request->writer, "home", "home64", sl_view_of(at.key_folder));
    sl_json_begin_array(request->writer, "setups");
    list_home_if_has_checklist(&lister, at.key_folder);
    ok &= sl_plugged_folders(server->sl, list_checklists_on_disk, &lister, NULL) == SL_OK;
    sl_json_end(request->writer);
    sl_json_begin_array(request->writer, "drives");
    ok &= sl_plugged_folders(server->sl, write_drive_label_json, &lister, NULL) == SL_OK;
    sl_json_end(request->writer);
    /* For each number of disks, this array suggests how many of them should be needed to restore
     * the film. */
    sl_json_begin_array(request->writer, "proposed_need");
    for (unsigned disks = 0; disks <= SL_KEEPERS_MAX; disks++)
        sl_json_put_u64(request->writer, NULL, sl_raid_propose_keepers_needed(disks));
    sl_json_end(request->writer);
    return ok ? 200 : 503;
}

/* Does the work of `safelight passphrase test`, or of `suggest` if the request has no text. */
unsigned web_handle_passphrase(const struct web_request *request)
{
    char passphrase[SL_VERIFICATION_CODE_BYTES], numbers[SL_CODE_TEXT];

    if (request->input.len > 0) {
        SL_AUTO_FREE(secret) *typed = NULL;
        bool is_generated = false;
        const bool ok = sl_secret_copy(request->input, &typed, NULL) == SL_OK &&
                        sl_passphrase_has_generated_form(typed, &is_generated, NULL) == SL_OK;
        sl_json_put_bool(request->writer, "weak", !ok || !is_generated);
        return 200;
    }
    sl_bip39_generate_passphrase(passphrase);
    sl_json_put_string(request->writer, "drawn", passphrase);
    sl_code_as_numbers(passphrase, numbers);
    sl_json_put_string(request->writer, "drawn_numbers", numbers);
    sl_wipe(numbers, sizeof numbers);
    sl_wipe(passphrase, sizeof passphrase);
    return 200;
}
