/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The conditions of "destroy your key" (ENTRUST-1 to ENTRUST-12).
 */
#include "verdict/destroy_key.h"

const char *const sl_destroy_key_codes[] = {
    [SL_KEEP_KEY_SPARE] = "spare-key",     [SL_KEEP_KEY_OTHER_FILMS] = "other-films",
    [SL_KEEP_KEY_CALLS] = "calls",         [SL_KEEP_KEY_NOT_DEPOSITED] = "not-deposited",
    [SL_KEEP_KEY_RECEIPT] = "receipt",     [SL_KEEP_KEY_NOT_SAVED] = "not-saved",
    [SL_KEEP_KEY_NO_KEEPER] = "no-keeper", [SL_KEEP_KEY_BACKUP] = "backup",
    [SL_KEEP_KEY_DEPUTY] = "deputy",       [SL_KEEP_KEY_DAILY] = "daily-key",
    [SL_KEEP_KEY_SPOOL] = "spool",         [SL_KEEP_KEY_STICK] = "stick",
    [SL_DESTROY_KEY] = "destroy",
};

bool sl_verdict_has_called_everybody(const struct sl_destroy_key_facts *f)
{
    return f->codes_agreed && f->threshold >= 2 && f->trustees > f->threshold &&
           f->called == f->trustees && f->accepted == f->trustees && f->deputy_was_called;
}

enum sl_destroy_key_answer sl_verdict_decide_destroy_key(const struct sl_destroy_key_facts *f)
{
    const bool holds[SL_DESTROY_KEY] = {
        [SL_KEEP_KEY_SPARE] = f->is_original,
        [SL_KEEP_KEY_OTHER_FILMS] = f->is_only_film,
        [SL_KEEP_KEY_CALLS] = sl_verdict_has_called_everybody(f),
        [SL_KEEP_KEY_NOT_DEPOSITED] = f->deposit_is_own_key,
        [SL_KEEP_KEY_RECEIPT] = f->receipt_matches,
        [SL_KEEP_KEY_NOT_SAVED] = f->trustees_saved_file,
        [SL_KEEP_KEY_NO_KEEPER] = f->film_was_read,
        [SL_KEEP_KEY_BACKUP] = f->backup_has_every_locker,
        [SL_KEEP_KEY_DEPUTY] = f->deputy_is_member,
        [SL_KEEP_KEY_DAILY] = f->daily_key_works,
        [SL_KEEP_KEY_SPOOL] = f->spool_is_empty,
        [SL_KEEP_KEY_STICK] = f->is_alone_on_stick,
    };
    enum sl_destroy_key_answer answer = 0;

    while (answer < SL_DESTROY_KEY && holds[answer])
        answer++;
    return answer;
}
