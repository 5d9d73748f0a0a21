/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares a marked or unproved roll with the other rolls of its name (MISREAD-5).
 */
#include "select/misread.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "card/card.h"
#include "home/later_lockers.h"
#include "select/restore_setup.h"

#define QUARTER_HOUR_S 900 /* the times on a FAT card shift with the reader's time zone */
#define SUCCESSORS_MAX 16u

enum proof { UNPROVED, READ_TWICE, SAFE }; /* according to the roll's own offload */

static enum proof proof_of(const struct sl_journal *j, const struct sl_roll *roll)
{
    if (roll->misread || !roll->has_verdict || (roll->declared_flags & SL_VERDICT_READING) == 0)
        return UNPROVED;
    const unsigned keepers = (unsigned)__builtin_popcount(roll->proved | roll->read_back);
    return roll->declared_flags == SL_VERDICT_ALL && keepers > j->vault->need ? SAFE : READ_TWICE;
}

/* ---- comparing two rolls ---- */

struct file {
    uint64_t path, size, content; /* `path` and `content` are prefixes of hashes */
    int64_t mtime_s;
    uint32_t mtime_ns;
};

static int by_path(const void *a, const void *b, void *)
{
    const struct file *x = a, *y = b;

    return (x->path > y->path) - (x->path < y->path);
}

/* A computer may add or change such files each time that the card is put in. */
static bool is_of_system(const struct sl_manifest_line *l)
{
    struct sl_view path = { l->path, l->path_bytes };

    if (l->size >= SL_CARD_ASTRAY_LEAST)
        return false;
    return path.at[0] == '.' || memmem(path.at, path.len, "/.", 2) != NULL ||
           sl_view_is(sl_view_until(&path, '/'), "System Volume Information");
}

static sl_rc add_file(void *files, const struct sl_manifest_line *l, struct sl_err *err)
{
    struct file f = { .size = l->size,
                      .mtime_s = l->mtime_s % QUARTER_HOUR_S,
                      .mtime_ns = l->mtime_ns };
    uint8_t hash[SL_SHA256_BYTES];

    if (l->type != SL_MANIFEST_FILE || l->made[0] != '\0' || is_of_system(l))
        return SL_OK;
    sl_sha256_of((struct sl_view){ l->path, l->path_bytes }, hash);
    memcpy(&f.path, hash, sizeof f.path);
    memcpy(&f.content, l->sha256, sizeof f.content);
    return sl_table_add(files, &f, err);
}

/* A roll whose manifests cannot all be read gives an empty list. */
static sl_rc list_files(struct sl_restore_in in, const struct sl_roll *roll, struct sl_table *ret,
                        struct sl_err *err)
{
    struct sl_err why = { 0 };

    in.roll = roll;
    const sl_rc rc = sl_restore_walk(&in, add_file, ret, &why);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail(err, rc, "%s", why.text);
    if (rc != SL_OK)
        sl_table_cut(ret, 0);
    return sl_table_sort(ret, by_path, NULL, err);
}

/* How well a namesake matches all files of a roll. Each level includes the one before it. */
enum match { NO_MATCH, SAME_SIZES, SAME_SECONDS, SAME_TIMES };

static enum match compare(const struct sl_table *own, const struct sl_table *other, bool *differs)
{
    enum match all = own->count > 0 ? SAME_TIMES : NO_MATCH;

    for (size_t i = 0; i < own->count; i++) {
        struct file a, b = { 0 };
        sl_table_get(own, i, &a);
        const size_t row = sl_table_seek(other, &a, by_path, NULL);
        if (row < other->count)
            sl_table_get(other, row, &b);
        if (a.path != b.path || a.size != b.size)
            return NO_MATCH;
        const enum match one = a.mtime_s != b.mtime_s     ? SAME_SIZES
                               : a.mtime_ns != b.mtime_ns ? SAME_SECONDS
                                                          : SAME_TIMES;
        all = one < all ? one : all;
        *differs |= a.content != b.content;
    }
    return all == SAME_TIMES || own->count == other->count ? all : NO_MATCH;
}

/* ---- finding the good roll ---- */

struct search {
    struct sl_restore_in in; /* of the roll in question */
    struct sl_table files;
    enum match least, best;
    size_t good;
    bool confirmed; /* a better verified roll has the same content */
};

static bool is_candidate(const struct sl_journal *j, const struct sl_roll *roll,
                         struct sl_roll other)
{
    const uint64_t added = other.bytes > roll->bytes ? other.bytes - roll->bytes : 0;

    other.locker = roll->locker;
    return sl_journal_one_name(roll, &other) && other.whole &&
           proof_of(j, &other) > proof_of(j, roll) &&
           other.bytes + SL_CARD_ASTRAY_LEAST > roll->bytes &&
           (proof_of(j, roll) == UNPROVED || added < SL_CARD_ASTRAY_LEAST);
}

static sl_rc search_locker(struct search *s, int locker, struct sl_err *err)
{
    const struct sl_journal *j = s->in.journal;
    const struct sl_roll *roll = s->in.roll;
    const struct sl_view name = { (const uint8_t *)roll->name, strcspn(roll->name, "~") };
    const size_t end = sl_journal_seek_roll(j, locker, name, true);

    for (size_t i = sl_journal_seek_roll(j, locker, name, false); i < end; i++) {
        SL_AUTO_CLEAR(table) files = sl_table_new(j->pager, sizeof(struct file));
        const struct sl_roll other = sl_roll_at(j, i);
        bool differs = false;
        if (!is_candidate(j, roll, other))
            continue;
        if (s->files.count == 0)
            SL_TRY(list_files(s->in, roll, &s->files, err));
        SL_TRY(list_files(s->in, &other, &files, err));
        const enum match match = compare(&s->files, &files, &differs);
        s->confirmed |= match != NO_MATCH && !differs;
        if (match >= s->least && match >= s->best) {
            s->best = match;
            s->good = i;
        }
    }
    return SL_OK;
}

