/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes reviews of testimonies, and limits on their consent, to the journal as `sorted` entries.
 */
#include "testimony/review_write.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "context/recipients.h"
#include "testimony/consent.h"

#define AFTER_MAX 32u /* sortings that one entry lists, besides the entry before it */

struct step { /* one `sorted` entry */
    char id[SL_RECORD_ID_TEXT], after[(AFTER_MAX + 1) * SL_RECORD_ID_TEXT];
    uint64_t turn;
};

static void draw_id(char ret[SL_RECORD_ID_TEXT])
{
    struct sl_id drawn;

    sl_id_draw(&drawn);
    sl_hex_write((struct sl_view){ drawn.bytes, sizeof drawn.bytes }, ret);
    ret[SL_RECORD_ID_TEXT - 1] = '\0';
}

static sl_rc write_step(struct sl *sl, struct sl_archive *a, const struct sl_told *told,
                        const char *text, const struct sl_record_sorted *as, struct step *step,
                        struct sl_err *err)
{
    char turn[24];

    (void)snprintf(turn, sizeof turn, "%" PRIu64, step->turn);
    draw_id(step->id);
    const struct sl_telling_word words[] = {
        { "id", sl_view_of(step->id) },
        { "what", sl_view_of("sorted") },
        { "about", told->id },
        { "act", sl_view_of(as->act) },
        { "after", sl_view_of(step->after) },
        { "date", sl_view_of(as->date) },
        { "heard", sl_view_of(as->heard) },
        { "may", sl_view_of(as->may) },
        { "text", sl_view_of(text) },
        { "turn", sl_view_of(turn) },
        { "until", sl_view_of(strcmp(as->until, as->date) == 0 ? "" : as->until) },
        { "who", sl_view_of(as->who) },
    };
    return sl_telling_say(sl, &a->open, a->journal, told->locker, words,
                          sizeof words / sizeof *words, sl_view_of(as->summary), err);
}

/* A review counts only in the locker of its testimony, so it cannot go to a replacement. */
static sl_rc warn_if_exposed(struct sl *sl, struct sl_archive *a, int locker, struct sl_err *err)
{
    const struct sl_production_state state = sl_production_state_of(&a->open, a->journal);
    struct sl_err exposed = { 0 };

    if (locker >= 0)
        SL_TRY(sl_locker_warning(&state, locker, &exposed, err));
    if (exposed.rc != SL_OK)
        sl_tell(sl, SL_SAY_WARNING,
                _("this review is stored with its testimony in locker '%s', whose key may be "
                  "stolen: the thief can read both"),
                a->open.vault->lockers[locker].alias);
    return SL_OK;
}

/* More sortings than one entry can list take several entries. */
sl_rc sl_sorting_write(struct sl *sl, struct sl_archive *a, const struct sl_told *told,
                       const char *text, const struct sl_record_sorted *as,
                       char id[SL_RECORD_ID_TEXT], struct sl_err *err)
{
    SL_AUTO_CLEAR(sortings) current = { 0 };
    struct step step = { 0 };
    size_t next = 0;
    sl_rc rc = SL_OK;

    SL_TRY(warn_if_exposed(sl, a, told->locker, err));
    SL_TRY(sl_sortings_current(&a->all, told, &current, err));
    do {
        size_t used = (size_t)snprintf(step.after, sizeof step.after, "%s", step.id);
        for (size_t i = 0; i < AFTER_MAX && next < current.count; i++) {
            const struct sl_sorting *old = &current.at[next++];
            used += (size_t)snprintf(step.after + used, sizeof step.after - used, "%s%.*s",
                                     used > 0 ? "," : "", (int)old->told->id.len,
                                     (const char *)old->told->id.at);
            step.turn = old->turn > step.turn ? old->turn : step.turn;
        }
        step.turn = sl_turn_after(step.turn);
        rc = write_step(sl, a, told, text, as, &step, err);
    } while (next < current.count && (rc == SL_OK || rc == SL_E_RETRY));
    memcpy(id, step.id, sizeof step.id);
    return rc;
}

static sl_rc write_limit(struct sl *sl, struct sl_vault_open *o, int locker, struct sl_view prefix,
                         const char *may, struct sl_err *err)
{
    char id[SL_RECORD_ID_TEXT];
    struct sl_err why = { 0 };

    draw_id(id);
    const struct sl_telling_word words[] = { { "id", sl_view_of(id) },
                                             { "what", sl_view_of("sorted") },
                                             { "may", sl_view_of(may) },
                                             { "prefix", prefix } };
    sl_rc rc = sl_telling_say(sl, o, NULL, locker, words, sizeof words / sizeof *words,
                              (struct sl_view){ 0 }, &why);
    return rc == SL_OK || rc == SL_E_RETRY ? SL_OK : sl_fail(err, rc, "%s", why.text);
}

/* The text may be in any locker that this home reads, encrypted to its person, or a statement that
 * the trustees opened for them. */
sl_rc sl_sorting_write_limit(struct sl *sl, struct sl_vault_open *o, struct sl_view prefix,
                             const char *may, struct sl_err *err)
{
    for (size_t i = 0; i < o->vault->locker_count; i++)
        if (o->vault->locker_identities[i] != NULL)
            SL_TRY(write_limit(sl, o, (int)i, prefix, may, err));
    return o->vault->person != NULL ? write_limit(sl, o, -1, prefix, may, err) : SL_OK;
}
