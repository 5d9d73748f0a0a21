/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The conditions for clearing a card (overwriting it with zeros), with the reason code and message
 * for each refusal.
 */
#include "verdict/clearing.h"

#include "base/err.h"
#include "base/message.h"

/* The card must be a whole, removable FAT or exFAT card from a camera, with no keys or keepers on
 * it (CLEAR-4 to CLEAR-7). It must not be empty (CLEAR-9). */
enum sl_clear_refusal sl_clear_check_card_conditions(const struct sl_clear_facts *f)
{
    return !f->removable                     ? SL_CLEAR_NOT_REMOVABLE
           : !f->is_fat                      ? SL_CLEAR_NOT_FAT
           : !f->writable                    ? SL_CLEAR_WRITE_PROTECTED
           : !f->whole_card                  ? SL_CLEAR_NOT_WHOLE_CARD
           : !f->accounted                   ? SL_CLEAR_UNACCOUNTED_DATA
           : !f->no_key_or_keeper            ? SL_CLEAR_KEY_OR_KEEPER
           : f->files == 0 && !f->marked     ? SL_CLEAR_EMPTY
           : f->files > 0 && !f->from_camera ? SL_CLEAR_NOT_FROM_CAMERA
                                             : SL_CLEAR_ALLOWED;
}

/* This run must have found the card safe without relying on any claim by the user, and asking the
 * keepers again must confirm that (CLEAR-1 to CLEAR-3). */
static enum sl_clear_refusal check_footage_is_safe(const struct sl_clear_facts *f)
{
    return f->verdict == NULL || !f->verdict->safe || f->verdict->left_out ? SL_CLEAR_UNSAFE
           : f->verdict->declared_disks > 0 || f->deleted                  ? SL_CLEAR_ONLY_DECLARED
           : f->recheck == NULL || !f->recheck->safe || f->recheck->left_out
               ? SL_CLEAR_TOO_FEW_KEEPERS
           : f->recheck->declared_disks > 0 ? SL_CLEAR_ONLY_DECLARED
                                            : SL_CLEAR_ALLOWED;
}

enum sl_clear_refusal sl_clear_check_all_conditions(const struct sl_clear_facts *f)
{
    enum sl_clear_refusal refusal = sl_clear_check_card_conditions(f);

    if (refusal == SL_CLEAR_ALLOWED && f->files > 0)
        refusal = check_footage_is_safe(f);
    if (refusal != SL_CLEAR_ALLOWED)
        return refusal;
    return !f->same_card   ? SL_CLEAR_CHANGED
           : !f->confirmed ? SL_CLEAR_UNCONFIRMED
                           : SL_CLEAR_ALLOWED;
}

const char *sl_clear_refusal_code(enum sl_clear_refusal refusal)
{
    static const char *const codes[SL_CLEAR_REFUSAL_COUNT] = {
        [SL_CLEAR_ALLOWED] = "",
        [SL_CLEAR_NOT_REMOVABLE] = "computer",
        [SL_CLEAR_NOT_FAT] = "file-system",
        [SL_CLEAR_WRITE_PROTECTED] = "write-protected",
        [SL_CLEAR_NOT_WHOLE_CARD] = "not-whole",
        [SL_CLEAR_UNACCOUNTED_DATA] = "astray",
        [SL_CLEAR_KEY_OR_KEEPER] = "ours",
        [SL_CLEAR_EMPTY] = "empty",
        [SL_CLEAR_NOT_FROM_CAMERA] = "no-card",
        [SL_CLEAR_UNSAFE] = "not-safe",
        [SL_CLEAR_ONLY_DECLARED] = "your-word",
        [SL_CLEAR_TOO_FEW_KEEPERS] = "too-few",
        [SL_CLEAR_CHANGED] = "card-changed",
        [SL_CLEAR_UNCONFIRMED] = "unasked",
    };

    return refusal < SL_CLEAR_REFUSAL_COUNT ? codes[refusal] : "";
}

const char *sl_clear_refusal_message(enum sl_clear_refusal refusal)
{
    switch (refusal) {
    case SL_CLEAR_NOT_REMOVABLE:
        return _("this is not a removable card, or it is mounted in more than one place");
    case SL_CLEAR_NOT_FAT:
        return _("Safelight can only overwrite FAT and exFAT cards that are mounted by the "
                 "kernel's driver; for other cards, use the camera's full format");
    case SL_CLEAR_WRITE_PROTECTED:
        return _("the card is write-protected: move its lock switch and insert it again");
    case SL_CLEAR_NOT_WHOLE_CARD:
        return _("this folder is not the whole card, or the card has more than one partition, or "
                 "something on it could not be read");
    case SL_CLEAR_UNACCOUNTED_DATA:
        return _("the card holds data that belongs to no file and may be footage without a backup: "
                 "the camera that recorded it may be able to finish its last clip");
    case SL_CLEAR_KEY_OR_KEEPER:
        return _("the card holds a key, a keeper's folder or an encrypted file");
    case SL_CLEAR_EMPTY:
        return _("the card is empty: if it was formatted by mistake, its footage can still be "
                 "recovered");
    case SL_CLEAR_NOT_FROM_CAMERA:
        return _("the card was not written by a camera or recorder, or it also holds other files");
    case SL_CLEAR_UNSAFE: return _("the card is not safe to format");
    case SL_CLEAR_ONLY_DECLARED:
        return _("the card is safe to format only if what you declared (device=, primarycache= or "
                 "--deleted) is true, and that is not enough for overwriting it");
    case SL_CLEAR_TOO_FEW_KEEPERS:
        return _("the keepers were asked again, and too few of them still have the whole roll");
    case SL_CLEAR_CHANGED:
        return _("this is not the card that was read, or the card has changed since then");
    case SL_CLEAR_UNCONFIRMED: return _("overwriting the card was not confirmed");
    default: return "";
    }
}

sl_rc sl_clear_fail_refused(struct sl_err *err, sl_rc rc, enum sl_clear_refusal refusal)
{
    return sl_fail_as(err, rc,
                      SL_TAG(refusal == SL_CLEAR_UNACCOUNTED_DATA ? "card-unlisted-data"
                             : refusal == SL_CLEAR_UNSAFE         ? "not-safe"
                             : refusal == SL_CLEAR_CHANGED        ? "card-changed"
                                                                  : "card-not-cleared",
                             .code = sl_clear_refusal_code(refusal)),
                      "%s", sl_clear_refusal_message(refusal));
}
