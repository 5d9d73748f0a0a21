/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The conditions for clearing a card (overwriting it with zeros), with the reason code and message
 * for each refusal.
 */
#include "verdict/clearing.h"

#include "base/message.h"

/* CLEAR-4 to CLEAR-7, CLEAR-9. */
enum sl_clear_no sl_clear_judge_card(const struct sl_clear_facts *f)
{
    return !f->comes_out                   ? SL_CLEAR_COMPUTER
           : !f->fits                      ? SL_CLEAR_SYSTEM
           : !f->writable                  ? SL_CLEAR_PROTECTED
           : !f->whole                     ? SL_CLEAR_PART
           : !f->accounted                 ? SL_CLEAR_ASTRAY
           : !f->nobodys                   ? SL_CLEAR_OURS
           : f->files == 0 && !f->marked   ? SL_CLEAR_EMPTY
           : f->files > 0 && !f->of_camera ? SL_CLEAR_NO_CARD
                                           : SL_CLEAR_MAY;
}

/* CLEAR-1 to CLEAR-3: a verdict of this run, that rests on nobody's word, and holds right now. */
static enum sl_clear_no judge_film(const struct sl_clear_facts *f)
{
    return f->said == NULL || !f->said->safe || f->said->left_out      ? SL_CLEAR_UNSAFE
           : f->said->said_disks > 0 || f->deleted                     ? SL_CLEAR_YOUR_WORD
           : f->again == NULL || !f->again->safe || f->again->left_out ? SL_CLEAR_TOO_FEW
           : f->again->said_disks > 0                                  ? SL_CLEAR_YOUR_WORD
                                                                       : SL_CLEAR_MAY;
}

enum sl_clear_no sl_clear_judge(const struct sl_clear_facts *f)
{
    enum sl_clear_no no = sl_clear_judge_card(f);

    if (no == SL_CLEAR_MAY && f->files > 0)
        no = judge_film(f);
    if (no != SL_CLEAR_MAY)
        return no;
    return !f->same ? SL_CLEAR_CHANGED : !f->yes ? SL_CLEAR_UNASKED : SL_CLEAR_MAY;
}

const char *sl_clear_word(enum sl_clear_no no)
{
    static const char *const words[SL_CLEAR_NOS] = {
        [SL_CLEAR_MAY] = "",
        [SL_CLEAR_COMPUTER] = "computer",
        [SL_CLEAR_SYSTEM] = "file-system",
        [SL_CLEAR_PROTECTED] = "write-protected",
        [SL_CLEAR_PART] = "not-whole",
        [SL_CLEAR_ASTRAY] = "astray",
        [SL_CLEAR_OURS] = "ours",
        [SL_CLEAR_EMPTY] = "empty",
        [SL_CLEAR_NO_CARD] = "no-card",
        [SL_CLEAR_UNSAFE] = "not-safe",
        [SL_CLEAR_YOUR_WORD] = "your-word",
        [SL_CLEAR_TOO_FEW] = "too-few",
        [SL_CLEAR_CHANGED] = "card-changed",
        [SL_CLEAR_UNASKED] = "unasked",
    };

    return no < SL_CLEAR_NOS ? words[no] : "";
}

const char *sl_clear_words(enum sl_clear_no no)
{
    switch (no) {
    case SL_CLEAR_COMPUTER:
        return _("this is not a removable card, or it is mounted in more than one place");
    case SL_CLEAR_SYSTEM:
        return _("Safelight can only overwrite FAT and exFAT cards that are mounted by the "
                 "kernel's driver; for other cards, use the camera's full format");
    case SL_CLEAR_PROTECTED:
        return _("the card is write-protected: move its lock switch and insert it again");
    case SL_CLEAR_PART:
        return _("this folder is not the whole card, or the card has more than one partition, or "
                 "something on it could not be read");
    case SL_CLEAR_ASTRAY:
        return _("the card holds data that belongs to no file and may be footage without a backup: "
                 "the camera that recorded it may be able to finish its last clip");
    case SL_CLEAR_OURS: return _("the card holds a key, a keeper's folder or an encrypted file");
    case SL_CLEAR_EMPTY:
        return _("the card is empty: if it was formatted by mistake, its footage can still be "
                 "recovered");
    case SL_CLEAR_NO_CARD:
        return _("the card was not written by a camera or recorder, or it also holds other files");
    case SL_CLEAR_UNSAFE: return _("the card is not safe to format");
    case SL_CLEAR_YOUR_WORD:
        return _("the card is safe to format only if what you declared (device=, primarycache= or "
                 "--deleted) is true, and that is not enough for overwriting it");
    case SL_CLEAR_TOO_FEW:
        return _("the keepers were asked again, and too few of them still have the whole roll");
    case SL_CLEAR_CHANGED:
        return _("this is not the card that was read, or the card has changed since then");
    case SL_CLEAR_UNASKED: return _("overwriting the card was not confirmed");
    default: return "";
    }
}
