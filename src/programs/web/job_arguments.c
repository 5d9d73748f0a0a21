/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds a job's command line from its row in job_table.c and a window's values. No shell sees
 * them, and none can become an option. Paths must lead to a connected disk or into the window's
 * home.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "api/derived_keys.h"
#include "base/message.h"
#include "home/home.h"
#include "web/internal.h"

#define TEXT_MAX 16384u /* size limit of {text}, which is a reason */

struct args_builder {
    const struct web_request *request;
    struct web_run *run;
    struct sl_buf *args;
};

static bool append_text(const struct args_builder *builder, const char *text)
{
    return sl_buf_put(builder->args, sl_view_of(text), NULL) == SL_OK;
}

static bool end_arg(const struct args_builder *builder)
{
    return sl_buf_put(builder->args, (struct sl_view){ (const uint8_t *)"", 1 }, NULL) == SL_OK;
}

static bool append_arg(const struct args_builder *builder, const char *option, const char *value)
{
    return append_text(builder, option) && append_text(builder, value) && end_arg(builder);
}

bool web_path_has_no_dotdot(const char *path)
{
    for (struct sl_view rest = sl_view_of(path); rest.len > 0;)
        if (sl_view_is(sl_view_until(&rest, '/'), ".."))
            return false;
    return true;
}

/* ---- expanding the placeholders in braces ---- */

/* A prepared disk may be unplugged. No folder is created at a location that ends with its label. */
static bool is_prepared_disk(const char *location)
{
    const char *label = strrchr(location, ',');

    return location[0] == '/' && location[1] != '/' && web_path_has_no_dotdot(location) &&
           label != NULL && strncmp(label, ",prepared=", strlen(",prepared=")) == 0;
}

static bool append_keeper_args(const struct args_builder *builder)
{
    const struct sl_json *fields = builder->request->fields;
    char key[24], name[SL_PATH_MAX + 1], disk[SL_PATH_MAX + 1], device[SL_PATH_MAX + 1];
    bool ok = true;

    for (unsigned i = 0; i < SL_KEEPERS_MAX && ok; i++) {
        (void)snprintf(key, sizeof key, "keeper%u", i);
        if (!web_decode_base64_field(fields, key, name))
            return i > 0;
        (void)snprintf(key, sizeof key, "disk%u", i);
        ok = strpbrk(name, "=,") == NULL && web_decode_base64_field(fields, key, disk) &&
             (web_is_connected_disk(builder->request->server, disk) || is_prepared_disk(disk)) &&
             (i == 0 || end_arg(builder)) && append_text(builder, "--keeper=") &&
             append_text(builder, name) && append_text(builder, "=") && append_text(builder, disk);
        (void)snprintf(key, sizeof key, "device%u", i);
        if (ok && web_decode_base64_field(fields, key, device))
            ok = strchr(device, ',') == NULL && append_text(builder, ",device=") &&
                 append_text(builder, device);
    }
    return ok;
}

/* Appends the run's own path in the runtime folder. `kind` is "folder" for its mount point, "file"
 * for its output, or "text" for an input file. A text goes into a file because an argument would be
 * visible in the process list. */
static bool expand_temp_path(const struct args_builder *builder, const char *kind)
{
    const struct web_server *server = builder->request->server;
    char name[WEB_NAME_TEXT];
    struct sl_view text;

    web_run_temp_file_name(builder->run, name);
    if (strcmp(kind, "folder") == 0 &&
        server->os->mkdirat(server->os->self, server->runtime->dir.fd, name, 0700) != 0)
        return false;
    if (strcmp(kind, "text") == 0 &&
        (sl_json_get_text(builder->request->fields, "text", &text, NULL) != SL_OK ||
         text.len > TEXT_MAX || web_runtime_write_file(server->runtime, name, text, NULL) != SL_OK))
        return false;
    return append_text(builder, server->runtime->path) && append_text(builder, "/") &&
           append_text(builder, name);
}

