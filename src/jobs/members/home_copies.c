/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records whether a home has been copied, and makes a copy from memory, so that the original's disk
 * may be unplugged meanwhile.
 */
#include "members/home_copies.h"

#include <safelight/plugged.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/production.h"
#include "home/lost_keepers.h"
#include "home/secret_files.h"
#include "home/setup_hold.h"
#include "home/work_factor.h"
#include "members/identity.h"
#include "members/resume.h"

#define FOLDERS_TRIED 9u

/* ---- the marks ---- */

static void says(struct sl_begun *b)
{
    sl_begun_says_text(b, "copy");
    sl_begun_says(b, (struct sl_view){ b->vault->production, sizeof b->vault->production });
}

/* What is done once and for all: "way back", "paper". */
static sl_rc note_done(struct sl_home *h, const struct sl_vault *v, const char *what,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(begun) b = { .home = h, .vault = v };

    sl_begun_says_text(&b, what);
    return sl_begun_end(&b, err);
}

static bool is_done(struct sl_home *h, const struct sl_vault *v, const char *what)
{
    SL_AUTO_CLEAR(begun) b = { .home = h, .vault = v };

    sl_begun_says_text(&b, what);
    return sl_begun_look(&b, NULL) == SL_OK && b.ended;
}

sl_rc sl_copies_way_back(struct sl_home *h, const struct sl_vault *v, struct sl_err *err)
{
    return v->person == NULL ? SL_OK : note_done(h, v, "way back", err);
}

struct written { /* on paper, whose words these are */
    struct sl_home *home;
    struct sl_view key;
};

static sl_rc note_paper(void *who, const char *alias, struct sl_err *err)
{
    const struct written *w = who;
    SL_AUTO_FREE(vault) *named = NULL;

    SL_TRY(sl_vault_new(&named, err));
    (void)snprintf(named->alias, sizeof named->alias, "%s", alias);
    SL_TRY(sl_age_identity_from(w->key, &named->person, err));
    return note_done(w->home, named, "paper", err);
}

sl_rc sl_copies_paper(struct sl_home *h, const struct sl_age_identity *person, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;

    SL_TRY(sl_age_identity_secret(person, &key, err));
    struct written w = { h, sl_secret_expose(key) };
    return sl_home_productions(h, note_paper, &w, err);
}

/* The restore has proved both, so no verdict waits for a copy. A home on a disk withholds none, and
 * still advises one. */
sl_rc sl_copies_restored(struct sl_home *h, const struct sl_vault *v, struct sl_err *err)
{
    if (!sl_vault_holds_lockers(v))
        return SL_OK;
    SL_TRY(note_done(h, v, "way back", err));
    return note_done(h, v, "paper", err);
}

sl_rc sl_copies_note(struct sl_home *h, const struct sl_vault *v, bool made, struct sl_err *err)
{
    SL_AUTO_CLEAR(begun) b = { .home = h, .vault = v };

    if (v->person == NULL) /* a home of an older version has nobody to seal it to */
        return SL_OK;
    says(&b);
    SL_TRY(sl_begun_look(&b, err));
    if (b.ended || (b.again && !made))
        return SL_OK;
    return made ? sl_begun_end(&b, err) : sl_begun_start(&b, (struct sl_view){ 0 }, err);
}

bool sl_copies_made(struct sl_home *h, const struct sl_vault *v)
{
    SL_AUTO_CLEAR(begun) b = { .home = h, .vault = v };

    if (v->person == NULL)
        return false;
    says(&b);
    return sl_begun_look(&b, NULL) == SL_OK && b.ended;
}

bool sl_copies_on_paper(struct sl_home *h, const struct sl_vault *v)
{
    return is_done(h, v, "way back") && is_done(h, v, "paper");
}

enum sl_only_key sl_copies_key(struct sl_home *h, const struct sl_vault *v)
{
    SL_AUTO_CLEAR(begun) b = { .home = h, .vault = v };

    if (!sl_vault_holds_lockers(v))
        return SL_KEY_ELSEWHERE;
    if (v->person == NULL)
        return SL_KEY_HERE;
    if (sl_copies_on_paper(h, v))
        return SL_KEY_ELSEWHERE;
    says(&b);
    (void)sl_begun_look(&b, NULL); /* what cannot be read says nothing */
    return b.ended ? SL_KEY_ELSEWHERE : b.again ? SL_KEY_PERHAPS : SL_KEY_HERE;
}

