/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The table of all jobs that a window can request, each with its command line. A window supplies
 * only the values in braces. No shell sees them, and none can become an option. Paths must lead to
 * a connected disk or into the window's home.
 *
 * Some jobs use a command's second name (`open`, `order`, `record`). The name appears in the job's
 * result as "verb", which must stay the same between releases.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/home.h"
#include "web/internal.h"

#define TEXT_MAX 16384u /* a person's card, or a reason */

static const struct web_errand ERRANDS[] = {
    /* on set */
    { "cards", WEB_KEYLESS, { "cards" } },
    { "unlock", WEB_UNLOCKS, { "locker", "list" } },
    { "status", 0, { "status" } },
    { "offload", WEB_SHARED | WEB_CARD, { "offload", "--to={locker}", "--roll={roll}", "{disk}" } },
    { "guided-offload",
      WEB_SHARED | WEB_CARD | WEB_GUIDED,
      { "offload", "--unplug", "--to={locker}", "--roll={roll}", "{disk}" } },
    { "send", WEB_SHARED, { "send" } },
    /* the first evening */
    { "test-disk", WEB_KEYLESS, { "cards", "--test={disk}" } },
    { "init",
      WEB_KEYLESS,
      { "init", "--home={disk}/safelight", "{keepers}", "--need={need}", "--locker=camera", "--",
        "{name}" } },
    { "copy", 0, { "home", "abroad", "--out={disk}/safelight", "--new-passphrase-fd=0" } },
    { "way-back", 0, { "person", "words", "--way-back" } },
    { "words", 0, { "person", "words" } },
    { "test-words", 0, { "person", "words", "--test", "--words-fd=0" } },
    { "kit", 0, { "kit", "--out={home}/{name}.kit", "--new-passphrase-fd=0", "--", "{locker}" } },
    /* the checklist */
    { "setup-show", WEB_KEYLESS, { "setup", "show", "--home={setup}" } },
    { "setup-start",
      WEB_KEYLESS,
      { "setup", "start", "--home={setup}", "--situation={situation}", "--", "{name}" } },
    { "setup-set",
      WEB_KEYLESS,
      { "setup", "set", "--home={setup}", "--need={need?}", "--quorum={quorum?}",
        "--lockers={lockers?}" } },
    { "setup-person",
      WEB_KEYLESS,
      { "setup", "person", "--home={setup}", "--role={role?}", "--language={language?}", "--",
        "{who}" } },
    { "setup-disk",
      WEB_KEYLESS,
      { "setup", "keeper", "--home={setup}", "--labels={labels?}", "--", "{keeper}={disk}" } },
    { "setup-friend",
      WEB_KEYLESS,
      { "setup", "keeper", "--home={setup}", "--language={language?}", "--labels={labels?}", "--",
        "{keeper}" } },
    { "setup-remove", WEB_KEYLESS, { "setup", "remove", "--home={setup}", "--", "{who}" } },
    { "setup-take",
      WEB_KEYLESS | WEB_PIPED,
      { "setup", "take", "--home={setup}", "--for={who?}", "-" } },
    { "setup-replace",
      WEB_KEYLESS | WEB_PIPED,
      { "setup", "take", "--home={setup}", "--replace", "--for={who}", "-" } },
    { "setup-create", WEB_KEYLESS, { "setup", "create", "--home={setup}" } },
    { "setup-message", WEB_KEYLESS, { "setup", "message", "--home={setup}", "--", "{who}" } },
    { "setup-file",
      WEB_KEYLESS | WEB_PAGE,
      { "setup", "message", "--home={setup}", "--out={file}", "--", "{who}" } },
    { "setup-sent", WEB_KEYLESS, { "setup", "sent", "--home={setup}", "--", "{who}" } },
    { "setup-confirm", WEB_KEYLESS, { "setup", "confirm", "--home={setup}", "--", "{who}" } },
    { "setup-differ", WEB_KEYLESS, { "setup", "differ", "--home={setup}", "--", "{who}" } },
    { "setup-restart", WEB_KEYLESS, { "setup", "restart", "--home={setup}" } },
    { "setup-close", WEB_KEYLESS, { "setup", "close", "--home={setup}" } },
    /* the film */
    { "rolls", 0, { "ls" } },
    { "files", 0, { "ls", "-r", "--", "{what}" } },
    { "search", 0, { "ls", "--", "{pattern}" } },
    { "mount", WEB_MOUNT, { "mount", "{folder}" } },
    { "restore", WEB_SHARED, { "restore", "--", "{what}", "{disk}/{name}" } },
    { "try-proxies", 0, { "restore", "--dry-run", "--proxies", "--", "{file}" } },
    { "restore-proxies", WEB_SHARED, { "restore", "--proxies", "--", "{disk}" } },
    { "try-cut", 0, { "restore", "--dry-run", "--used-in={upload}", "--", "{file}" } },
    { "restore-cut", WEB_SHARED, { "restore", "--used-in={upload}", "--", "{disk}" } },
    { "try-seal",
      0,
      { "hand-over", "--dry-run", "--to={text}", "--out={place}/{name}", "--", "{what}" } },
    { "seal", WEB_SHARED, { "hand-over", "--to={text}", "--out={place}/{name}", "--", "{what}" } },
    { "ask", 0, { "open", "--again", "--reason-file={text}", "--", "{locker}" } },
    { "collect", 0, { "open", "--", "{locker}" } },
    { "ask-by-file",
      WEB_PAGE,
      { "open", "--again", "--reason-file={upload}", "--out={file}", "--", "{locker}" } },
    { "request-file", WEB_PAGE, { "open", "--out={file}", "--", "{locker}" } },
    { "take-answers", 0, { "open", "--in={upload}", "--", "{locker}" } },
    /* health */
    { "repair", WEB_SHARED, { "repair" } },
    { "try-add-keeper", 0, { "keeper", "add", "--dry-run", "--", "{keeper}={disk}" } },
    { "add-keeper", WEB_SHARED, { "keeper", "add", "--", "{keeper}={disk}" } },
    { "fill-keeper", WEB_SHARED, { "keeper", "fill", "--quick", "--", "{keeper}" } },
    { "give-up-roll", 0, { "repair", "--lost={id}" } },
    { "trust-roll", 0, { "kit", "believe", "--", "{id}" } },
    { "reject-roll", 0, { "kit", "believe", "--reject", "--", "{id}" } },
    { "lose-keeper", 0, { "keeper", "lost", "--", "{keeper}" } },
    { "people", 0, { "person", "list" } },
    { "kits", 0, { "kit", "list" } },
    { "try-seized", 0, { "seized", "--dry-run", "--", "{holder}" } },
    { "seized", 0, { "seized", "--locker={each}", "--", "{holder}" } },
    /* the team */
    { "keeper-list", 0, { "keeper", "list" } },
    { "new-credentials", WEB_PIPED, { "keeper", "move", "--access=literal:-", "--", "{keeper}" } },
    { "revoke-person", 0, { "person", "revoke", "--", "{holder}" } },
    { "revoke-kit", 0, { "kit", "revoke", "--", "{holder}" } },
    { "grant", 0, { "locker", "grant", "--", "{locker}", "{contacts}" } },
    { "take-acceptance", 0, { "acks", "--", "{upload}" } },
    { "kit-here",
      0,
      { "kit", "--out={home}/{name}.kit", "--new-passphrase-fd=0", "--", "{each}" } },
    { "kit-on-stick",
      0,
      { "kit", "--out={disk}/{name}.kit", "--new-passphrase-fd=0", "--", "{each}" } },
    { "kit-as-file",
      WEB_PAGE,
      { "kit", "--out={file}", "--name={name}", "--new-passphrase-fd=0", "--", "{each}" } },
    /* remote keepers; a pasted address may contain a password, so it is piped too */
    { "read-address",
      WEB_KEYLESS | WEB_PIPED,
      { "keeper", "try", "--kind={kind?}", "--account={account?}", "--folder={path?}", "@-" } },
    { "test-server",
      WEB_KEYLESS | WEB_PIPED,
      { "keeper", "try", "--access=literal:-", "{server}" } },
    { "test-server-with-key", WEB_PIPED, { "keeper", "try", "--access=literal:-", "{server}" } },
    { "add-server",
      WEB_SHARED | WEB_PIPED,
      { "keeper", "add", "--access=literal:-", "--", "{keeper}={server}" } },
    { "setup-server",
      WEB_KEYLESS | WEB_PIPED,
      { "setup", "keeper", "--home={setup}", "--access=literal:-", "--", "{keeper}={server}" } },
    /* for others */
    { "trustee-page", WEB_KEYLESS | WEB_PAGE, { "trustee", "page", "--out={file}" } },
    { "app-page", WEB_KEYLESS | WEB_PAGE, { "app", "--out={file}" } },
    { "tell-page", WEB_PAGE, { "record", "page", "--locker=notes", "--out={file}" } },
    /* members and trustees */
    { "contact",
      WEB_KEYLESS | WEB_PAGE,
      { "person", "new", "--home={stick}", "--name={called}", "--out={file}" } },
    { "identify", WEB_KEYLESS | WEB_PIPED, { "identify", "--", "-" } },
    { "restore-key",
      WEB_KEYLESS,
      { "person", "restore", "--home={stick}", "--keeper={disk}", "--words-fd=0" } },
    { "restore-contact",
      WEB_KEYLESS | WEB_PAGE,
      { "person", "restore", "--home={stick}", "--name={called}", "--out={file}",
        "--words-fd=0" } },
    { "show-contact", WEB_KEYLESS, { "person", "show", "--", "{upload}" } },
    { "invite", WEB_PAGE, { "invite", "--out={file}", "--grant={each}", "--", "{contacts}" } },
    { "try-join-member",
      WEB_KEYLESS,
      { "person", "accept", "--home={stick}", "--dry-run", "{upload}" } },
    { "join-member", WEB_KEYLESS, { "person", "accept", "--home={stick}", "--yes", "{upload}" } },
    { "join-member-by-mail",
      WEB_KEYLESS,
      { "person", "accept", "--home={stick}", "--yes", "--mail={upload1}", "{upload}" } },
    { "try-join-trustee",
      WEB_KEYLESS,
      { "trustee", "accept", "--home={stick}", "--dry-run", "{upload}" } },
    { "join-trustee", WEB_KEYLESS, { "trustee", "accept", "--home={stick}", "--yes", "{upload}" } },
    { "join-trustee-by-mail",
      WEB_KEYLESS,
      { "trustee", "accept", "--home={stick}", "--yes", "--mail={upload1}", "{upload}" } },
    { "take-share", 0, { "trustee", "accept" } },
    { "verify-share", 0, { "trustee", "verify" } },
    { "acceptance-file",
      WEB_KEYLESS | WEB_PAGE,
      { "trustee", "accept", "--home={stick}", "--yes", "--out={file}", "{upload}" } },
    { "try-approve-file",
      0,
      { "approve", "--dry-run", "--vouch", "--in={upload}", "--out={file}", "--", "{id}" } },
    { "approve-file",
      WEB_PAGE,
      { "approve", "--yes", "--vouch", "--in={upload}", "--out={file}", "--", "{id}" } },
    { "refuse-file", WEB_PAGE, { "refuse", "--in={upload}", "--out={file}", "--", "{id}" } },
    { "requests", 0, { "requests" } },
    { "try-approve", 0, { "approve", "--dry-run", "--", "{id}" } },
    { "approve", 0, { "approve", "--yes", "--", "{id}" } },
    { "try-sign-anyway", 0, { "approve", "--dry-run", "--now", "--vouch", "--", "{id}" } },
    { "sign-anyway", 0, { "approve", "--yes", "--now", "--vouch", "--", "{id}" } },
    { "refuse", 0, { "refuse", "--", "{id}" } },
    { "motions", 0, { "order" } },
    { "try-propose-administrator", 0, { "order", "maker", "--dry-run", "--", "{contacts}" } },
    { "propose-administrator", 0, { "order", "maker", "--", "{contacts}" } },
    { "try-propose-trustees",
      0,
      { "order", "trustees", "--dry-run", "--quorum={need}", "--dealers={dealers}", "--",
        "{contacts}" } },
    { "propose-trustees",
      0,
      { "order", "trustees", "--quorum={need}", "--dealers={dealers}", "--", "{contacts}" } },
    { "try-settle", 0, { "order", "settle", "--dry-run" } },
    { "settle", 0, { "order", "settle", "--undo={undo}" } },
    { "mail-state", 0, { "mail" } },
    { "mail-make", WEB_PAGE, { "mail", "make", "--out={file}" } },
    { "try-mail-open", 0, { "mail", "open", "--dry-run", "{upload}" } },
    { "mail-open", 0, { "mail", "open", "--yes", "{upload}" } },
    { "mail-open-incomplete", 0, { "mail", "open", "--yes", "--incomplete", "{upload}" } },
    { "mail-reply", WEB_PAGE, { "mail", "reply", "--out={file}" } },
    { "mail-carry", 0, { "mail", "carry", "{upload}" } },
    { "mail-forget", 0, { "mail", "forget" } },
};