static sl_rc search_namesakes(struct sl_restore_in in, struct sl_misread *ret, struct sl_err *err)
{
    const struct sl_roll *roll = in.roll;
    const struct sl_id *family = sl_later_family(in.vault, roll->locker);
    struct search s = { .in = in, .files = sl_table_new(in.journal->pager, sizeof(struct file)) };
    sl_rc rc = SL_OK;

    s.least = roll->misread                            ? SAME_SECONDS
              : proof_of(in.journal, roll) == UNPROVED ? SAME_SIZES
                                                       : SAME_TIMES;
    for (int i = 0; i < (int)in.vault->locker_count && rc == SL_OK; i++)
        if (sl_id_same(sl_later_family(in.vault, i), family))
            rc = search_locker(&s, i, err);
    sl_table_clear(&s.files);
    if (s.best != NO_MATCH && (roll->misread || !s.confirmed))
        *ret = (struct sl_misread){ .is = true, .same_card = s.best == SAME_TIMES, .good = s.good };
    return rc;
}

/* Follows the offloads that recognised the card and started again. This needs no locker key. */
static size_t find_successor(const struct sl_journal *j, struct sl_roll roll)
{
    for (unsigned i = 0; i < SUCCESSORS_MAX && roll.misread; i++) {
        struct sl_roll next[2];
        if (sl_journal_numbered(j, roll.successor, next) != 1 || next[0].revoked != roll.revoked ||
            next[0].locker != roll.locker || strcmp(next[0].author, roll.author) != 0)
            break;
        roll = next[0];
    }
    return roll.whole && proof_of(j, &roll) != UNPROVED &&
                   (roll.declared_flags & SL_VERDICT_NOTHING) != 0
               ? roll.index
               : SIZE_MAX;
}

sl_rc sl_misread_assess(struct sl *sl, const struct sl_vault_open *o, struct sl_journal *j,
                        const struct sl_roll *roll, struct sl_misread *ret, struct sl_err *err)
{
    struct sl_misread m = { .is = roll->misread,
                            .good = roll->misread ? find_successor(j, *roll) : SIZE_MAX };

    m.same_card = m.good != SIZE_MAX;
    if (!m.same_card && roll->locker >= 0 && proof_of(j, roll) != SAFE &&
        (roll->qualified & SL_QUALIFIED_PROXIES) == 0)
        SL_TRY(search_namesakes(sl_restore_of(sl, o, j, roll), &m, err));
    if (m.good != SIZE_MAX) {
        const struct sl_roll good = sl_roll_at(j, m.good);
        if (good.locker >= 0)
            (void)snprintf(m.good_path, sizeof m.good_path, "%s/%s",
                           o->vault->lockers[good.locker].alias, good.name);
        else
            memcpy(m.good_path, good.number, sizeof good.number);
    }
    SL_TRY(sl_journal_sound(j, err));
    *ret = m;
    return SL_OK;
}

/* ---- messages ---- */

static struct sl_err describe(const struct sl_roll *roll, const struct sl_misread *m)
{
    struct sl_err text = { 0 };

    if (m->good == SIZE_MAX)
        (void)sl_fail(
            &text, SL_E_BROKEN,
            _("roll '%s' is misread: its card gave different data when it was read again\n"
              "  offload the card with another reader, or look for a later roll: safelight ls"),
            roll->name);
    else
        (void)sl_fail(
            &text, SL_E_BROKEN,
            roll->misread
                ? _("roll '%s' is misread: its card gave different data when it was read again\n"
                    "  the good roll is: %s")
                : _("roll '%s' is probably misread: it is not proved, and a verified roll has the "
                    "same files with different content\n"
                    "  the good roll is: %s"),
            roll->name, sl_typed(m->good_path).text);
    return text;
}

void sl_misread_warn(struct sl *sl, const struct sl_roll *roll, const struct sl_misread *m)
{
    sl_tell(sl, SL_SAY_WARNING, "%s", describe(roll, m).text);
}

sl_rc sl_misread_refuse(struct sl *sl, const struct sl_vault_open *o, struct sl_journal *j,
                        const struct sl_roll *roll, struct sl_err *err)
{
    char path[SL_ROLL_PATH_TEXT];
    struct sl_misread m;

    SL_TRY(sl_misread_assess(sl, o, j, roll, &m, err));
    (void)snprintf(path, sizeof path, "%s/%s%s", o->vault->lockers[roll->locker].alias, roll->name,
                   strchr(roll->name, '~') == NULL ? "~1" : "");
    return SL_FAIL_AS("misread", err, SL_E_BROKEN,
                      _("%s\n"
                        "  to get the misread copy anyway, name it as: %s"),
                      describe(roll, &m).text, sl_typed(path).text);
}

sl_rc sl_misread_withhold_all(struct sl *sl, const struct sl_vault_open *o, struct sl_journal *j,
                              struct sl_err *err)
{
    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll roll = sl_roll_at(j, i);
        struct sl_misread m;
        SL_TRY(sl_misread_assess(sl, o, j, &roll, &m, err));
        if (!m.is)
            continue;
        sl_roll_withhold(j, i);
        sl_misread_warn(sl, &roll, &m);
    }
    return SL_OK;
}
