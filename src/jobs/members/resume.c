/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps notes in the home about started commands and the files that they wrote for others, so that
 * an interrupted command can resume. docs/format/home.md describes the notes.
 */
#include "members/resume.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/files.h"
#include "format/field_writer.h"
#include "home/keys.h"
#include "home/secret_files.h"
#include "keeper/keeper.h"

#define COMMAND   "b-"
#define PAPER     "p-"
#define NAME_ROOM (SL_DRAWER_NAME_MAX + 1)
#define BEGUN     'b'
#define ENDED     'e'

static sl_rc name_of(const struct sl_begun *b, const char *mark,
                     const uint8_t hash[SL_SHA256_BYTES], char ret[NAME_ROOM], struct sl_err *err)
{
    return sl_drawer_name(b->vault, mark, "safelight/1 begun", hash, ret, err);
}

/* ---- a command ---- */

void sl_begun_clear(struct sl_begun *b)
{
    sl_secret_free(b->keys);
    b->keys = NULL;
}

void sl_begun_says(struct sl_begun *b, struct sl_view word)
{
    const struct sl_view both[] = { { b->mark, sizeof b->mark }, word };
    uint8_t next[SL_SHA256_BYTES];

    sl_sha256_of_pieces(both, 2, next);
    memcpy(b->mark, next, sizeof b->mark);
}

void sl_begun_says_text(struct sl_begun *b, const char *word)
{
    sl_begun_says(b, sl_view_of(word));
}

sl_rc sl_begun_look(struct sl_begun *b, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *note = NULL;
    char name[NAME_ROOM];

    SL_TRY(name_of(b, COMMAND, b->mark, name, err));
    sl_rc rc = sl_drawer_get(b->home, b->vault, SL_DRAWER_BEGUN, name, &note, err);
    if (rc != SL_OK) /* one that is damaged tells nothing */
        return rc == SL_E_SYSTEM ? rc : SL_OK;
    struct sl_view v = sl_secret_expose(note);
    b->again = v.at[0] == BEGUN;
    b->ended = v.at[0] == ENDED;
    return v.len > 1 ? sl_secret_copy((struct sl_view){ v.at + 1, v.len - 1 }, &b->keys, err)
                     : SL_OK;
}

static sl_rc note(struct sl_begun *b, uint8_t what, struct sl_view keys, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    char name[NAME_ROOM];

    SL_TRY(sl_secret_blank(keys.len + 1, &text, err));
    uint8_t *at = sl_secret_fill(text);
    at[0] = what;
    if (keys.len > 0)
        memcpy(at + 1, keys.at, keys.len);
    SL_TRY(name_of(b, COMMAND, b->mark, name, err));
    return sl_drawer_put(b->home, b->vault, SL_DRAWER_BEGUN, name, sl_secret_expose(text), err);
}

sl_rc sl_begun_start(struct sl_begun *b, struct sl_view keys, struct sl_err *err)
{
    return note(b, BEGUN, keys, err);
}

sl_rc sl_begun_end(struct sl_begun *b, struct sl_err *err)
{
    return note(b, ENDED, (struct sl_view){ 0 }, err);
}

/* ---- papers ---- */

struct paper {                     /* what a note says of a file */
    uint8_t mark[SL_SHA256_BYTES]; /* of its command */
    char words[SL_WORDS_TEXT];
    bool invites; /* somebody, by a note that tells whom */
    uint8_t whom[SL_SIGN_PUBLIC_BYTES];
    uint64_t written_ns;
};

/* A note without the end of its words is of a kit, or of an earlier version. */
static bool read_paper(struct sl_view note, struct paper *ret)
{
    struct sl_cur c = sl_cur_over(note);
    struct paper p = { 0 };

    sl_cur_copy(&c, p.mark, sizeof p.mark);
    size_t len = strnlen((const char *)c.at, c.left);
    if (len >= sizeof p.words)
        return false;
    sl_cur_copy(&c, (uint8_t *)p.words, len);
    p.invites = c.left > 0;
    if (p.invites) {
        (void)sl_cur_u8(&c); /* the end of the words */
        sl_cur_copy(&c, p.whom, sizeof p.whom);
        p.written_ns = sl_cur_u64(&c);
    }
    if (!sl_cur_done(&c))
        return false;
    *ret = p;
    return true;
}

/* The note of the file that stands there now, and its name. */
static sl_rc find_paper(const struct sl_begun *b, const char *path, char name[NAME_ROOM],
                        struct sl_secret **ret)
{
    SL_AUTO_FREE(secret) *file = NULL; /* a kit may have no passphrase */
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_file_secret(b->sl, path, SL_KIT_FILE_MAX, &file, NULL));
    sl_sha256_of(sl_secret_expose(file), hash);
    SL_TRY(name_of(b, PAPER, hash, name, NULL));
    return sl_drawer_get(b->home, b->vault, SL_DRAWER_BEGUN, name, ret, NULL);
}