struct filling {
    const struct web_asked *asked;
    struct web_run *run;
    struct sl_buf *words;
};

static bool put(const struct filling *f, const char *text)
{
    return sl_buf_put(f->words, sl_view_of(text), NULL) == SL_OK;
}

static bool end_word(const struct filling *f)
{
    return sl_buf_put(f->words, (struct sl_view){ (const uint8_t *)"", 1 }, NULL) == SL_OK;
}

static bool put_word(const struct filling *f, const char *option, const char *value)
{
    return put(f, option) && put(f, value) && end_word(f);
}

bool web_path_descends(const char *path)
{
    for (struct sl_view rest = sl_view_of(path); rest.len > 0;)
        if (sl_view_is(sl_view_until(&rest, '/'), ".."))
            return false;
    return true;
}

/* ---- what stands in braces ---- */

static bool put_keepers(const struct filling *f)
{
    const struct sl_json *fields = f->asked->fields;
    char key[24], name[SL_PATH_MAX + 1], disk[SL_PATH_MAX + 1], device[SL_PATH_MAX + 1];
    bool well = true;

    for (unsigned i = 0; i < SL_KEEPERS_MAX && well; i++) {
        (void)snprintf(key, sizeof key, "keeper%u", i);
        if (!web_field(fields, key, name))
            return i > 0;
        (void)snprintf(key, sizeof key, "disk%u", i);
        well = strpbrk(name, "=,") == NULL && web_field(fields, key, disk) &&
               web_is_plugged(f->asked->web, disk) && (i == 0 || end_word(f)) &&
               put(f, "--keeper=") && put(f, name) && put(f, "=") && put(f, disk);
        (void)snprintf(key, sizeof key, "device%u", i);
        if (well && web_field(fields, key, device))
            well = strchr(device, ',') == NULL && put(f, ",device=") && put(f, device);
    }
    return well;
}