/* ---- in memory ---- */

bool sl_copies_key_in_memory(struct sl_home *h, const struct sl_vault *v)
{
    return sl_vault_holds_lockers(v) && sl_home_in_memory(h, v, ".") &&
           sl_copies_key(h, v) != SL_KEY_ELSEWHERE;
}

void sl_copies_warn(const struct sl *sl, struct sl_home *h, const struct sl_vault *v)
{
    if (sl_copies_key_in_memory(h, v))
        sl_tell(sl, SL_SAY_WARNING,
                _("the only key to this film is in memory, and is lost when this computer is "
                  "switched off\n"
                  "  before you format any card, copy it to a disk: safelight home abroad --out "
                  "DIR"));
}

bool sl_copies_counts(const struct sl *sl, struct sl_home *copy, const struct sl_vault *v)
{
    if (!sl_home_in_memory(copy, v, "."))
        return true;
    sl_tell(sl, SL_SAY_WARNING,
            _("the new key folder is in memory, and is lost when this computer is switched off: it "
              "does not count as a copy of the key"));
    return false;
}

/* ---- two that are one ---- */

struct other {
    const struct sl_os *os;
    const char *path, *alias;
    bool shares;
};

static sl_rc look_for(void *who, const char *name, struct sl_err *err)
{
    struct other *o = who;
    char path[SL_PATH_MAX + 1u];
    struct stat st;

    (void)err;
    int len =
        snprintf(path, sizeof path, "%s/productions/%s/begun/%s.age", o->path, o->alias, name);
    o->shares |= len > 0 && (size_t)len < sizeof path &&
                 o->os->fstatat(o->os->self, SL_OS_CWD, path, &st) == 0;
    return SL_OK;
}

bool sl_copies_are_one(const struct sl_os *os, const char *a, const char *b, const char *alias)
{
    SL_AUTO_FREE(vault) *named = NULL;
    SL_AUTO_FREE(home) *home = NULL;
    struct other o = { .os = os, .path = b, .alias = alias };

    if (sl_vault_new(&named, NULL) != SL_OK || sl_home_open(os, a, false, &home, NULL) != SL_OK)
        return false;
    (void)snprintf(named->alias, sizeof named->alias, "%s", alias);
    return sl_drawer_list(home, named, SL_DRAWER_BEGUN, look_for, &o, NULL) == SL_OK && o.shares;
}

/* ---- a copy ---- */

sl_rc sl_copies_draw(const struct sl_vault *from, struct sl_vault **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(vault) *copy = NULL;

    SL_TRY(sl_vault_write(from, &text, err));
    SL_TRY(sl_vault_read(sl_secret_expose(text), &copy, err));
    copy->lost = from->lost;
    sl_secret_free(SL_TAKE(copy->state.bytes));
    SL_TRY(sl_secret_new(SL_SESSION_KEY_BYTES, &copy->state.bytes, err));
    *ret = SL_TAKE(copy);
    return SL_OK;
}

sl_rc sl_copies_tell(struct sl_home *home, struct sl_vault *copy, bool from_memory,
                     struct sl_err *err)
{
    for (size_t i = 0; i < copy->keeper_count; i++)
        if (sl_vault_lost(copy, i))
            SL_TRY(sl_lost_mark(home, copy, i, true, err));
    return from_memory ? SL_OK : sl_copies_note(home, copy, true, err);
}

struct sl_home_held {
    struct sl *sl;
    struct sl_vault *first, *copy; /* two keys for their states, else the same */
    struct sl_secret *words;
    enum sl_only_key key;
    bool in_memory; /* the first is the only key, and is in memory */
    bool way_back;
    bool low_memory;
    unsigned work;               /* scrypt work factor for the copy */
    char path[SL_PATH_MAX + 1u]; /* of the first */
};

void sl_home_held_free(struct sl_home_held *h)
{
    if (h == NULL)
        return;
    sl_vault_free(h->first);
    sl_vault_free(h->copy);
    sl_secret_free(h->words);
    free(h);
}

enum sl_only_key sl_home_held_key(const struct sl_home_held *h)
{
    return h->key;
}

bool sl_home_held_way_back(const struct sl_home_held *h)
{
    return h->way_back;
}

