/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The report of a roll (report/report.h) during an offload: written of the one reading, as
 * lists.h is told of it, and sent with the roll as files that we made, in three kinds. The verdict
 * is not in them; a copy that the person wants at hand gets it once it was spoken.
 *
 * What is sent is in the language of the source: a run that is gone on with in another language
 * must write the same bytes. Only what is said of clips (glances.h) may differ from run to run: so
 * the files of such a report vary (made.h).
 */
#pragma once

#include "card/content_hash.h"
#include "card/maker.h"
#include "offload/glances.h"
#include "offload/made.h"
#include "report/report.h"
#include "verdict/verdict.h"

struct reports {
    /* What one walk has seen, before anything is read. */
    struct sl_maker_report card; /* whose it is, in the language of the source */
    uint64_t taken;              /* bit i: the card has something of our folder's i-th name */
    struct sl_glances *glances;  /* at its clips; NULL: it is no card that has a report of them */
    /* Of the reading under way. */
    struct sl_scratch *later; /* items that wait for the glances' end; NULL: none has to */
    struct sl_report *report; /* NULL: none is written */
    struct made *texts[SL_REPORT_KINDS];
};

/* For the walk that comes before the reading. */
sl_rc sl_reports_prepare(struct offload *o, struct sl_err *err);
void sl_reports_see(struct offload *o, const struct sl_card_item *item);
void sl_reports_know(struct offload *o, const struct sl_maker *maker);
/* The reading begins, from the card's first item. A roll that is whole already is read again for a
 * copy only. */
sl_rc sl_reports_begin(struct offload *o, struct sl_err *err);
/* The reader's item is done with: a folder (`d` NULL), or a file that was read whole and of which
 * lists.h was told. Items that we made are passed over. */
sl_rc sl_reports_item(struct offload *o, const struct sl_content_digest *d, struct sl_err *err);
/* The walk is over. */
sl_rc sl_reports_end(struct offload *o, struct sl_err *err);
void sl_reports_stop(struct offload *o);

/* Which clips have no picture; then the copy, where one was asked for, with this verdict. What
 * hinders it is said, and hinders nothing else. */
void sl_reports_give(const struct offload *o, const struct sl_verdict *v);
/* Why the roll has no report, if so. */
void sl_reports_tell(const struct offload *o, struct sl_facts *f);

/* reports_clips.c, once the glances are over */
struct sl_report_clip sl_reports_clip(const struct offload *o, const struct sl_glance *c);
sl_rc sl_reports_show_clips(struct offload *o, struct sl_err *err);
/* Whether clips were not even listed; and a sentence on that. */
bool sl_reports_beyond(const struct offload *o, char ret[SL_REASON_TEXT]);
void sl_reports_say_clips(const struct offload *o);