/* Appends the path of a file that the window has sent (upload.c). `number` is "" for the first. */
static bool append_upload_path(const struct args_builder *builder, const char *number)
{
    return expand_temp_path(builder, "file") && append_text(builder, ".") &&
           append_text(builder, number[0] != '\0' ? number : "0");
}

/* Appends one argument ALIAS=FILE for each uploaded contact file. */
static bool append_contact_args(const struct args_builder *builder)
{
    char key[24], alias[SL_PATH_MAX + 1];
    bool ok = true;

    for (unsigned i = 0; i < WEB_UPLOADS_MAX && ok; i++) {
        (void)snprintf(key, sizeof key, "alias%u", i);
        if (!web_decode_base64_field(builder->request->fields, key, alias))
            return i > 0;
        ok = strpbrk(alias, "=/") == NULL && (i == 0 || end_arg(builder)) &&
             append_text(builder, alias) && append_text(builder, "=") &&
             append_upload_path(builder, key + strlen("alias"));
    }
    return ok;
}

/* The home may not exist yet when the first kit is written to it. If it cannot be created, the
 * command reports the error. */
static bool expand_home(const struct args_builder *builder)
{
    SL_AUTO_FREE(home) *home = NULL;

    (void)sl_home_open(builder->request->server->os, builder->request->settings->home, true, &home,
                       NULL);
    return append_text(builder, builder->request->settings->home);
}

/* Requires a URL scheme, which excludes a local folder and "@FILE". */
static bool is_server_url(const char *location)
{
    size_t scheme = strspn(location, "abcdefghijklmnopqrstuvwxyz3");

    return scheme > 0 && strncmp(location + scheme, "://", 3) == 0;
}

/* Parcels are read from a connected disk, or from a folder in the user's own folder. */
static bool is_allowed_parcel_source(const struct web_server *server, const char *path)
{
    const char *own = server->options->person;

    return web_is_connected_disk(server, path) ||
           (own != NULL && strncmp(path, own, strlen(own)) == 0 && path[strlen(own)] == '/' &&
            web_path_has_no_dotdot(path));
}

/* An item is a file or folder anywhere on a connected disk, or in the user's own folder. */
static bool append_item(const struct args_builder *builder, const char *path)
{
    const struct web_server *server = builder->request->server;

    return web_path_has_no_dotdot(path) &&
           (web_is_on_connected_disk(server, path) || is_allowed_parcel_source(server, path)) &&
           append_text(builder, path);
}

static bool expand_item(const struct args_builder *builder, const char *path)
{
    (void)snprintf(builder->run->name, sizeof builder->run->name, "%s", path);
    return append_item(builder, path);
}

/* Appends one argument for each of the fields item0, item1 and so on. */
static bool append_item_args(const struct args_builder *builder)
{
    char key[24], path[SL_PATH_MAX + 1];
    struct sl_view field;

    for (unsigned i = 0;; i++) {
        (void)snprintf(key, sizeof key, "item%u", i);
        if (sl_json_get_text(builder->request->fields, key, &field, NULL) != SL_OK)
            return i > 0;
        if (!web_decode_base64_field(builder->request->fields, key, path) ||
            (i > 0 && !end_arg(builder)) || !append_item(builder, path))
            return false;
    }
}

/* An empty value removes a detail from the review of a testimony. */
static bool is_cleared_detail(const struct args_builder *builder, const char *key)
{
    struct sl_view value;

    return (strcmp(key, "date") == 0 || strcmp(key, "until") == 0 || strcmp(key, "act") == 0 ||
            strcmp(key, "alias") == 0) &&
           sl_json_get_text(builder->request->fields, key, &value, NULL) == SL_OK && value.len == 0;
}