static sl_rc hold(struct sl_home_held *h, const struct sl_home_at *at, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };

    SL_TRY(sl_vault_home_path(at, h->path, sizeof h->path, err));
    SL_TRY(sl_vault_open_as(h->sl, at, SL_ROLE_MAKER, &open, err));
    SL_TRY(sl_hold_check(open.home, open.vault, err));
    SL_TRY(sl_copies_draw(open.vault, &h->copy, err));
    h->key = sl_copies_key(open.home, open.vault);
    h->in_memory = sl_copies_key_in_memory(open.home, open.vault);
    h->way_back = open.vault->person != NULL && is_done(open.home, open.vault, "way back");
    h->low_memory = open.low_memory;
    if (open.words != NULL)
        SL_TRY(sl_home_work_factor(open.home, open.low_memory, &h->work, err));
    h->words = SL_TAKE(open.words);
    if (h->key == SL_KEY_HERE)
        SL_TRY(sl_copies_note(open.home, open.vault, false, err));
    h->first = SL_TAKE(open.vault);
    h->first->fleet = NULL; /* it ends with `open` */
    return SL_OK;
}

sl_rc sl_home_hold(struct sl *sl, const struct sl_home_at *at, struct sl_home_held **ret,
                   struct sl_err *err)
{
    struct sl_home_held *h = calloc(1, sizeof *h);

    SL_TRY(sl_have(h, err));
    h->sl = sl;
    sl_rc rc = hold(h, at, err);
    if (rc != SL_OK)
        sl_home_held_free(h);
    else
        *ret = h;
    return rc;
}

/* A copy that an earlier run wrote is one; the home itself is not. */
static sl_rc is_copied(const struct sl_home_held *h, struct sl_home *home, bool *ret,
                       struct sl_err *err)
{
    SL_AUTO_FREE(vault) *there = NULL;

    if (sl_home_load_with(home, h->copy->alias, h->words, &there, NULL) != SL_OK ||
        memcmp(there->production, h->copy->production, sizeof there->production) != 0)
        return SL_OK;
    *ret = !sl_secret_same(there->state.bytes, h->first->state.bytes);
    return *ret ? SL_OK
                : sl_fail(err, SL_E_USAGE,
                          _("the original key folder is on that disk: choose another disk for the "
                            "copy"));
}

/* The copy, or a folder that is free for it. */
static sl_rc find_folder(const struct sl_home_held *h, const char *disk,
                         char ret[SL_KIT_PATH_BYTES], struct sl_home **home, bool *copied,
                         struct sl_err *err)
{
    for (unsigned i = 1; i <= FOLDERS_TRIED; i++) {
        SL_AUTO_FREE(home) *one = NULL;
        int len = i == 1 ? snprintf(ret, SL_KIT_PATH_BYTES, "%s/safelight", disk)
                         : snprintf(ret, SL_KIT_PATH_BYTES, "%s/safelight-%u", disk, i);
        if (len < 0 || (size_t)len >= SL_KIT_PATH_BYTES)
            return sl_fail(err, SL_E_USAGE, _("the path of the key folder is too long"));
        SL_TRY(sl_home_open(sl_os_of(h->sl), ret, true, &one, err));
        SL_TRY(is_copied(h, one, copied, err));
        if (!*copied && sl_home_must_be_new(one, err) != SL_OK)
            continue;
        *home = SL_TAKE(one);
        return SL_OK;
    }
    return err != NULL ? err->rc : SL_E_USAGE;
}

sl_rc sl_home_held_copy(struct sl_home_held *h, const char *disk, char ret[SL_KIT_PATH_BYTES],
                        struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_FREE(home) *first = NULL;
    bool copied = false;

    SL_TRY(find_folder(h, disk, ret, &home, &copied, err));
    if (!copied) {
        SL_TRY(sl_copies_tell(home, h->copy, h->in_memory, err));
        sl_home_inherit_work_factor(home, h->work);
        SL_TRY(sl_home_store(home, h->copy, h->words, h->low_memory, err));
        sl_warn_home_work_factor(h->sl, h->words, home);
        SL_TRY(sl_home_read_back(home, h->copy, h->words, err));
    }
    if (!sl_copies_counts(h->sl, home, h->copy))
        return SL_OK;
    if (sl_home_open(sl_os_of(h->sl), h->path, false, &first, NULL) == SL_OK &&
        sl_home_knows(first, h->first->alias)) /* else its disk is out */
        (void)sl_copies_note(first, h->first, true, NULL);
    h->key = SL_KEY_ELSEWHERE;
    h->in_memory = false;
    return SL_OK;
}
