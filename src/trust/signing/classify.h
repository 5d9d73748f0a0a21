/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Classifies a text before anybody signs it (docs/format/signers.md, TEXT-8). The requester, the
 * trustee's command, safelight.html and the verifiers all use this code, so that no text is an
 * ordinary letter to one of them and a special text to another. No I/O.
 */
#pragma once

#include "signing/joint_letter.h"
#include "signing/withdrawal.h"

enum sl_text_kind {
    SL_KIND_LETTER, /* an ordinary letter */
    SL_KIND_JOINT_LETTER,
    SL_KIND_NAME_LIST,
    SL_KIND_RELEASE,
    SL_KIND_WITHDRAWAL, /* or an objection */
    SL_KIND_SIGNERS,    /* VOICE.txt */
    SL_KIND_MOTION,     /* approved with a share, never signed as a text */
    SL_KIND_LOOKALIKE,  /* resembles a special kind, but is not one */
};

struct sl_text_class {
    enum sl_text_kind kind;
    struct sl_joint_promise promise; /* of a joint letter */
    struct sl_joint_list list;       /* of a list of names */
    struct sl_withdrawal withdrawal; /* of a withdrawal or an objection */
};

/* Returns SL_OK if the text is well formed and may be signed. Otherwise `err` gives the reason.
 * ret->kind is set in both cases, because a refused text is still listed. The other members are set
 * only with SL_OK. */
sl_rc sl_classify_text(struct sl_view text, struct sl_text_class *ret, struct sl_err *err);

/* For verifiers: returns the warning to show beside valid signatures on a text that
 * sl_classify_text() refused, or NULL if there is none. Earlier releases signed such texts, and
 * their signatures remain valid. */
const char *sl_classify_imitation_warning(const struct sl_text_class *class, sl_rc classify_rc);