static bool expand_placeholder(const struct args_builder *builder, const char *key)
{
    const struct web_server *server = builder->request->server;
    char value[SL_PATH_MAX + 1];

    /* These fields only switch their option on. */
    if (strcmp(key, "shrink") == 0 || strcmp(key, "revoked") == 0 || strcmp(key, "new") == 0 ||
        strcmp(key, "unneeded") == 0 || strcmp(key, "anyway") == 0)
        return true;
    if (strcmp(key, "keepers") == 0)
        return append_keeper_args(builder);
    if (strcmp(key, "home") == 0)
        return expand_home(builder);
    if (strcmp(key, "folder") == 0 || strcmp(key, "file") == 0 || strcmp(key, "text") == 0)
        return expand_temp_path(builder, key);
    if (strncmp(key, "upload", strlen("upload")) == 0)
        return append_upload_path(builder, key + strlen("upload"));
    if (strcmp(key, "contacts") == 0)
        return append_contact_args(builder);
    if (strcmp(key, "items") == 0)
        return append_item_args(builder);
    if (!web_decode_base64_field(builder->request->fields, key, value))
        return is_cleared_detail(builder, key);
    if (strcmp(key, "source") == 0)
        return is_allowed_parcel_source(server, value) && append_text(builder, value);
    if (strcmp(key, "prepared") == 0)
        return is_prepared_disk(value) && append_text(builder, value);
    if (strcmp(key, "item") == 0)
        return expand_item(builder, value);
    if (strcmp(key, "server") == 0)
        return is_server_url(value) && append_text(builder, value);
    if (strcmp(key, "setup") == 0 && strcmp(value, builder->request->settings->home) == 0)
        return append_text(builder, value);
    if (strcmp(key, "stick") == 0 ||
        strcmp(key, "setup") == 0) /* These fields name a key folder, which may not exist yet. */
        return web_path_has_no_dotdot(value) && web_is_on_connected_disk(server, value) &&
               append_text(builder, value);
    if (strcmp(key, "name") == 0 && (strchr(value, '/') != NULL || !web_path_has_no_dotdot(value)))
        return false;
    /* With '=' or ',', a keeper's name could also set its location. */
    if (strcmp(key, "keeper") == 0 && strpbrk(value, "=,") != NULL)
        return false;
    if (strcmp(key, "roll") == 0 || strcmp(key, "what") == 0)
        memcpy(builder->run->name, value, sizeof value);
    if (strcmp(key, "place") == 0 && server->options->person != NULL &&
        strcmp(value, server->options->person) == 0)
        return append_text(builder, value);
    if (strcmp(key, "disk") != 0 && strcmp(key, "place") != 0)
        return append_text(builder, value);
    memcpy(builder->run->disk, value, sizeof value);
    return web_is_connected_disk(server, value) && append_text(builder, value);
}

/* An argument that ends in {each} is repeated for the fields each0, each1 and so on, if any. */
static bool append_repeated_arg(const struct args_builder *builder, struct sl_view option)
{
    char key[24], value[SL_PATH_MAX + 1];

    for (unsigned i = 0;; i++) {
        (void)snprintf(key, sizeof key, "each%u", i);
        if (!web_decode_base64_field(builder->request->fields, key, value))
            return true;
        if (sl_buf_put(builder->args, option, NULL) != SL_OK || !append_arg(builder, "", value))
            return false;
    }
}

/* An argument that ends with {name?} is left out if that field is absent or empty. */
static bool should_omit_optional_arg(const struct args_builder *builder, const char *pattern)
{
    const char *field = strrchr(pattern, '{');
    struct sl_view value = { 0 };
    char key[16];

    if (field == NULL || strchr(field, '?') == NULL)
        return false;
    (void)snprintf(key, sizeof key, "%.*s", (int)strcspn(field + 1, "?"), field + 1);
    return sl_json_get_text(builder->request->fields, key, &value, NULL) != SL_OK || value.len == 0;
}

