/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses and displays a motion in safelight.html. A vote, and the steps after it, are journal
 * entries, which a page cannot write (trustees/motions.c, trustees/motion_handover.c).
 */
#include "quorum/motion.h"

#include <stdio.h>
#include <stdlib.h>

#include "crypto/verification_code.h"
#include "signing/letter.h"
#include "text/text.h"
#include "trustee/trustee.h"

/* ---- reporting a motion to the script ---- */

/* Reports one person whom the motion proposes: the alias, and the verification code to compare with
 * that person. */
static void report_proposed_person(unsigned number, const char *alias, const char *code)
{
    char name[32], numbers[SL_CODE_TEXT];

    sl_code_as_numbers(code, numbers);
    (void)snprintf(name, sizeof name, "who-%u", number);
    page_pass_text_to_script(name, alias);
    (void)snprintf(name, sizeof name, "words-%u", number);
    page_pass_text_to_script(name, code);
    (void)snprintf(name, sizeof name, "numbers-%u", number);
    page_pass_text_to_script(name, numbers);
}

static sl_rc report_proposed_trustees(const struct sl_motion_text *motion, struct sl_err *err)
{
    char code[SL_VERIFICATION_CODE_BYTES];

    for (unsigned i = 0; i < motion->count; i++) {
        SL_AUTO_CLEAR(buf) contact = sl_buf_upto(SL_CONTACT_BYTES_MAX);
        SL_TRY(sl_contact_file_write(&motion->trustees[i].contact, &contact, err));
        sl_verification_code_compute("card", sl_buf_view(&contact), code);
        report_proposed_person(i + 1, motion->trustees[i].alias, code);
    }
    page_pass_number_to_script("need", motion->need);
    page_pass_number_to_script("count", motion->count);
    return SL_OK;
}

static void report_proposed_admin(const struct sl_motion_text *motion)
{
    char code[SL_VERIFICATION_CODE_BYTES];

    sl_verification_code_compute(
        "key", (struct sl_view){ motion->new_admin.key, sizeof motion->new_admin.key }, code);
    report_proposed_person(1, motion->new_admin.alias, code);
}

/* ---- parsing a motion ---- */

/* Returns NULL if this trustee's quorum can vote on the motion, and otherwise an error code. */
static const char *load_motion(struct sl_view input, struct sl_motion_text *motion)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX),
                       text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    bool was_repaired = false;

    sl_rc rc =
        input.len <= SL_LETTER_FILE_MAX ? sl_text_convert_if_utf16(input, &file, NULL) : SL_E_USAGE;
    if (rc == SL_OK)
        rc = sl_letter_normalise_line_endings(sl_buf_view(&file), &text, &was_repaired, NULL);
    if (rc == SL_E_SYSTEM)
        return "memory";
    if (rc != SL_OK || !sl_motion_text_has_header(sl_buf_view(&text)))
        return "bad-order";
    if (sl_motion_text_read(sl_buf_view(&text), motion, NULL) != SL_OK)
        return "bad-order";
    if (!sl_constant_time_equal(motion->production, current_trustee.vault->production,
                                sizeof motion->production))
        return "other-film";
    return motion->epoch == current_trustee.quorum.epoch ? NULL : "not-yours-to-order";
}

/* Parses the motion in input slot 0, and reports the administrator or the trustees that it
 * proposes. */
PAGE_CALL(page_read_motion)
{
    /* A motion takes about 10 KiB, so it is not put on the stack. */
    struct sl_motion_text *motion = calloc(1, sizeof *motion);
    const char *error_code = motion != NULL ? NULL : "memory";

    if (error_code == NULL)
        error_code = page_get_input(0).len > 0 ? load_motion(page_get_input(0), motion) : "nothing";
    if (error_code == NULL && motion->replaces_trustees &&
        report_proposed_trustees(motion, NULL) != SL_OK)
        error_code = "failed";
    else if (error_code == NULL && !motion->replaces_trustees)
        report_proposed_admin(motion);
    if (error_code != NULL)
        trustee_report_error(error_code);
    free(motion);
}