/* The run's own, in memory: a "folder" for its mount, a "file" that it writes, a "text" that it
 * reads and that would stand in the list of processes as a word. */
static bool put_own(const struct filling *f, const char *what)
{
    const struct web *w = f->asked->web;
    char name[WEB_NAME_TEXT];
    struct sl_view text;

    web_run_name(f->run, name);
    if (strcmp(what, "folder") == 0 &&
        w->os->mkdirat(w->os->self, w->place->dir.fd, name, 0700) != 0)
        return false;
    if (strcmp(what, "text") == 0 &&
        (sl_json_get_text(f->asked->fields, "text", &text, NULL) != SL_OK || text.len > TEXT_MAX ||
         web_place_write(w->place, name, text, NULL) != SL_OK))
        return false;
    return put(f, w->place->path) && put(f, "/") && put(f, name);
}

/* One of the files that the window has sent (upload.c); `number` is "" for the first. */
static bool put_upload(const struct filling *f, const char *number)
{
    return put_own(f, "file") && put(f, ".") && put(f, number[0] != '\0' ? number : "0");
}

/* One argument ALIAS=FILE for each uploaded contact file. */
static bool put_contacts(const struct filling *f)
{
    char key[24], alias[SL_PATH_MAX + 1];
    bool well = true;

    for (unsigned i = 0; i < WEB_UPLOADS_MAX && well; i++) {
        (void)snprintf(key, sizeof key, "alias%u", i);
        if (!web_field(f->asked->fields, key, alias))
            return i > 0;
        well = strpbrk(alias, "=/") == NULL && (i == 0 || end_word(f)) && put(f, alias) &&
               put(f, "=") && put_upload(f, key + strlen("alias"));
    }
    return well;
}