static bool expand_arg_pattern(const struct args_builder *builder, const char *pattern)
{
    const char *each = strstr(pattern, "{each}");

    if (should_omit_optional_arg(builder, pattern))
        return true;
    if (each != NULL)
        return append_repeated_arg(
            builder, (struct sl_view){ (const uint8_t *)pattern, (size_t)(each - pattern) });
    for (struct sl_view rest = sl_view_of(pattern); rest.len > 0;) {
        struct sl_view literal = sl_view_until(&rest, '{'), field = sl_view_until(&rest, '}');
        char key[16];
        if (sl_buf_put(builder->args, literal, NULL) != SL_OK)
            return false;
        if (field.len == 0)
            break;
        field = sl_view_until(&field, '?');
        (void)snprintf(key, sizeof key, "%.*s", (int)field.len, field.at);
        if (!expand_placeholder(builder, key))
            return false;
    }
    return end_arg(builder);
}

/* ---- appending the options that select the kit or key folder ---- */

static bool is_allowed_key_path(const struct web_request *request, const char *path)
{
    const struct web_settings *settings = request->settings;
    size_t len = strlen(settings->home);

    if (strcmp(path, settings->kit) == 0 || strcmp(path, settings->home) == 0)
        return true;
    if (strncmp(path, settings->home, len) == 0 && path[len] == '/')
        return web_path_has_no_dotdot(path + len);
    return web_path_has_no_dotdot(path) && web_is_on_connected_disk(request->server, path);
}

static bool append_key_args(const struct args_builder *builder)
{
    const struct web_request *request = builder->request;
    char production[SL_PATH_MAX + 1], *key_path = builder->run->key_path;

    if (web_decode_base64_field(request->fields, "kit", key_path))
        return is_allowed_key_path(request, key_path) &&
               append_arg(builder, "--home=", request->settings->home) &&
               append_arg(builder, "--kit=", key_path);
    return web_decode_base64_field(request->fields, "home", key_path) &&
           is_allowed_key_path(request, key_path) &&
           web_decode_base64_field(request->fields, "production", production) &&
           append_arg(builder, "--home=", key_path) &&
           append_arg(builder, "--production=", production);
}

static bool append_derived_keys_option(const struct args_builder *builder)
{
    char count[16];

    web_derived_keys_select(builder->request, builder->run);
    (void)snprintf(count, sizeof count, "%u", builder->run->keys.count);
    return !builder->run->keys.exchanges ||
           append_arg(builder, "--" SL_DERIVED_KEYS_OPTION "=", count);
}

/* Always names a source for the passphrase. Otherwise the command would ask for it at a terminal
 * that nobody watches. */
static bool append_common_options(const struct args_builder *builder)
{
    const struct web_settings *settings = builder->request->settings;
    bool use_stdin = builder->request->input.len > 0 || settings->passphrase_option[0] == '\0';
    bool ok =
        append_arg(builder, "--json", "") && append_arg(builder, "--progress=json", "") &&
        append_arg(builder, use_stdin ? "--passphrase-fd=0" : settings->passphrase_option, "") &&
        append_derived_keys_option(builder);

    for (unsigned i = 0; i < WEB_EXTRA_OPTIONS_MAX && ok; i++)
        ok = settings->extra_options[i][0] == '\0' ||
             append_arg(builder, settings->extra_options[i], "");
    return ok && ((builder->run->job->flags & WEB_KEYLESS) != 0 || append_key_args(builder));
}

bool web_job_build_command(const struct web_request *request, struct web_run *run,
                           struct sl_buf *args)
{
    const struct args_builder builder = { request, run, args };
    struct sl_view name;

    if (sl_json_get_text(request->fields, "errand", &name, NULL) != SL_OK)
        return false;
    run->job = web_job_find(name);
    if (run->job == NULL)
        return false;
    const char *const *patterns = run->job->args;
    bool ok = append_arg(&builder, request->server->options->program, "") &&
              append_arg(&builder, patterns[0], "") && append_common_options(&builder);
    /* A row that fills the array has no NULL at its end. The compiler warns of a longer row. */
    for (size_t i = 1; ok && i < sizeof run->job->args / sizeof *patterns && patterns[i] != NULL;
         i++)
        ok = expand_arg_pattern(&builder, patterns[i]);
    return ok;
}
