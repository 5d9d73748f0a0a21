/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Composes the verdict on a received release: its signatures, altered, missing or extra files, and
 * any withdrawal.
 */
#include "voice/verdict.h"

#include <stdio.h>
#include <string.h>

#include "base/say.h"

#define COUNTED_ROOM 80u /* "3 valid signatures", in any language */

/* Too few, or nobody: nothing of the list is known then (TEXT-4). */
static sl_rc say_list(const struct sl_weighed *w, char ret[SL_RELEASE_SENTENCE])
{
    switch (w->as) {
    case SL_WEIGHED_MAKERS: return SL_OK;
    case SL_WEIGHED_PERSON: /* VOICE-7 */
        (void)snprintf(ret, SL_RELEASE_SENTENCE, "%s",
                       _("Not released: one person has signed, who speaks for no film."));
        return SL_E_REFUSED;
    case SL_WEIGHED_TOO_FEW:
        (void)snprintf(ret, SL_RELEASE_SENTENCE,
                       _("Not released: %u of the %u that are needed have signed. Do not show it; "
                         "ask your contact."),
                       w->signers, w->need);
        return SL_E_REFUSED;
    default: sl_weighed_sentence(w, ret); return sl_weighed_rc(w);
    }
}

static sl_rc say_altered(const struct sl_release_facts *f, char ret[SL_RELEASE_SENTENCE])
{
    if (f->altered == 1)
        (void)snprintf(ret, SL_RELEASE_SENTENCE,
                       f->missing == 1 ? _("%s is missing: fetch it")
                                       : _("%s is not what they signed: fetch it again"),
                       f->first_altered);
    else if (f->missing == f->altered)
        (void)snprintf(ret, SL_RELEASE_SENTENCE,
                       _("%zu of %zu files are missing, such as %s: fetch them"), f->missing,
                       f->files, f->first_altered);
    else if (f->missing > 0)
        (void)snprintf(ret, SL_RELEASE_SENTENCE,
                       _("%zu of %zu files are missing or not what they signed, such as %s: fetch "
                         "them"),
                       f->altered, f->files, f->first_altered);
    else
        (void)snprintf(ret, SL_RELEASE_SENTENCE,
                       _("%zu of %zu files are not what they signed: fetch them again"), f->altered,
                       f->files);
    return SL_E_BROKEN;
}

static void add_others(const struct sl_release_facts *f, char ret[SL_RELEASE_SENTENCE])
{
    size_t used = strlen(ret);

    if (f->others == 1)
        (void)snprintf(ret + used, SL_RELEASE_SENTENCE - used, _(" 1 file here is not theirs: %s"),
                       f->first_other);
    else if (f->others > 1)
        (void)snprintf(ret + used, SL_RELEASE_SENTENCE - used,
                       _(" %zu files here are not theirs, such as: %s"), f->others, f->first_other);
}

/* WITHDRAW-1. The 14 days are the reader's own: no clock of a machine counts them. */
static sl_rc add_withdrawal(const struct sl_release_facts *f, char ret[SL_RELEASE_SENTENCE])
{
    const struct sl_withdrawing *b = &f->back;
    size_t used = strlen(ret);
    const char *stop = ret[used - 1] == '.' ? "" : ".";
    char count[COUNTED_ROOM], against[COUNTED_ROOM];

    if (!f->asked_back)
        return SL_OK;
    if (b->holds) {
        (void)snprintf(ret + used, SL_RELEASE_SENTENCE - used,
                       _("%s %u of %u ask to withdraw it. Tell every contact today. If it still "
                         "stands in 14 days, the film is withdrawn."),
                       stop, b->count, f->list.count);
        return SL_E_UNSAFE;
    }
    (void)snprintf(count, sizeof count,
                   b->count == 1 ? _("%u valid signature") : _("%u valid signatures"), b->count);
    (void)snprintf(against, sizeof against,
                   b->objections == 1 ? _("%u objection") : _("%u objections"), b->objections);
    (void)snprintf(ret + used, SL_RELEASE_SENTENCE - used,
                   _("%s Not withdrawn: %s, %s, %u needed.%s"), stop, count, against, b->need,
                   b->objections > 0 ? _(" Somebody may be under force.") : "");
    return SL_OK;
}

static sl_rc say_whole(const struct sl_release_facts *f, char ret[SL_RELEASE_SENTENCE])
{
    if (f->came_with.len == 0) {
        (void)snprintf(ret, SL_RELEASE_SENTENCE,
                       _("These are the makers' words: %u of %u signed. All %zu files are whole."),
                       f->list.signers, f->list.count, f->files);
        return SL_OK;
    }
    sl_weighed_stranger(f->came_with, ret);
    return SL_E_UNSAFE;
}

sl_rc sl_release_sentence(const struct sl_release_facts *f, char ret[SL_RELEASE_SENTENCE])
{
    sl_rc rc = say_list(&f->list, ret);

    if (rc != SL_OK)
        return rc;
    rc = f->altered > 0 ? say_altered(f, ret) : say_whole(f, ret);
    if (f->altered == 0)
        add_others(f, ret);
    sl_rc back = add_withdrawal(f, ret);
    return rc == SL_OK ? back : rc;
}
