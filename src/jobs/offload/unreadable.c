/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports, records and skips unreadable files and folders when they are first found, so that one
 * pass over a failing card saves everything that is still readable. Adds them to the verdict.
 */
#include "offload/unreadable.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

#define PATHS_MOST (8u << 20)
#define TOLD_MOST  16u

static sl_rc pass_on(const struct sl_err *why, struct sl_err *err)
{
    if (err != NULL)
        *err = *why;
    return why->rc;
}

static struct sl_view path_of(const struct bad_things *all, const struct bad_thing *b)
{
    return (struct sl_view){ all->paths.at + b->path_at, b->path_bytes };
}

static struct bad_thing *find(const struct bad_things *all, struct sl_view path)
{
    for (size_t i = 0; i < all->count; i++)
        if (all->at[i].path_bytes == path.len &&
            memcmp(path_of(all, &all->at[i]).at, path.at, path.len) == 0)
            return &all->at[i];
    return NULL;
}

/* With the gate held. *fresh: it was not known. */
static sl_rc note(struct bad_things *all, struct sl_view path, const struct bad_thing *what,
                  bool *fresh, struct sl_err *err)
{
    struct bad_thing *known = find(all, path);
    void *at = all->at;

    *fresh = known == NULL;
    if (known != NULL) {
        known->how = what->how < known->how ? what->how : known->how;
        return SL_OK;
    }
    if (all->paths.limit == 0)
        all->paths = sl_buf_upto(PATHS_MOST);
    if (all->count == SL_BAD_MOST || all->paths.len + path.len > PATHS_MOST) {
        all->more++;
        return SL_OK;
    }
    SL_TRY(sl_grow(&at, all->count, &all->room, sizeof *all->at, err));
    all->at = at;
    all->at[all->count] = *what;
    all->at[all->count].path_at = all->paths.len;
    all->at[all->count].path_bytes = path.len;
    SL_TRY(sl_buf_put(&all->paths, path, err));
    all->count++;
    return SL_OK;
}

static void write_words(enum sl_bad how, struct sl_view path, char to[SL_REASON_TEXT])
{
    char shown[200];

    (void)sl_plain(path, shown, sizeof shown);
    if (how == SL_BAD_FILE)
        (void)snprintf(to, SL_REASON_TEXT,
                       _("'%s' cannot be read completely: the readable data is stored with "
                         "\".partly\" in its name"),
                       shown);
    else if (how == SL_BAD_LATE)
        (void)snprintf(to, SL_REASON_TEXT,
                       _("'%s' could be read completely only on a retry: it is stored with "
                         "\".partly\" in its name"),
                       shown);
    else if (how == SL_BAD_NOTHING)
        (void)snprintf(to, SL_REASON_TEXT, _("'%s' was left out: it cannot be read from the card"),
                       shown);
    else if (how == SL_BAD_FOLDER)
        (void)snprintf(
            to, SL_REASON_TEXT,
            _("folder '%s' cannot be listed completely: the rest of its content was left out"),
            shown);
    else
        (void)snprintf(
            to, SL_REASON_TEXT,
            _("'%s' could be read only once: it is stored, but was not confirmed by a second read"),
            shown);
}

static sl_rc meet(struct offload *o, struct sl_view path, const struct bad_thing *what,
                  struct sl_err *err)
{
    char text[SL_REASON_TEXT];
    bool fresh = false;

    sl_gate_lock(o->gate);
    sl_rc rc = note(&o->bad, path, what, &fresh, err);
    sl_gate_unlock(o->gate);
    write_words(what->how, path, text);
    if (fresh)
        o->in->voice->say(o->in->voice->who, SL_SAY_WARNING, text);
    return rc;
}

sl_rc sl_bad_item(struct offload *o, enum sl_bad how, struct sl_err *err)
{
    const struct sl_card_item *item = o->reader.item;
    const struct bad_thing what = { .how = how, .stamp = item->stamp, .mode = item->mode };

    return meet(o, sl_card_path(item), &what, err);
}

