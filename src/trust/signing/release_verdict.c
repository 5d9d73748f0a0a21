/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Composes the verdict on a received release: its signatures, altered, missing or extra files, and
 * any withdrawal.
 */
#include "signing/release_verdict.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"

#define COUNTED_ROOM 80u /* "3 valid signatures", in any language */

/* Too few, or nobody: nothing of the list is known then (TEXT-4). */
static sl_rc say_list(const struct sl_weighed *w, char ret[SL_RELEASE_SENTENCE])
{
    switch (w->as) {
    case SL_WEIGHED_MAKERS: return SL_OK;
    case SL_WEIGHED_PERSON: /* VOICE-7 */
        (void)snprintf(ret, SL_RELEASE_SENTENCE, "%s",
                       _("Not released: only one person has signed, with a personal key that "
                         "cannot release a film."));
        return SL_E_REFUSED;
    case SL_WEIGHED_TOO_FEW:
        (void)snprintf(ret, SL_RELEASE_SENTENCE,
                       _("Not released: it has only %u of the %u signatures needed. Do not show "
                         "the film. Ask your contact."),
                       w->signers, w->need);
        return SL_E_REFUSED;
    default: sl_weighed_sentence(w, ret); return sl_weighed_rc(w);
    }
}

static sl_rc say_altered(const struct sl_release_facts *f, char ret[SL_RELEASE_SENTENCE])
{
    if (f->altered == 1)
        (void)snprintf(ret, SL_RELEASE_SENTENCE,
                       f->missing == 1 ? _("%s is missing: get a copy of it")
                                       : _("%s differs from the signed file: get a new copy"),
                       f->first_altered);
    else if (f->missing == f->altered)
        (void)snprintf(ret, SL_RELEASE_SENTENCE,
                       _("%zu of %zu files are missing, such as %s: get copies of them"),
                       f->missing, f->files, f->first_altered);
    else if (f->missing > 0)
        (void)snprintf(ret, SL_RELEASE_SENTENCE,
                       _("%zu of %zu files are missing or differ from the signed files, such as "
                         "%s: get new copies"),
                       f->altered, f->files, f->first_altered);
    else
        (void)snprintf(ret, SL_RELEASE_SENTENCE,
                       _("%zu of %zu files differ from the signed files: get new copies"),
                       f->altered, f->files);
    return SL_E_BROKEN;
}

static void add_others(const struct sl_release_facts *f, char ret[SL_RELEASE_SENTENCE])
{
    size_t used = strlen(ret);

    if (f->others == 1)
        (void)snprintf(ret + used, SL_RELEASE_SENTENCE - used,
                       _(" 1 file here is not part of the release: %s"), f->first_other);
    else if (f->others > 1)
        (void)snprintf(ret + used, SL_RELEASE_SENTENCE - used,
                       _(" %zu files here are not part of the release, such as: %s"), f->others,
                       f->first_other);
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
                       _("%s %u of %u signers ask to withdraw the film. Tell every contact today. "
                         "If the withdrawal is still valid in 14 days, the film is withdrawn."),
                       stop, b->count, f->list.count);
        return SL_E_UNSAFE;
    }
    (void)snprintf(count, sizeof count,
                   b->count == 1 ? _("%u valid signature") : _("%u valid signatures"), b->count);
    (void)snprintf(against, sizeof against,
                   b->objections == 1 ? _("%u objection") : _("%u objections"), b->objections);
    (void)snprintf(ret + used, SL_RELEASE_SENTENCE - used,
                   _("%s Not withdrawn: %s, %s, %u needed.%s"), stop, count, against, b->need,
                   b->objections > 0 ? _(" Somebody may have been forced to sign.") : "");
    return SL_OK;
}

static sl_rc say_whole(const struct sl_release_facts *f, char ret[SL_RELEASE_SENTENCE])
{
    if (f->came_with.len == 0) {
        (void)snprintf(ret, SL_RELEASE_SENTENCE,
                       _("Signed by the film-makers: %u of %u signed. All %zu files are intact."),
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
