/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs the steps of the search for files that earlier rolls already hold. It keeps only their
 * positions in the old packs, and frees the journal and everything else before the offload needs
 * the memory.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "journal/later_lockers.h"
#include "reuse/internal.h"

void sl_earlier_free(struct sl_earlier *e)
{
    if (e == NULL)
        return;
    free(e->files);
    free(e->extents);
    free(e->parts);
    free(e);
}

/* Once the card was held against them; packs need their memory. */
static void forget_known(struct finding *f)
{
    free(SL_TAKE(f->sizes));
    free(SL_TAKE(f->known));
    free(SL_TAKE(f->extents));
    f->size_count = f->known_count = f->extent_count = 0;
}

static void finding_clear(struct finding *f)
{
    sl_journal_free(f->journal);
    forget_known(f);
    free(f->parts);
    free(f->files);
    free(f->wanted);
}

/* Only what the files that were chosen need. */
static sl_rc keep_places(struct finding *f, uint32_t proved, struct sl_earlier *ret,
                         struct sl_err *err)
{
    size_t count = 0;

    for (size_t i = 0; i < f->file_count; i++)
        count += f->files[i].count;
    ret->extents = calloc(count + 1, sizeof *ret->extents);
    SL_TRY(sl_have(ret->extents, err));
    ret->parts = SL_TAKE(f->parts);
    count = 0;
    for (size_t i = 0; i < f->file_count; i++) {
        struct sl_earlier_file *file = &f->files[i];
        for (size_t n = 0; n < file->count; n++)
            ret->extents[count + n] = f->wanted[file->first + n].at;
        file->first = count;
        count += file->count;
        ret->bytes += file->stamp.size;
    }
    void *fitting = realloc(f->files, (f->file_count + 1) * sizeof *f->files);
    f->files = fitting != NULL ? fitting : f->files;
    ret->files = SL_TAKE(f->files);
    ret->file_count = f->file_count;
    ret->proved = proved;
    return SL_OK;
}

/* ---- for how long keepers are asked ---- */

static bool stopped(void *who)
{
    const struct finding *f = who;

    return sl_reporter_go_on(f->in->voice, NULL) != SL_OK ||
           f->in->os->monotonic_ns(f->in->os->self) > f->until_ns;
}

void sl_earlier_hush(void *who, enum sl_level level, const char *text)
{
    (void)who;
    (void)level;
    (void)text;
}

static void be_patient(struct finding *f)
{
    uint64_t bytes = 0;

    for (size_t i = 0; i < f->size_count; i++)
        bytes += f->sizes[i].size * f->sizes[i].files;
    f->until_ns = f->in->os->monotonic_ns(f->in->os->self) +
                  (SL_EARLIER_LEAST_S + bytes / SL_EARLIER_LINE) * UINT64_C(1000000000);
    f->voice = (struct sl_reporter){ .who = f, .stopped = stopped, .say = sl_earlier_hush };
}

/* ---- the steps ---- */

/* Keepers and journal: after a failure here the whole card is sent, and nothing is lost. */
static sl_rc know_journal(struct finding *f, struct sl_err *err)
{
    be_patient(f);
    if (f->in->journal != NULL)
        f->journal = SL_TAKE(*f->in->journal);
    if (f->journal == NULL) {
        SL_TRY(sl_journal_load_at(f->in->home, f->in->vault, false, SL_PATIENCE_GLANCE, &f->voice,
                                  &f->journal, err));
        sl_journal_warn_replaced(f->journal, f->in->locker, f->in->voice);
    }
    return sl_earlier_known(f, err);
}

static sl_rc say_unknown(const struct finding *f, struct sl_err *why, struct sl_err *err)
{
    char text[600];

    SL_TRY(sl_reporter_go_on(f->in->voice, err));
    if (why->rc == SL_E_CANCELLED)
        (void)sl_fail(why, SL_E_RETRY,
                      _("reading the earlier rolls could take longer than sending the card"));
    (void)snprintf(text, sizeof text,
                   _("cannot search the earlier rolls, so the whole card will be sent: %s"),
                   why->text);
    f->in->voice->say(f->in->voice->who, SL_SAY_INFO, text);
    return SL_OK;
}

/* The name of the roll that has this file of the card; "": that cannot be told. */
static sl_rc roll_with(const struct finding *f, const struct sl_earlier_file *file,
                       char ret[SL_ALIAS_MAX + 1], struct sl_err *err)
{
    struct sl_journal_entry e = { 0 };
    struct sl_part_says says = { 0 };
    bool found = false;

    if (file->count > 0)
        SL_TRY(sl_journal_part_of(f->journal, f->parts[f->wanted[file->first].at.part], &e, &found,
                                  err));
    if (found)
        SL_TRY(sl_journal_part_says(f->journal, &e, &says, err));
    memcpy(ret, says.body.roll_name, sizeof says.body.roll_name);
    return SL_OK;
}

static sl_rc know_names(const struct finding *f, struct sl_earlier *ret, struct sl_err *err)
{
    const struct sl_earlier_in *in = f->in;
    const struct sl_journal *j = f->journal;
    char name[SL_ALIAS_MAX + 1], other[SL_ALIAS_MAX + 1] = "";

    for (size_t i = 0; i < f->file_count; i++) {

        SL_TRY(roll_with(f, &f->files[i], name, err));
        if (strcmp(name, in->name) == 0)
            return SL_OK;
        if (name[0] != '\0')
            memcpy(other, name, sizeof name);
    }
    (void)snprintf(ret->other_name, sizeof ret->other_name, "%s", other);
    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll r = sl_roll_at(j, i);
        ret->name_is_taken |=
            r.locker == in->locker && r.part_count > 0 &&
            memcmp(&r.id, &in->roll, sizeof r.id) != 0 &&
            sl_view_is((struct sl_view){ (const uint8_t *)r.name, strcspn(r.name, "~") }, in->name);
    }
    return sl_journal_sound(j, err);
}

static sl_rc find_files(struct finding *f, struct sl_earlier *ret, struct sl_err *err)
{
    struct sl_err why = { 0 };
    uint32_t proved = 0;

    SL_TRY(sl_earlier_sizes(f, err));
    if (f->size_count == 0)
        return SL_OK;
    f->in->voice->say(f->in->voice->who, SL_SAY_INFO,
                      _("looking for files of this card in earlier rolls"));
    if (know_journal(f, &why) != SL_OK)
        return say_unknown(f, &why, err);
    if (f->known_count > 0)
        SL_TRY(sl_earlier_match(f, err));
    forget_known(f);
    SL_TRY(know_names(f, ret, err));
    if (f->file_count == 0)
        return SL_OK;
    if (sl_earlier_prove(f, &proved, &why) != SL_OK)
        return say_unknown(f, &why, err);
    return keep_places(f, proved, ret, err);
}

sl_rc sl_earlier_find(const struct sl_earlier_in *in, struct sl_earlier **ret, struct sl_err *err)
{
    SL_AUTO_FREE(earlier) *e = calloc(1, sizeof *e);
    unsigned share = in->low_memory ? 8 : 1;
    struct finding f = { .in = in,
                         .files_max = SL_EARLIER_FILES_MAX / share,
                         .extents_max = SL_EARLIER_EXTENTS_MAX / share };

    SL_TRY(sl_have(e, err));
    if (in->extents_max > 0 && in->extents_max < f.extents_max)
        f.extents_max = in->extents_max;
    sl_rc rc = find_files(&f, e, err);
    finding_clear(&f);
    sl_pages_return();
    SL_TRY(rc);
    *ret = SL_TAKE(e);
    return SL_OK;
}