/* A first kit is put into a home that is not there yet. What fails here, the command says. */
static bool put_home(const struct filling *f)
{
    SL_AUTO_FREE(home) *home = NULL;

    (void)sl_home_open(f->asked->web->os, f->asked->wish->home, true, &home, NULL);
    return put(f, f->asked->wish->home);
}

/* Neither a local folder nor "@FILE". */
static bool is_server(const char *place)
{
    size_t scheme = strspn(place, "abcdefghijklmnopqrstuvwxyz3");

    return scheme > 0 && strncmp(place + scheme, "://", 3) == 0;
}

static bool put_field(const struct filling *f, const char *key)
{
    const struct web *w = f->asked->web;
    char value[SL_PATH_MAX + 1];

    if (strcmp(key, "keepers") == 0)
        return put_keepers(f);
    if (strcmp(key, "home") == 0)
        return put_home(f);
    if (strcmp(key, "folder") == 0 || strcmp(key, "file") == 0 || strcmp(key, "text") == 0)
        return put_own(f, key);
    if (strncmp(key, "upload", strlen("upload")) == 0)
        return put_upload(f, key + strlen("upload"));
    if (strcmp(key, "contacts") == 0)
        return put_contacts(f);
    if (!web_field(f->asked->fields, key, value))
        return false;
    if (strcmp(key, "server") == 0)
        return is_server(value) && put(f, value);
    if (strcmp(key, "setup") == 0 && strcmp(value, f->asked->wish->home) == 0)
        return put(f, value);
    if (strcmp(key, "stick") == 0 ||
        strcmp(key, "setup") == 0) /* a key folder, which may not exist yet */
        return web_path_descends(value) && web_lies_on_a_disk(w, value) && put(f, value);
    if (strcmp(key, "name") == 0 && (strchr(value, '/') != NULL || !web_path_descends(value)))
        return false;
    if (strcmp(key, "keeper") == 0 && strpbrk(value, "=,") != NULL) /* it would name a place */
        return false;
    if (strcmp(key, "roll") == 0 || strcmp(key, "what") == 0)
        memcpy(f->run->name, value, sizeof value);
    if (strcmp(key, "place") == 0 && w->job->person != NULL && strcmp(value, w->job->person) == 0)
        return put(f, value);
    if (strcmp(key, "disk") != 0 && strcmp(key, "place") != 0)
        return put(f, value);
    memcpy(f->run->disk, value, sizeof value);
    return web_is_plugged(w, value) && put(f, value);
}