sl_rc sl_begun_paper(const struct sl_begun *b, struct sl_view file, const char *words,
                     const uint8_t *whom, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(b->sl);
    struct timespec now = { 0 }; /* without a clock any of somebody's invitations is the last */
    uint8_t hash[SL_SHA256_BYTES], room[sizeof(struct paper)];
    struct sl_buf text = sl_buf_fixed(room, sizeof room);
    struct sl_pen p = sl_pen_to(&text, err);
    char name[NAME_ROOM];

    sl_sha256_of(file, hash);
    SL_TRY(name_of(b, PAPER, hash, name, err));
    sl_pen_bytes(&p, b->mark, sizeof b->mark);
    sl_pen_view(&p, sl_view_of(words));
    if (whom != NULL) {
        (void)os->clock(os->self, &now);
        sl_pen_u8(&p, '\0');
        sl_pen_bytes(&p, whom, SL_SIGN_PUBLIC_BYTES);
        sl_pen_u64(&p, (uint64_t)now.tv_sec * 1000000000u + (uint64_t)now.tv_nsec);
    }
    SL_TRY(sl_pen_done(&p));
    return sl_drawer_put(b->home, b->vault, SL_DRAWER_BEGUN, name, sl_buf_view(&text), err);
}

bool sl_begun_wrote(const struct sl_begun *b, const char *path, char words[SL_WORDS_TEXT])
{
    SL_AUTO_FREE(secret) *text = NULL;
    char name[NAME_ROOM];
    struct paper p;

    if (find_paper(b, path, name, &text) != SL_OK || !read_paper(sl_secret_expose(text), &p) ||
        memcmp(p.mark, b->mark, sizeof b->mark) != 0)
        return false;
    memcpy(words, p.words, sizeof p.words);
    return true;
}

sl_rc sl_begun_code_of(const struct sl_begun *b, const char *path, char ret[SL_WORDS_TEXT],
                       struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    char name[NAME_ROOM];
    struct paper p;

    if (find_paper(b, path, name, &text) != SL_OK || !read_paper(sl_secret_expose(text), &p))
        return sl_fail(err, SL_E_BROKEN,
                       _("'%s' cannot be read, or is not the file that this key folder wrote"),
                       sl_show(path).text);
    memcpy(ret, p.words, sizeof p.words);
    return SL_OK;
}

void sl_begun_tell(const struct sl_begun *b, const char *path, const char *words)
{
    sl_tell(b->sl, SL_SAY_INFO,
            words[0] != '\0' ? _("'%s' was already written by an earlier run of this command; its "
                                 "verification code: %s")
                             : _("'%s' was already written by an earlier run of this command%s"),
            sl_show(path).text, words);
}

sl_rc sl_begun_place(struct sl_begun *b, const char *path, struct sl_err *err)
{
    sl_rc rc = sl_file_must_be_new(b->sl, path, &b->taken);

    if (rc == SL_OK)
        b->taken.rc = SL_OK;
    return rc == SL_OK || rc == SL_E_USAGE ? SL_OK : sl_fail(err, rc, "%s", b->taken.text);
}

sl_rc sl_begun_found(const struct sl_begun *b, const char *path, bool *written,
                     char words[SL_WORDS_TEXT], struct sl_err *err)
{
    *written = false;
    if (b->taken.rc == SL_OK)
        return SL_OK;
    *written = sl_begun_wrote(b, path, words);
    if (*written && b->again)
        return SL_OK;
    if (*written)
        sl_begun_tell(b, path, words);
    return sl_fail(err, b->taken.rc, "%s", b->taken.text);
}

sl_rc sl_begun_drop_paper(const struct sl_begun *b, const char *path, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    const struct sl_os *os = sl_os_of(b->sl);
    char name[NAME_ROOM];

    if (find_paper(b, path, name, &text) != SL_OK)
        return SL_OK;
    if (os->unlinkat(os->self, SL_OS_CWD, path, 0) != 0)
        return sl_fail_errno(err, _("cannot remove '%s'"), sl_show(path).text);
    return sl_drawer_forget(b->home, b->vault, SL_DRAWER_BEGUN, name, err);
}

/* ---- the words of invitations, by person ---- */

struct gathering {
    struct sl_home *home;
    const struct sl_vault *vault;
    struct sl_begun_invited *to;
};

static sl_rc keep_last(struct sl_begun_invited *all, const struct paper *p, struct sl_err *err)
{
    void *at = all->at;
    size_t i = 0;

    while (i < all->count && memcmp(all->at[i].whom, p->whom, sizeof p->whom) != 0)
        i++;
    if (i < all->count && all->at[i].written_ns > p->written_ns)
        return SL_OK;
    if (i == all->count) {
        SL_TRY(sl_grow(&at, all->count, &all->room, sizeof *all->at, err));
        all->at = at;
        all->count++;
    }
    all->at[i].written_ns = p->written_ns;
    memcpy(all->at[i].whom, p->whom, sizeof p->whom);
    memcpy(all->at[i].words, p->words, sizeof p->words);
    return SL_OK;
}

