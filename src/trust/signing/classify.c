/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Classifies a text before it is signed. Each special kind has one exact format, which its own
 * parser checks. Any other text is an ordinary letter, unless one of its lines imitates a special
 * kind.
 */
#include "signing/classify.h"

#include "base/fields.h"
#include "base/message.h"
#include "signing/letter.h"
#include "signing/lookalike.h"
#include "signing/signers.h"

#define MOTION_FIRST_LINE "# SAFELIGHT ORDER 1\n"

static sl_rc check_release_format(struct sl_view text, struct sl_err *err)
{
    SL_AUTO_FREE(release) *release = NULL;

    SL_TRY(sl_release_new(&release, err));
    return sl_release_read(text, release, err);
}

/* Refuses a letter with a line that imitates a marker of Safelight's own formats. Two such lines
 * are allowed: the last line of a joint letter, and the line in which a translation names its
 * original (TEXT-6). */
static sl_rc reject_lines_imitating_markers(struct sl_view text, struct sl_text_class *ret,
                                            struct sl_err *err)
{
    uint8_t original[SL_SHA256_BYTES];
    bool is_translation = sl_letter_parse_original_hash(text, original);

    for (unsigned number = 1; text.len > 0; number++) {
        struct sl_view line = sl_view_until(&text, '\n');
        if ((text.len == 0 && ret->kind == SL_KIND_JOINT_LETTER) ||
            (is_translation && sl_letter_parse_original_hash(line, original)))
            continue;
        const char *imitated = sl_lookalike_find_imitated_marker(line);
        if (imitated == NULL)
            continue;
        ret->kind = SL_KIND_LOOKALIKE;
        return sl_fail(err, SL_E_REFUSED,
                       _("line %u looks like '%s', which marks a document made by Safelight, but "
                         "this text is not exactly in that format\n"
                         "  use the unchanged file, or reword that line"),
                       number, imitated);
    }
    return SL_OK;
}

sl_rc sl_classify_text(struct sl_view text, struct sl_text_class *ret, struct sl_err *err)
{
    struct sl_signers_file signers;

    *ret = (struct sl_text_class){ .kind = SL_KIND_LETTER };
    if (sl_signers_file_read(text, &signers, NULL) == SL_OK) {
        ret->kind = SL_KIND_SIGNERS;
        return SL_OK;
    }
    if (sl_release_has_header(text)) {
        ret->kind = SL_KIND_RELEASE;
        return check_release_format(text, err);
    }
    if (sl_withdrawal_has_header(text)) {
        ret->kind = SL_KIND_WITHDRAWAL;
        return sl_withdrawal_read(text, &ret->withdrawal, err);
    }
    if (sl_field_has_prefix(text, MOTION_FIRST_LINE))
        ret->kind = SL_KIND_MOTION;
    /* Validating the text as a letter also refuses a motion, because a letter must not begin with
     * "# SAFELIGHT" (TEXT-2). */
    SL_TRY(sl_letter_validate(text, err));

    sl_rc rc = sl_joint_list_read(text, &ret->list, err);
    if (rc != SL_E_MISSING) {
        ret->kind = SL_KIND_NAME_LIST;
        return rc;
    }
    if (sl_joint_promise_read(text, &ret->promise))
        ret->kind = SL_KIND_JOINT_LETTER;
    /* A letter may be signed only if none of its lines resembles a marker of Safelight's own
     * formats (TEXT-8). */
    return reject_lines_imitating_markers(text, ret, err);
}

const char *sl_classify_imitation_warning(const struct sl_text_class *class, sl_rc classify_rc)
{
    if (classify_rc == SL_OK ||
        (class->kind != SL_KIND_LOOKALIKE && class->kind != SL_KIND_NAME_LIST))
        return NULL;
    return _("This text imitates a joint letter's list of names, a film release or another "
             "Safelight document, but is not a valid one. Read it as an ordinary letter.");
}