/* An argument that ends in {each} is repeated for the fields each0, each1 and so on, if any. */
static bool put_each(const struct filling *f, struct sl_view option)
{
    char key[24], value[SL_PATH_MAX + 1];

    for (unsigned i = 0;; i++) {
        (void)snprintf(key, sizeof key, "each%u", i);
        if (!web_field(f->asked->fields, key, value))
            return true;
        if (sl_buf_put(f->words, option, NULL) != SL_OK || !put_word(f, "", value))
            return false;
    }
}

/* An argument that ends with {name?} is left out if that field is absent or empty. */
static bool is_left_out(const struct filling *f, const char *word)
{
    const char *field = strrchr(word, '{');
    struct sl_view value = { 0 };
    char key[16];

    if (field == NULL || strchr(field, '?') == NULL)
        return false;
    (void)snprintf(key, sizeof key, "%.*s", (int)strcspn(field + 1, "?"), field + 1);
    return sl_json_get_text(f->asked->fields, key, &value, NULL) != SL_OK || value.len == 0;
}

static bool put_filled(const struct filling *f, const char *word)
{
    const char *each = strstr(word, "{each}");

    if (is_left_out(f, word))
        return true;
    if (each != NULL)
        return put_each(f, (struct sl_view){ (const uint8_t *)word, (size_t)(each - word) });
    for (struct sl_view rest = sl_view_of(word); rest.len > 0;) {
        struct sl_view before = sl_view_until(&rest, '{'), field = sl_view_until(&rest, '}');
        char key[16];
        if (sl_buf_put(f->words, before, NULL) != SL_OK)
            return false;
        if (field.len == 0)
            break;
        field = sl_view_until(&field, '?');
        (void)snprintf(key, sizeof key, "%.*s", (int)field.len, field.at);
        if (!put_field(f, key))
            return false;
    }
    return end_word(f);
}