static sl_rc gather_one(void *who, const char *name, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    const struct gathering *g = who;
    struct paper p;

    if (strncmp(name, PAPER, strlen(PAPER)) != 0)
        return SL_OK;
    sl_rc rc = sl_drawer_get(g->home, g->vault, SL_DRAWER_BEGUN, name, &text, err);
    if (rc != SL_OK) /* one that is damaged tells nothing */
        return rc == SL_E_SYSTEM ? rc : SL_OK;
    return read_paper(sl_secret_expose(text), &p) && p.invites ? keep_last(g->to, &p, err) : SL_OK;
}

sl_rc sl_begun_invited(struct sl_home *home, const struct sl_vault *v, struct sl_begun_invited *ret,
                       struct sl_err *err)
{
    struct gathering g = { home, v, ret };

    return v->person == NULL ? SL_OK
                             : sl_drawer_list(home, v, SL_DRAWER_BEGUN, gather_one, &g, err);
}

void sl_begun_invited_clear(struct sl_begun_invited *all)
{
    free(all->at);
    *all = (struct sl_begun_invited){ 0 };
}

const char *sl_begun_words_for(const struct sl_begun_invited *all,
                               const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < all->count; i++)
        if (memcmp(all->at[i].whom, key, SL_SIGN_PUBLIC_BYTES) == 0)
            return all->at[i].words;
    return "";
}

/* ---- folders at keepers ---- */

static void says_keeper(struct sl_begun *b, size_t place)
{
    const struct sl_secret *words = b->vault->access[place];

    sl_begun_says_text(b, "folder");
    sl_begun_says_text(b, b->vault->keepers[place].url);
    if (words != NULL)
        sl_begun_says(b, sl_secret_expose(words));
}

static bool is_used(const struct sl_vault *v, const struct sl_id *folder)
{
    for (size_t i = 0; i < v->keeper_count; i++)
        if (sl_id_same(&v->keepers[i].id, folder))
            return true;
    return false;
}

/* Another disk may hang there by now: the first one's folder would count as a copy of this. */
static bool stands(struct sl_home *home, const struct sl_keeper_info *k, const struct sl_id *folder)
{
    const struct sl_os *os = sl_home_os(home);
    char name[SL_FOLDER_TEXT], path[SL_KEEPER_URL_MAX + SL_FOLDER_TEXT + 2];
    struct stat st;

    if (sl_keeper_is_dialled(k->url))
        return true;
    sl_id_text(folder, name);
    (void)snprintf(path, sizeof path, "%s/%s", k->url, name);
    return os->fstatat(os->self, SL_OS_CWD, path, &st) == 0;
}

sl_rc sl_begun_folders(struct sl_home *home, struct sl_vault *v, size_t first, struct sl_err *err)
{
    for (size_t i = first; i < v->keeper_count; i++) {
        SL_AUTO_CLEAR(begun) b = { .home = home, .vault = v };
        struct sl_id noted;
        says_keeper(&b, i);
        SL_TRY(sl_begun_look(&b, err));
        struct sl_view id = b.keys != NULL ? sl_secret_expose(b.keys) : (struct sl_view){ 0 };
        if (id.len != sizeof noted.bytes)
            continue;
        memcpy(noted.bytes, id.at, sizeof noted.bytes);
        if (!is_used(v, &noted) && stands(home, &v->keepers[i], &noted))
            v->keepers[i].id = noted;
    }
    return SL_OK;
}

sl_rc sl_begun_make_folders(struct sl_home *home, const struct sl_vault *v, size_t first,
                            struct sl_err *err)
{
    for (size_t i = first; i < v->keeper_count; i++) {
        struct sl_begun b = { .home = home, .vault = v };
        const struct sl_id *id = &v->keepers[i].id;
        says_keeper(&b, i);
        SL_TRY(sl_begun_start(&b, (struct sl_view){ id->bytes, sizeof id->bytes }, err));
    }
    return SL_OK;
}

/* ---- any of it ---- */

static sl_rc is_note(void *who, const char *name, struct sl_err *err)
{
    (void)err;
    *(bool *)who |= strncmp(name, COMMAND, strlen(COMMAND)) == 0;
    return SL_OK;
}

bool sl_begun_any(struct sl_home *home, const char *alias)
{
    SL_AUTO_FREE(vault) *named = NULL;
    bool any = false;

    if (sl_vault_new(&named, NULL) != SL_OK)
        return false;
    (void)snprintf(named->alias, sizeof named->alias, "%s", alias);
    return sl_drawer_list(home, named, SL_DRAWER_BEGUN, is_note, &any, NULL) == SL_OK && any;
}
