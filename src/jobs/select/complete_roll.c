/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the complete roll for an incomplete one. A card that could be read only in part is
 * offloaded again, and then has two rolls, A001 and A001~2. A user who types A001 means the card,
 * so this looks for the roll that has all of A001 plus the rest.
 */
#include "select/whole_roll.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "select/restore_setup.h"

#define FILES_MAX (1u << 20)

struct held {        /* what a roll has of its card */
    uint64_t *files; /* name and content of each, hashed */
    size_t count, room;
    bool lacks; /* something that the card did not give; or there are too many to remember */
};

static sl_rc note_file(void *who, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct held *h = who;
    void *at = h->files;
    uint8_t hash[SL_SHA256_BYTES];
    const struct sl_view both[] = { { line->sha256, sizeof line->sha256 },
                                    { line->path, line->path_bytes } };

    h->lacks |= strcmp(line->made, SL_MANIFEST_PARTLY) == 0 || h->count == FILES_MAX;
    if (line->type != SL_MANIFEST_FILE || line->made[0] != '\0' || h->count == FILES_MAX)
        return SL_OK;
    sl_sha256_of_pieces(both, 2, hash);
    SL_TRY(sl_grow(&at, h->count, &h->room, sizeof *h->files, err));
    h->files = at;
    memcpy(&h->files[h->count++], hash, sizeof *h->files);
    return SL_OK;
}

static int by_number(const void *a, const void *b)
{
    const uint64_t *x = a, *y = b;

    return *x < *y ? -1 : *x > *y;
}

/* A roll that cannot be read to its end lacks something. */
static sl_rc read_roll(struct sl *sl, const struct sl_vault_open *o, struct sl_journal *j,
                       const struct sl_roll *roll, struct held *ret, struct sl_err *err)
{
    struct sl_restore_in in = sl_restore_of(sl, o, j, roll);
    struct sl_err why = { 0 };

    sl_rc rc = sl_restore_walk(&in, note_file, ret, &why);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail(err, rc, "%s", why.text);
    ret->lacks |= rc != SL_OK || !roll->whole;
    if (ret->count > 0)
        qsort(ret->files, ret->count, sizeof *ret->files, by_number);
    return SL_OK;
}

static bool has_all_of(const struct held *all, const struct held *some)
{
    size_t at = 0;

    for (size_t i = 0; i < some->count; i++) {
        while (at < all->count && all->files[at] < some->files[i])
            at++;
        if (at == all->count || all->files[at] != some->files[i])
            return false;
    }
    return true;
}

static bool may_be(const struct sl_roll *other, const struct sl_roll *roll)
{
    return other->index != roll->index && other->whole && !other->misread &&
           sl_journal_one_name(other, roll);
}

sl_rc sl_vault_whole_roll(struct sl *sl, const struct sl_vault_open *o, struct sl_journal *j,
                          const struct sl_roll *roll, struct sl_roll *ret, struct sl_err *err)
{
    struct held mine = { 0 };
    sl_rc rc = SL_OK;
    bool read = false;

    const struct sl_view name = { (const uint8_t *)roll->name, strcspn(roll->name, "~") };
    const size_t first = sl_journal_seek_roll(j, roll->locker, name, false);

    *ret = *roll;
    for (size_t i = sl_journal_seek_roll(j, roll->locker, name, true);
         i-- > first && ret->index == roll->index && rc == SL_OK;) {
        const struct sl_roll namesake = sl_roll_at(j, i);
        struct held other = { 0 };
        if (!may_be(&namesake, roll))
            continue;
        if (!read)
            rc = read_roll(sl, o, j, roll, &mine, err);
        read = true;
        if (!mine.lacks)
            break;
        if (rc == SL_OK)
            rc = read_roll(sl, o, j, &namesake, &other, err);
        if (rc == SL_OK && !other.lacks && has_all_of(&other, &mine))
            *ret = namesake;
        free(other.files);
    }
    free(mine.files);
    return sl_journal_unless_lost(j, rc, err);
}