void sl_bad_late(struct offload *o, size_t number)
{
    char text[SL_REASON_TEXT];

    sl_gate_lock(o->gate);
    struct bad_thing *b = &o->bad.at[number];
    b->how = SL_BAD_LATE;
    write_words(b->how, path_of(&o->bad, b), text);
    sl_gate_unlock(o->gate);
    o->in->voice->say(o->in->voice->who, SL_SAY_INFO, text);
}

static bool may_pass(struct offload *o, const struct sl_err *why)
{
    return sl_card_is_bad_place(why) && !sl_card_is_gone(o->card);
}

/* Nothing of it gets a line in this part's manifest: what packs hold of it already belongs to no
 * file, and check.c compares it with nothing. */
sl_rc sl_bad_file(struct offload *o, const struct sl_err *why, struct sl_err *err)
{
    static const uint8_t none[SL_SHA256_BYTES];
    struct reader *r = &o->reader;

    if (r->at_made != NULL || r->item->type != SL_CARD_FILE || !may_pass(o, why))
        return pass_on(why, err);
    SL_TRY(sl_bad_item(o, SL_BAD_FILE, err));
    sl_hashing_wait(o, UINT64_MAX);
    r->referred_bytes -= r->earlier != NULL ? r->done : 0;
    r->earlier = NULL;
    sl_reading_free(SL_TAKE(r->reading));
    r->in_file = false;
    r->item->type = SL_CARD_UNREAD;
    SL_TRY(sl_lists_closed(o, err));
    sl_reader_digest_item(o, none);
    sl_reader_count(r);
    return SL_OK;
}

sl_rc sl_bad_second(struct offload *o, struct sl_view path, const struct sl_err *why,
                    struct sl_err *err)
{
    const struct bad_thing what = { .how = SL_BAD_SECOND };

    return may_pass(o, why) ? meet(o, path, &what, err) : pass_on(why, err);
}

bool sl_bad_is(struct offload *o, struct sl_view path)
{
    sl_gate_lock(o->gate);
    bool is = find(&o->bad, path) != NULL;
    sl_gate_unlock(o->gate);
    return is;
}

size_t sl_bad_count(const struct offload *o)
{
    sl_gate_lock(o->gate);
    size_t count = o->bad.count;
    sl_gate_unlock(o->gate);
    return count;
}

bool sl_bad_any(const struct offload *o)
{
    return sl_bad_count(o) > 0;
}

void sl_bad_tell(const struct offload *o, struct sl_facts *f)
{
    const struct bad_things *all = &o->bad;
    char text[SL_REASON_TEXT];
    uint64_t more = all->more;

    for (size_t i = 0; i < all->count; i++) {
        bool second = all->at[i].how == SL_BAD_SECOND;
        write_words(all->at[i].how, path_of(all, &all->at[i]), text);
        if (i < TOLD_MOST)
            sl_facts_tell(f, second ? SL_WHY_UNREAD : SL_WHY_LEFT_OUT, "%s", text);
        else
            sl_facts_know(f, second ? SL_WHY_UNREAD : SL_WHY_LEFT_OUT);
        more += i < TOLD_MOST ? 0 : 1;
    }
    if (more > 0)
        sl_facts_tell(f, SL_WHY_LEFT_OUT,
                      _("%" PRIu64 " more items could not be read completely: they are listed in "
                        "partly.txt in the roll"),
                      more);
    if (sl_bad_any(o))
        sl_facts_tell(f, SL_REMARK_UNSAFE,
                      _("another card reader may be able to read the card: try one, and run the "
                        "same offload again"));
}

void sl_bad_clear(struct offload *o)
{
    sl_rescue_clear(o);
    free(o->bad.at);
    sl_buf_clear(&o->bad.paths);
    o->bad = (struct bad_things){ 0 };
}