/* ---- with which kit or home ---- */

static bool is_offered(const struct web_asked *a, const char *path)
{
    const struct web_wish *wish = a->wish;
    size_t len = strlen(wish->home);

    if (strcmp(path, wish->kit) == 0 || strcmp(path, wish->home) == 0)
        return true;
    if (strncmp(path, wish->home, len) == 0 && path[len] == '/')
        return web_path_descends(path + len);
    return web_path_descends(path) && web_lies_on_a_disk(a->web, path);
}

static bool put_key(const struct filling *f)
{
    const struct web_asked *a = f->asked;
    char production[SL_PATH_MAX + 1], *key = f->run->key;

    if (web_field(a->fields, "kit", key))
        return is_offered(a, key) && put_word(f, "--home=", a->wish->home) &&
               put_word(f, "--kit=", key);
    return web_field(a->fields, "home", key) && is_offered(a, key) &&
           web_field(a->fields, "production", production) && put_word(f, "--home=", key) &&
           put_word(f, "--production=", production);
}

/* A passphrase is always named: else it would be asked for at a terminal that nobody looks at. */
static bool put_options(const struct filling *f)
{
    const struct web_wish *wish = f->asked->wish;
    bool typed = f->asked->input.len > 0 || wish->passphrase[0] == '\0';
    bool well = put_word(f, "--json", "") && put_word(f, "--progress=json", "") &&
                put_word(f, typed ? "--passphrase-fd=0" : wish->passphrase, "");

    for (unsigned i = 0; i < WEB_MORE_MAX && well; i++)
        well = wish->more[i][0] == '\0' || put_word(f, wish->more[i], "");
    return well && ((f->run->errand->is & WEB_KEYLESS) != 0 || put_key(f));
}

bool web_errand_read(const struct web_asked *a, struct web_run *run, struct sl_buf *words)
{
    const struct filling f = { a, run, words };
    struct sl_view name;

    if (sl_json_get_text(a->fields, "errand", &name, NULL) != SL_OK)
        return false;
    for (size_t i = 0; i < sizeof ERRANDS / sizeof *ERRANDS; i++)
        if (sl_view_is(name, ERRANDS[i].name))
            run->errand = &ERRANDS[i];
    if (run->errand == NULL)
        return false;
    const char *const *word = run->errand->words;
    bool well =
        put_word(&f, a->web->job->program, "") && put_word(&f, *word, "") && put_options(&f);
    while (well && *++word != NULL)
        well = put_filled(&f, *word);
    return well;
}
